// What the entities that ask a team about its players have in common
// (messages/league/clubs/squad_checks.proto).
#pragma once

#include "touchline/entity.hpp"
#include "touchline/options.pb.h"

#include <string>
#include <utility>

namespace touchline::actors {

/// Whether a command's players must be checked. Administrators may name anyone in their league, and
/// a command that has come back with a team's reply is no longer from outside.
inline bool needs_squad_check(const header& head) {
  const auto role = head.by.role;
  return head.from_outside() && head.allows(4) && role != ROLE_UNSPECIFIED
         && role != LEAGUE_ADMINISTRATOR && role != OPERATOR;
}

/// Turns the outcome of a command that was deferred into its late answer, unless it waits again.
template <class Event>
decision<Event> answered_later(const std::string& command, decided<Event> outcome) {
  if (!outcome)
    return std::move(
      decision<Event>{}.refuse_later(command, outcome.error().code, outcome.error().text));
  auto result = std::move(*outcome);
  if (!std::exchange(result.deferred, false))
    result.late_answers.push_back({command,
                                   {OK, {}},
                                   std::exchange(result.reply, {}),
                                   std::exchange(result.reply_type, nullptr)});
  return result;
}

} // namespace touchline::actors
