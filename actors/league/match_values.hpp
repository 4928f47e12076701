// What a season and its league's calendar share: checks of reasons and times, and matches as they
// appear in answers.
#pragma once

#include "messages/league/matches/calendars.hpp"
#include "messages/league/values.hpp"
#include "touchline/phrase.hpp"

#include <cstddef>
#include <optional>
#include <string>

namespace touchline::actors {

/// The longest reason of a decision, in Unicode code points.
inline constexpr size_t max_reason_code_points = 300;

/// A reason is longer than `max_reason_code_points`.
phrase reason_too_long();

/// A reason has control characters.
phrase reason_not_one_line();

/// What is wrong with the reason and the date of a decision, if anything; both may be empty.
std::optional<phrase> check_decision(const std::string& reason, const std::string& date);

/// What is wrong with a time, "HH:MM", if anything; it may be empty.
std::optional<phrase> check_kick_off(const std::string& time);

/// What is wrong with the ground and pitch of a match, if anything. They may be empty.
std::optional<phrase> check_venue(const MatchSlot& slot);

/// Whether a match is void because the teams meet less often.
bool is_surplus(const Fixture& match);

/// Whether a match is surplus and had a result, which is now its `former_score`.
bool is_played_surplus(const Fixture& match);

/// A fixture as others see it: played or awarded when it has a score, and without its place in the
/// posted list.
Fixture as_told(Fixture x);

/// The same for the matches of a change.
ChangedMatches as_told(const google::protobuf::RepeatedPtrField<ChangedMatch>& matches);

} // namespace touchline::actors
