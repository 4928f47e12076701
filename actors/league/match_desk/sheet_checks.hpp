// Checks that match reports and live scores have in common.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/phrase.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace touchline::actors {

/// The latest minute of a card or a live entry.
inline constexpr uint32_t max_minute = 150;

/// What is wrong with a player's key and name, if anything. The key may be empty.
std::optional<phrase> check_person(const std::string& player, const std::string& name);

/// The competition does not record cards.
phrase cards_switched_off();

/// Whether an account is appointed to the match and has not declined.
bool is_referee(const DeskMatch& match, const std::string& account);

} // namespace touchline::actors
