// What a match is: whether it is still to be played, whether it counts, and how its score reads.
// Contexts, imports, exports and emails all use these definitions. web/shared/match_rules.js is the page's
// version; tests/data/match_rules.json holds the cases on which both must agree.
#pragma once

#include "messages/league/values.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace touchline {

/// Void, or removed from the list: the match will not be played.
bool is_void(const Fixture& match);

/// Still needs a result: scheduled, postponed, or abandoned and to be replayed.
bool is_open(const Fixture& match);

/// Has a result, which is left out for visitors if the competition publishes fixtures only.
bool is_played(const Fixture& match);

/// Open, and has a date on which it will be played.
bool is_scheduled(const Fixture& match);

/// Part of a knock-out tie: in a cup, or in a division's promotion play-offs.
bool is_knockout(const Fixture& match);

/// Part of a division's regular season or of a cup's group, whatever its state: neither a knock-out
/// match nor a decider.
bool is_league_match(const Fixture& match);

/// Whether a team's results count for nobody: it was expelled, withdrew without its results
/// standing, moved to another division, or was merged into another team.
bool is_expelled(const SeasonRules& rules, const std::string& team);

/// Whether a match counts for nobody because one of its teams `is_expelled`.
bool is_struck(const SeasonRules& rules, const Fixture& match);

/// Whether the result of a match counts in the table, or will once it has one: a league match that
/// is neither void nor struck.
bool counts_in_table(const SeasonRules& rules, const Fixture& match);

/// Whether a score includes a penalty shoot-out.
bool has_shoot_out(const Score& score);

/// Whether goals, award, ruling, extra time and shoot-out are the same.
bool is_same_score(const Score& a, const Score& b);

/// Whether two matches have the same result, or both have none.
bool has_same_score(const Fixture& a, const Fixture& b);

/// "2-1", "3-0 (home walkover)", "0-0 (away walkover)", "0-0 (lost by both)",
/// "2-1 (a.e.t.)" or "1-1 (4-2 on penalties)". Calendars contain this text, and the importer reads
/// it back.
std::string score_text(const Score& score, std::string_view separator = "-");

/// The score of a match or why it has none: "2-1", "1-0 (abandoned)", "2-1 (does not count)",
/// "postponed", "abandoned", "not played". Empty for a match that is scheduled.
std::string outcome_text(const Fixture& match, const SeasonRules& rules,
                         std::string_view separator = "-");

/// The name of a team, or its key if it is not among `teams`.
const std::string& team_name_in(const google::protobuf::RepeatedPtrField<TeamRef>& teams,
                                const std::string& team);

/// "Park Rangers v AFC Millbrook".
std::string match_title(const google::protobuf::RepeatedPtrField<TeamRef>& teams,
                        const Fixture& match);

/// "Northgate Park, Pitch 2": the match's own ground, else `home_ground`, and its pitch. Empty if
/// neither is known.
std::string venue_text(const Fixture& match, std::string_view home_ground = {});

/// A Fixture, or a command that adds or moves one.
template <class Match>
concept has_match_slot = requires(const Match& x) {
  x.pitch();
};

/// When and where a match is played, or where a command puts it.
template <has_match_slot Match>
MatchSlot slot_of(const Match& match) {
  MatchSlot slot;
  slot.set_date(match.date());
  slot.set_time(match.time());
  // A MatchChange cannot change the round.
  if constexpr (requires { match.round(); })
    slot.set_round(match.round());
  slot.set_ground(match.ground());
  slot.set_ground_id(match.ground_id());
  slot.set_pitch(match.pitch());
  return slot;
}

/// The reverse of `slot_of`.
template <has_match_slot Match>
void put_slot(const MatchSlot& slot, Match& match) {
  match.set_date(slot.date());
  match.set_time(slot.time());
  match.set_round(slot.round());
  match.set_ground(slot.ground());
  match.set_ground_id(slot.ground_id());
  match.set_pitch(slot.pitch());
}

/// The home and away team as the posted list has them, before any reversal.
std::pair<std::string, std::string> listed_teams(const Fixture& match);

/// How often every two teams meet: twice, unless the rules say otherwise.
uint32_t usual_meetings(const SeasonRules& rules);

/// `rules` with what was decided during the season taken from `decided`: adjustments, withdrawals,
/// moves, mergers, fair-play points, an early ending, and the groups that a split has formed.
SeasonRules with_decisions_from(const SeasonRules& decided, SeasonRules rules);

/// The rules as a secretary would write them before the season, without those decisions.
SeasonRules without_decisions(SeasonRules rules);

} // namespace touchline
