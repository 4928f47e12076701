// Who goes up and who plays off, given what the league has told a season about barred teams and a
// shared play-off. The league works that out in pyramid/promotion_review.cpp.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "messages/league/competitions/divisions.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "touchline/entity.hpp"

#include <optional>
#include <string>

namespace touchline::actors {

/// Whether a team is in a list of keys.
bool names_team(const google::protobuf::RepeatedPtrField<std::string>& teams,
                const std::string& team);

/// Whether the league has told the season to pass a team over for promotion.
bool is_passed_over(const FixtureManagerState& now, const std::string& team);

/// The teams of one table, best first, that go up without a play-off. A place passes down from a
/// barred team, but not to a relegated one.
google::protobuf::RepeatedPtrField<std::string> promoted_directly(
  const FixtureManagerState& now, const google::protobuf::RepeatedPtrField<std::string>& table);

/// The teams that enter the division's own play-offs, in table order. Barred teams take part if
/// there are too few others, and the play-offs shrink if there are still too few. Withdrawn teams
/// are left out, and their places do not pass to relegated ones. `outcome` is the `league_outcome`.
google::protobuf::RepeatedPtrField<std::string> qualifiers_of(const FixtureManagerState& now,
                                                              const InfoSeasonCompleted& outcome);

/// Adds what a rollover needs to know about a division's play-offs, or about a shared play-off.
void add_play_offs(const FixtureManagerState& now, DivisionOutcome& outcome);

/// Who goes up, where the table's positions alone do not say it.
std::optional<PromotionMarks> promotion_marks(const FixtureManagerState& now);

/// Asks the league to review the promotion places that this season bears on.
PromotionReview review_of(const FixtureManagerState& now);

/// Adds that request to a decision that changes anything that a review reads.
void ask_for_review(const FixtureManagerState& before, decision<FixtureManagerEvent>& made);

/// Creates the cup of a shared play-off, gives it other teams or removes it, as long as none of its
/// matches has been played.
decided<FixtureManagerEvent> arrange_shared_play_off(const FixtureManagerState& now,
                                                     const SeasonPlaces& message,
                                                     const header& head);

} // namespace touchline::actors
