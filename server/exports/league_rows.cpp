#include "server/exports/league_rows.hpp"

#include "actors/league/cups/cup_model.hpp"
#include "league/files/season_source.hpp"
#include "league/files/tables/point_decisions.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/values.hpp"

#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <utility>

namespace touchline::server {

namespace {

std::string award_name(Award award) {
  return award == TO_HOME ? "home" : award == TO_AWAY ? "away" : award == TO_NOBODY ? "nobody" : "";
}

/// The results of a team that has left count for nothing, whoever adds them up.
std::string state_of(const FixtureList& list, const Fixture& x) {
  return fixture_state_name(is_struck(list.rules(), x) ? VOID : x.state());
}

std::vector<league::sheet_column> table_columns() {
  using enum league::cell_kind;
  return {{"position", number, 9},
          {"team", text, 20},
          {"name", text, 30},
          {"played", number, 8},
          {"won", number, 8},
          {"drawn", number, 8},
          {"lost", number, 8},
          {"goals_for", number, 10},
          {"goals_against", number, 13},
          {"goal_difference", number, 15},
          {"points", number, 8},
          {"deducted", number, 10},
          {"note", text, 40},
          {"place", number, 7},
          {"decided_by", text, 25},
          {"group", text, 10}};
}

std::vector<std::vector<std::string>> table_rows(const LeagueTable& table) {
  std::vector<std::vector<std::string>> rows;
  auto text = [](auto number) { return std::to_string(number); };
  for (auto& x : table.rows())
    rows.push_back({text(x.position()), x.team(), x.name(), text(x.played()), text(x.won()),
                    text(x.drawn()), text(x.lost()), text(x.goals_for()), text(x.goals_against()),
                    text(int64_t{x.goals_for()} - int64_t{x.goals_against()}), text(x.points()),
                    text(x.deducted()), x.note(), text(x.place()), x.decided_by(), x.group()});
  return rows;
}

std::vector<league::sheet_column> fixture_columns() {
  using enum league::cell_kind;
  return {{"number", number, 9},
          {"round", text, 14},
          {"date", day, 12},
          {"time", time, 8},
          {"home", text, 20},
          {"home_name", text, 28},
          {"away", text, 20},
          {"away_name", text, 28},
          {"home_goals", number, 11},
          {"away_goals", number, 11},
          {"award", text, 8},
          {"shootout_home", number, 14},
          {"shootout_away", number, 14},
          {"play_off", text, 9},
          {"state", text, 11},
          {"ground", text, 20},
          {"reason", text, 30},
          {league::home_points_heading, text, 30},
          {league::away_points_heading, text, 30},
          {"season_rules", text, 14}};
}

/// What was decided about the points of each team, as a cell of its first match has it.
std::map<std::string, std::string> points_of(const FixtureList& list) {
  std::map<std::string, std::vector<league::point_decision>> all;
  for (auto& x : list.rules().deductions())
    all[x.team()].push_back({x.team(), -static_cast<int>(x.points()), {}, {}});
  for (auto& x : list.rules().adjustments())
    all[x.team()].push_back({x.team(), x.points(), x.date(), x.reason()});
  std::map<std::string, std::string> out;
  for (auto& [team, decisions] : all)
    out[team] = league::point_text(decisions);
  return out;
}

std::vector<std::vector<std::string>> fixture_rows(const FixtureList& list, bool played_only) {
  std::vector<std::vector<std::string>> rows;
  auto names = team_names_of(list);
  // A cup's adjustments are in its rules.
  auto points = list.has_cup() ? std::map<std::string, std::string>{} : points_of(list);
  auto points_once
    = [&points](const std::string& team) { return std::exchange(points[team], std::string{}); };
  for (auto& x : list.fixtures()) {
    if (played_only && !x.has_score())
      continue;
    const auto& score = x.score();
    auto goals = [&x](uint32_t number) { return x.has_score() ? std::to_string(number) : ""; };
    const bool shootout = has_shoot_out(score);
    auto penalties
      = [shootout](uint32_t number) { return shootout ? std::to_string(number) : std::string{}; };
    rows.push_back({std::to_string(x.number()),
                    x.round(),
                    x.date(),
                    x.time(),
                    x.home(),
                    names[x.home()],
                    x.away(),
                    names[x.away()],
                    goals(score.home()),
                    goals(score.away()),
                    award_name(score.award()),
                    penalties(score.shootout_home()),
                    penalties(score.shootout_away()),
                    is_league_match(x) || list.has_cup() ? "false" : "true",
                    state_of(list, x),
                    x.ground(),
                    x.reason(),
                    points_once(x.home()),
                    points_once(x.away()),
                    rows.empty() ? rules_cell(list) : ""});
  }
  return rows;
}

/// Adds a last column if any row has a value for it, so that other seasons keep their layout.
template <class Cell>
void add_optional_column(sheet& to, const FixtureList& list, bool played_only,
                         league::sheet_column column, Cell cell_of) {
  if (std::ranges::all_of(list.fixtures(), [&](auto& x) { return cell_of(x).empty(); }))
    return;
  to.columns.push_back(std::move(column));
  auto row = to.rows.begin();
  for (const auto& x : list.fixtures())
    if (!played_only || x.has_score())
      (row++)->push_back(cell_of(x));
}

std::string former_score_cell(const Fixture& x) {
  if (!x.has_former_score())
    return {};
  return std::to_string(x.former_score().home()) + '-' + std::to_string(x.former_score().away());
}

std::string extra_time_cell(const Fixture& x) {
  return x.score().extra_time() ? "true" : "";
}

void add_cup_columns(sheet& to, const FixtureList& list, bool played_only) {
  constexpr int width = 11;
  // Without a match, a row of its own carries the rules.
  if (to.rows.empty()) {
    to.rows.emplace_back(to.columns.size());
    const auto rules
      = std::ranges::find(to.columns, "season_rules", &league::sheet_column::heading);
    to.rows.front()[static_cast<size_t>(rules - to.columns.begin())] = rules_cell(list);
  }
  to.columns.push_back({"extra_time", league::cell_kind::text, width});
  to.columns.push_back({"cup_round", league::cell_kind::number, width});
  auto row = to.rows.begin();
  for (const auto& x : list.fixtures())
    if (!played_only || x.has_score()) {
      row->push_back(extra_time_cell(x));
      (row++)->push_back(cup_round_of(x));
    }
  to.rows.front().resize(to.columns.size());
}

} // namespace

std::string ruling_cell(const Fixture& x) {
  return x.score().ruling() == Score::NO_RULING ? "" : Score::Ruling_Name(x.score().ruling());
}

std::string cup_round_of(const Fixture& match) {
  return match.stage() == 0 || actors::is_superseded(match) ? "" : std::to_string(match.stage());
}

std::string rules_cell(const FixtureList& list) {
  FixtureList season;
  for (auto& x : list.teams()) {
    auto& team = *season.add_teams();
    team.set_team(x.team());
    team.set_name(x.name());
  }
  *season.mutable_rules() = list.rules();
  for (const auto& team : list.promotion().skipped())
    season.mutable_promotion()->add_skipped(team);
  if (list.has_cup()) {
    *season.mutable_cup() = list.cup();
    season.set_league(list.league());
    season.set_league_name(list.league_name());
    season.set_season(list.season());
  } else {
    season.mutable_rules()->clear_adjustments();
  }
  google::protobuf::util::JsonPrintOptions options;
  options.preserve_proto_field_names = true;
  std::string out;
  return google::protobuf::util::MessageToJsonString(season, &out, options).ok() ? out : "";
}

sheet table_sheet(const LeagueTable& table) {
  return {table_columns(), table_rows(table)};
}

sheet fixture_sheet(const FixtureList& list, bool played_only, bool with_postponed_from) {
  constexpr int width = 12;
  sheet out{fixture_columns(), fixture_rows(list, played_only)};
  add_optional_column(out, list, played_only, {"pitch", league::cell_kind::text, width},
                      [](const Fixture& x) { return x.pitch(); });
  add_optional_column(out, list, played_only, {"decider", league::cell_kind::text, width},
                      [](const Fixture& x) { return std::string{x.decider() ? "true" : ""}; });
  if (with_postponed_from)
    add_optional_column(out, list, played_only, {"postponed_from", league::cell_kind::day, width},
                        [](const Fixture& x) { return x.postponed_from(); });
  add_optional_column(out, list, played_only, {"former_score", league::cell_kind::text, width},
                      former_score_cell);
  add_optional_column(out, list, played_only, {"ruling", league::cell_kind::text, width},
                      ruling_cell);
  if (list.has_cup())
    add_cup_columns(out, list, played_only);
  else
    add_optional_column(out, list, played_only, {"extra_time", league::cell_kind::text, width},
                        extra_time_cell);
  return out;
}

std::map<std::string, std::string> team_names_of(const FixtureList& list) {
  std::map<std::string, std::string> out;
  for (auto& x : list.teams())
    out[x.team()] = x.name();
  return out;
}

std::string fixture_state_name(FixtureState state) {
  auto name = FixtureState_Name(state);
  std::ranges::transform(name, name.begin(), [](char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  });
  return name;
}

} // namespace touchline::server
