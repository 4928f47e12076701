// Promotion play-offs: when they start, and the names and dates of their matches. Their bracket is
// that of a cup.
#pragma once

#include "actors/league/cups/cup_model.hpp"
#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "messages/league/values.hpp"
#include "touchline/phrase.hpp"

#include <tl/expected.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace touchline::actors {

/// Whether a number of qualifiers makes a play-off, or none: 0, 2, 4 or 8.
bool is_play_off_size(uint32_t qualifiers);

/// Days from the last day of the league to the final of a play-off of so many qualifiers; 0 for
/// none.
std::chrono::days play_off_length(uint32_t qualifiers);

/// Why play-offs of so many qualifiers cannot follow a last day of the league, if so: they would
/// end after the last year that a date can name.
std::optional<phrase> check_last_day(uint32_t qualifiers, std::chrono::year_month_day last);

/// Whether the season has begun its play-offs.
bool has_play_offs(const FixtureManagerState& now);

/// Whether a match of a division's play-offs, or of a cup, has a result that was entered.
bool has_play_off_result(const FixtureManagerState& now);

/// The teams of decided play-offs or of a cup: the winner, the beaten finalist, and then the losers
/// of each earlier round by seed. Empty without a winner.
google::protobuf::RepeatedPtrField<std::string> play_off_order(const FixtureManagerState& now);

/// Days from the last league match to a play-off match. Each round takes a week, so with four teams
/// the semi-finals are on days 5 and 8, and the final on day 15.
std::chrono::days play_off_day(size_t round, bool is_first_leg);

/// What comes after the play-off matches that have results: another round, or the winner. Both are
/// empty when the season has no play-offs.
struct play_off_progress {
  google::protobuf::RepeatedPtrField<Fixture> next_round;
  std::string winner;
};

/// How far the play-offs of `qualifiers`, best first, have come. Every play-off fixture of the
/// state has its result. A sentence when there are no play-offs for so many teams.
tl::expected<play_off_progress, phrase> progress_of_play_offs(
  const FixtureManagerState& now,
  const google::protobuf::RepeatedPtrField<std::string>& qualifiers);

/// The bracket of a cup, or of the play-offs of a division.
cup_model model_of_knockout(const FixtureManagerState& now);

/// The first-round matches whose teams change if `qualifiers` play instead. Dates stay as they are.
std::vector<Fixture> redrawn_play_offs(
  const FixtureManagerState& now,
  const google::protobuf::RepeatedPtrField<std::string>& qualifiers);

/// Whether a round follows that of the play-off fixture.
bool has_later_round(const FixtureManagerState& now, const Fixture& fixture);

} // namespace touchline::actors
