#include "server/shared/formats/cup_output.hpp"

#include "league/files/season_label.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/runtime/message_json.hpp"
#include "server/shared/formats/table_format.hpp"
#include "text/counted.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace touchline::server {

namespace {

using cup_json = nlohmann::ordered_json;

const std::string& cup_team_name(const Cup& cup, const std::string& key) {
  return team_name_in(cup.teams(), key);
}

LeagueTable table_of_group(const CupGroup& group) {
  LeagueTable table;
  *table.mutable_rows() = group.table();
  for (auto& row : *table.mutable_rows())
    row.clear_group();
  table.set_fixtures(static_cast<uint32_t>(group.matches_size()));
  table.set_results(
    static_cast<uint32_t>(std::ranges::count_if(group.matches(), &Fixture::has_score)));
  table.set_complete(group.complete());
  return table;
}

std::string cup_score_text(const Fixture& match) {
  if (match.has_score())
    return score_text(match.score());
  return is_void(match) ? "void" : "";
}

std::string decision_name(CupTie::Decision how) {
  switch (how) {
    case CupTie::ON_GOALS:
      return "goals";
    case CupTie::ON_AWAY_GOALS:
      return "away goals";
    case CupTie::ON_PENALTIES:
      return "penalties";
    case CupTie::BY_AWARD:
      return "award";
    case CupTie::UNOPPOSED:
      return "unopposed";
    default:
      return "";
  }
}

using cup_rows = std::vector<std::vector<std::string>>;

/// A match whose teams are not known has the number 0, and takes the names of its tie's sides.
std::vector<std::string> row_of_cup_match(const Cup& cup, const std::string& round,
                                          const Fixture& x, const CupTie& tie = {}) {
  const auto is_known = x.number() > 0;
  const auto is_return = x.leg() > 0 && x.leg() % 2 == 0;
  const auto is_undated = x.state() == POSTPONED && x.postponed_from().empty();
  const auto outcome = is_known && !is_undated ? outcome_text(x, {}, " - ") : std::string{};
  return {
    round,
    is_known ? std::to_string(x.number()) : "",
    x.time().empty() ? x.date() : x.date() + ' ' + x.time(),
    is_known ? team_name_in(cup.teams(), x.home()) : (is_return ? tie.away() : tie.home()).name(),
    outcome.empty() ? "-" : outcome,
    is_known ? team_name_in(cup.teams(), x.away()) : (is_return ? tie.home() : tie.away()).name(),
    ""};
}

std::string tie_winner_text(const Cup& cup, const CupTie& tie) {
  if (tie.winner().empty())
    return tie.decided() == CupTie::UNDECIDED ? "" : "nobody";
  auto out = team_name_in(cup.teams(), tie.winner());
  if (tie.has_aggregate()) {
    const auto [low, high] = std::minmax({tie.aggregate().home(), tie.aggregate().away()});
    out.append(", ").append(std::to_string(high)).append("-").append(std::to_string(low));
    out.append(" on aggregate");
  }
  if (tie.decided() == CupTie::ON_AWAY_GOALS)
    out.append(" (away goals)");
  else if (tie.decided() == CupTie::UNOPPOSED)
    out.append(" (unopposed)");
  return out;
}

void add_stage_rows(const Cup& cup, const CupStage& stage, cup_rows& out) {
  if (!stage.drawn()) {
    const auto& dates = cup.format().rounds(static_cast<int>(stage.stage()) - 1).dates();
    out.push_back({stage.name(), "", dates.empty() ? "" : dates[0],
                   counted(static_cast<size_t>(stage.teams_size()), "team"), "", "to be drawn",
                   ""});
  }
  for (const auto& tie : stage.ties()) {
    if (tie.matches().empty())
      out.push_back(row_of_cup_match(cup, stage.name(), {}, tie));
    for (const auto& x : tie.matches())
      out.push_back(
        row_of_cup_match(cup, tie.first_place() > 0 ? x.round() : stage.name(), x, tie));
    out.back().back() = tie_winner_text(cup, tie);
  }
  for (const auto& side : stage.byes())
    out.push_back({stage.name(), "", "", side.name(), "bye", "", ""});
  for (const auto& group : stage.groups())
    for (const auto& x : group.matches())
      out.push_back(row_of_cup_match(cup, group.name(), x));
}

cup_json json_of_tie(const Cup& cup, const CupTie& tie) {
  auto matches = cup_json::array();
  for (const auto& x : tie.matches())
    if (x.number() > 0)
      matches.push_back({{"date", x.date()},
                         {"home", cup_team_name(cup, x.home())},
                         {"away", cup_team_name(cup, x.away())},
                         {"score", cup_score_text(x)}});
  return {{"home", tie.home().name()},     {"away", tie.away().name()},
          {"matches", std::move(matches)}, {"winner", cup_team_name(cup, tie.winner())},
          {"winner_key", tie.winner()},    {"decided_by", decision_name(tie.decided())}};
}

cup_json json_of_stage(const Cup& cup, const CupStage& stage) {
  cup_json out{{"name", stage.name()},
               {"groups", cup_json::array()},
               {"ties", cup_json::array()},
               {"byes", cup_json::array()}};
  for (const auto& x : stage.groups())
    out["groups"].push_back(
      {{"name", x.name()}, {"table", table_json(table_of_group(x))["table"]}});
  for (const auto& x : stage.ties())
    out["ties"].push_back(json_of_tie(cup, x));
  for (const auto& x : stage.byes())
    out["byes"].push_back(x.name());
  return out;
}

} // namespace

