#include "server/seasons/cup_output.hpp"

#include "league/files/season_label.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "server/seasons/table_format.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace touchline::nodes {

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

std::string tie_lines(const Cup& cup, const CupTie& tie) {
  std::string out;
  for (const auto& x : tie.matches())
    if (x.number() > 0) {
      const auto score = cup_score_text(x);
      out.append("  ").append(match_title(cup.teams(), x)).append(score.empty() ? "" : "  ");
      out.append(score) += '\n';
    }
  if (out.empty())
    out = "  " + tie.home().name() + " v " + tie.away().name() + '\n';
  if (!tie.winner().empty() && tie.matches_size() != 1)
    out += "    " + cup_team_name(cup, tie.winner()) + " win"
           + (tie.decided() == CupTie::ON_AWAY_GOALS ? " on away goals\n" : "\n");
  return out;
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

std::string cup_output_text(const Cup& cup) {
  auto out = league::season_title(cup.league_name(), cup.season()) + '\n';
  for (const auto& stage : cup.stages()) {
    if (!stage.drawn())
      continue;
    out.append("\n").append(stage.name()) += '\n';
    for (const auto& group : stage.groups())
      out.append("\n").append(group.name()).append("\n").append(rows_text(table_of_group(group)));
    for (const auto& tie : stage.ties())
      out += tie_lines(cup, tie);
    for (const auto& bye : stage.byes())
      out.append("  ").append(bye.name()).append(": bye\n");
  }
  return out + '\n' + winner_line(cup);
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

} // namespace touchline::nodes
