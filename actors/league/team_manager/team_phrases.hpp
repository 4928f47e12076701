// Texts about teams and squads that are needed in several places.
#pragma once

#include "messages/league/clubs/teams.hpp"
#include "messages/league/values.hpp"
#include "touchline/phrase.hpp"

#include <cstdint>
#include <string>

namespace touchline::actors::team_phrases {

/// These two take keys.
phrase not_in_division(const std::string& team, const std::string& division);
phrase not_in_league(const std::string& team);

phrase squad_full(const TeamDetails& team);
phrase squad_at_minimum(const TeamDetails& team);
phrase unknown_shirt(const TeamDetails& team, uint32_t shirt_number);
phrase in_transfer(const Player& player);

} // namespace touchline::actors::team_phrases