std::string winner_line(const Cup& cup) {
  return cup.winner().empty() ? "The cup has no winner yet.\n"
                              : "Winner: " + cup_team_name(cup, cup.winner()) + '\n';
}

std::string cup_status(const Cup& cup) {
  if (!cup.winner().empty())
    return "won by " + team_name_in(cup.teams(), cup.winner());
  const auto open = std::ranges::find(cup.stages(), false, &CupStage::complete);
  if (open == cup.stages().end())
    return "complete";
  return open->name() + (open->drawn() ? " in progress" : " to be drawn");
}

reports::report bracket_report(const Cup& cup, uint32_t stage) {
  constexpr size_t narrowest = 8;
  reports::report out{to_json(cup), reports::text_table{{{"Round", false, narrowest},
                                                         {"No", true},
                                                         {"Date"},
                                                         {"Home", false, narrowest},
                                                         {"Score"},
                                                         {"Away", false, narrowest},
                                                         {"Winner", false, narrowest}},
                                                        {}}};
  for (const auto& x : cup.stages())
    if (stage == 0 || x.stage() == stage)
      add_stage_rows(cup, x, out.table->rows);
  out.before
    = league::season_title(cup.league_name(), cup.season()) + ": " + cup_status(cup) + "\n\n";
  if (!cup.plate_winner().empty())
    out.after = "The plate was won by " + team_name_in(cup.teams(), cup.plate_winner()) + ".\n";
  for (const auto& x : cup.positions())
    out.after += std::to_string(x.position()) + ". " + x.name() + '\n';
  return out;
}

std::string cup_output_text(const Cup& cup) {
  auto out = bracket_report(cup);
  for (const auto& stage : cup.stages())
    for (const auto& group : stage.groups())
      out.before.append(group.name()).append("\n").append(rows_text(table_of_group(group))) += '\n';
  return print(out, output_format::text, {}) + '\n' + winner_line(cup);
}

nlohmann::ordered_json cup_result_json(const Cup& cup) {
  auto rounds = cup_json::array();
  for (const auto& stage : cup.stages())
    if (stage.drawn())
      rounds.push_back(json_of_stage(cup, stage));
  return {{"cup", true},
          {"winner", cup_team_name(cup, cup.winner())},
          {"winner_key", cup.winner()},
          {"runner_up", cup_team_name(cup, cup.runner_up())},
          {"third", cup_team_name(cup, cup.third())},
          {"plate_winner", cup_team_name(cup, cup.plate_winner())},
          {"rounds", std::move(rounds)}};
}

std::string cup_output_csv(const Cup& cup) {
  std::string out = "round,group,date,home,away,score,winner\n";
  for (const auto& stage : cup.stages()) {
    const auto add = [&](const auto& matches, const std::string& group, const std::string& winner) {
      for (const auto& x : matches) {
        if (x.number() == 0)
          continue;
        for (const auto& cell : {stage.name(), group, x.date(), cup_team_name(cup, x.home()),
                                 cup_team_name(cup, x.away()), cup_score_text(x)})
          out.append(csv_field(cell)) += ',';
        out.append(csv_field(cup_team_name(cup, winner))) += '\n';
      }
    };
    for (const auto& group : stage.groups())
      add(group.matches(), group.name(), {});
    for (const auto& tie : stage.ties())
      add(tie.matches(), {}, tie.winner());
  }
  return out;
}

} // namespace touchline::server
