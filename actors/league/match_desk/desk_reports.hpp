// What two clubs have said about a match, held against what is recorded of it.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "messages/league/matches/match_desk.hpp"
#include "touchline/entity.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <optional>
#include <string>

namespace touchline::actors {

/// The match with a number, or why there is none.
tl::expected<const DeskMatch*, refusal> find_match(const MatchDeskState& now, uint32_t number);

/// The same for a club, which has to play in it.
tl::expected<const DeskMatch*, refusal> find_match_of(const MatchDeskState& now, uint32_t number,
                                                      const std::string& team);

/// The match with a number, even if it was removed. Empty if there is none.
const DeskMatch& match_or_none(const MatchDeskState& now, uint32_t number);

/// An account is not the referee of the match with this number.
phrase not_appointed(const std::string& account, uint32_t number);

/// The settings that apply until the league changes them. For a cup, those of its division.
DeskRules default_rules(const MatchDeskState& now);

/// `rules` with the settings that `changes` has. A fine is replaced as a whole.
DeskRules changed_rules(DeskRules rules, const DeskRules& changes);

/// The rules of a desk, with what holds when nobody has said anything.
DeskRules rules_of(const MatchDeskState& now);

/// How far a match is, as the clubs and the league see it.
ReportedMatch as_told(const MatchDeskState& now, const DeskMatch& match);

/// Whether a match is open for anybody: one club waits for the other, or both for the league.
bool is_in_question(const DeskMatch& match);

/// The report whose score would become the result: the referee's, or else a club's.
const KeptReport& leading_report(const DeskMatch& match);

/// Whether a match's reports would enter a score again as soon as it has been undone.
bool would_repeat_result(const MatchDeskState& now, const DeskMatch& match, const Score& undone,
                         int64_t time_ms);

/// When the only report of a match is enough, in milliseconds since 1970; 0 for never.
int64_t enough_ms(const MatchDeskState& now, const DeskMatch& match);

/// Why nobody can say how a match ended, or not like this, if so.
std::optional<refusal> check_said(const MatchDeskState& now, const Fixture& fixture,
                                  const Score& score,
                                  const google::protobuf::RepeatedPtrField<Goal>& goals,
                                  int64_t time_ms);

/// What somebody says of a match in the command with this header.
KeptReport kept_report(const MatchDeskState& desk, const DeskMatch& match, const Score& score,
                       const google::protobuf::RepeatedPtrField<Goal>& goals, const header& head);

/// Records a report, and the result if there is one now. `next` is the state behind both.
void add_report(MatchDeskEvent::Reported made, MatchDeskState& next,
                decision<MatchDeskEvent>& result);

/// Sends the result of a match on its way when both clubs have said the same, or the referee has.
void settle_if_agreed(const DeskMatch& match, const MatchDeskState& now,
                      decision<MatchDeskEvent>& result);

/// Sends the result that is reported of a match on its way, whoever has reported it.
void settle(const DeskMatch& match, const MatchDeskState& now, decision<MatchDeskEvent>& result);

/// Takes a report into a match. One that says what is recorded leaves nothing open.
void apply_report(const MatchDeskEvent::Reported& fact, DeskMatch& match);

/// Takes over how a match is now. What was said before the league decided about it, or about
/// another day, is forgotten.
void apply_fixture(const Fixture& now, bool keeps_live_logs, DeskMatch& match);

} // namespace touchline::actors
