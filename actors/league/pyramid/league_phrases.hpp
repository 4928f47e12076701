// Texts about a league that are needed in several places.
#pragma once

#include "touchline/phrase.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace touchline::actors::league_phrases {

phrase key_taken(const std::string& league);
phrase unknown_league(const std::string& league);
phrase unknown_division(const std::string& division);
phrase unknown_team(const std::string& team);
phrase unknown_season(const std::string& season);
phrase invalid_play_offs(const std::string& division, uint32_t teams);

/// A problem, with the name of the division that has it in front.
phrase in_division(const std::string& division, const phrase& problem);

/// Names for a `list` placeholder. A long list is cut short and ends with "3 more".
std::vector<phrase> short_list(const std::vector<std::string>& names);
std::vector<phrase> short_list(std::vector<phrase> list, size_t most);

} // namespace touchline::actors::league_phrases
