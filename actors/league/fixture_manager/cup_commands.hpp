// What the commands about a cup's format and draws share.
#pragma once

#include "actors/league/fixture_manager/cup_course.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/season_phrases.hpp"

#include <optional>
#include <string>

namespace touchline::actors {

/// Refuses a message about a season that does not exist, or is a division's.
std::optional<refusal> check_is_cup(const FixtureManagerState& now, const std::string& league,
                                    const std::string& season);

/// The same, and refuses a message whose sender saw another revision of the cup.
template <class Message>
std::optional<refusal> check_cup_as_seen(const FixtureManagerState& now, const Message& message) {
  if (auto wrong = check_is_cup(now, message.league(), message.season()))
    return wrong;
  if (message.has_revision() && message.revision() != now.cup().revision())
    return refusal{CONFLICT, changed_by_someone_else(now.league_name())};
  return std::nullopt;
}

/// Refuses a round number that the cup does not have.
std::optional<refusal> check_stage(const FixtureManagerState& now, uint32_t stage);

/// Whether a result has been entered for a match of this round.
bool has_results_in(const FixtureManagerState& now, uint32_t stage);

/// Answers a decision with the cup as it is afterwards. A preview records and sends nothing.
decided<FixtureManagerEvent> answer_with_cup(const FixtureManagerState& now,
                                             decided<FixtureManagerEvent> made, const phrase& text,
                                             bool is_preview);

} // namespace touchline::actors
