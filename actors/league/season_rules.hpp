// Between the catalogue's words for a season and those of league/: team keys there, team indexes
// here.
#pragma once

#include "league/rules/rules.hpp"
#include "league/rules/table.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/values.hpp"
#include "touchline/phrase.hpp"

#include <tl/expected.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace touchline::actors {

using touchline::has_same_score;
using touchline::is_expelled;
using touchline::outcome_text;
using touchline::score_text;

using team_refs = google::protobuf::RepeatedPtrField<TeamRef>;

/// The most points that a match is worth.
inline constexpr uint32_t max_match_points = 100;
/// The most bonus rules of a season.
inline constexpr int max_point_bonuses = 8;
/// The most ranges of closed dates that a split has.
inline constexpr int max_split_closed_dates = 512;

/// The place of a team in a season's list; nothing if it is not there.
std::optional<league::team_index> index_of_team(const team_refs& teams, const std::string& team);

/// The team that has the matches of this one: itself, unless it was made one with another.
const std::string& merged_key(const SeasonRules& rules, const std::string& team);

/// Which rules differ, by the names of their fields: "relegated, tie breaks".
std::string changed_rules(const SeasonRules& before, const SeasonRules& after);

/// The same in a secretary's words: "relegation places", "tie-breaks".
std::vector<phrase> changed_rule_names(const SeasonRules& before, const SeasonRules& after);

/// The place of a team's group in the rules; -1 for none.
int group_of(const SeasonRules& rules, const std::string& team);

/// What is wrong with the way in which a league of so many teams shall be divided, if anything.
std::optional<phrase> check_split(const SeasonRules& rules, size_t teams);

/// The IANA name of the time zone in which a season's dates and times are: its own, or that of its
/// rule set's country; empty when neither is known.
std::string_view time_zone_of(const SeasonRules& rules);

/// What is wrong with the name of a time zone, if it cannot be one.
std::optional<phrase> check_time_zone(const std::string& name);

/// The rules of a season for league/, or one sentence: an unknown rule set, a team that is not in
/// the list, a deduction out of bounds.
tl::expected<league::rules, phrase> to_league_rules(const SeasonRules& rules,
                                                    const team_refs& teams);

/// The same, with the deciders among `fixtures` that have been played.
tl::expected<league::rules, phrase> to_league_rules(
  const SeasonRules& rules, const team_refs& teams,
  const google::protobuf::RepeatedPtrField<Fixture>& fixtures);

/// Adds the result of a decider to the rules that order the table, if it has a winner.
void add_arranged_decider(league::team_index home, league::team_index away, const Score& score,
                          league::rules& to);

/// Whether the division is to split and has not done so yet.
bool awaits_split(const SeasonRules& rules);

/// Whether drawn league matches go to a shoot-out.
bool has_league_shoot_outs(const SeasonRules& rules);

/// Whether the table needs the disciplinary points for cards.
bool uses_fair_play(const SeasonRules& rules);

/// What is wrong with the shoot-out of a score, or with its absence. A league match may have one
/// after a draw if `league_shoot_outs`, and a drawn decider must. Whether a knock-out match
/// needs one depends on its tie and is not checked here. A league match cannot have extra time.
/// `teams` has their names, or is empty.
std::optional<phrase> check_shoot_out(const Fixture& match, const Score& score,
                                      bool league_shoot_outs, const team_refs& teams);

/// A result for league/.
league::result to_league_result(league::team_index home, league::team_index away,
                                const Score& score);

/// Rows of a table for the catalogue.
void add_standings(const std::vector<league::standing>& rows, const team_refs& teams,
                   google::protobuf::RepeatedPtrField<Standing>& out);

/// Puts the points and tie-breaks that are in force into a table. `by` is made from `rules`.
void add_scoring_rules(const SeasonRules& rules, const league::rules& by, LeagueTable& table);

/// Says in a table what the league decided since the season began: "9 points deducted on
/// 2021-11-16: accounts", who withdrew, how the season ended, and the groups of the teams. Needs to
/// know whether it is complete.
void add_notes(const SeasonRules& rules, const team_refs& teams, LeagueTable& table);

} // namespace touchline::actors
