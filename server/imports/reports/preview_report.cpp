#include "server/imports/reports/preview_report.hpp"

#include "actors/league/season_rules.hpp"
#include "league/cup_files/cup_layout.hpp"
#include "league/files/tables/column_names.hpp"
#include "league/files/tables/written_score.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "server/imports/reports/report_phrases.hpp"
#include "server/imports/reports/row_account.hpp"
#include "server/imports/reports/update_text.hpp"
#include "text/output_format.hpp"
#include "text/text_table.hpp"

#include <nlohmann/json.hpp>

#include <set>

namespace touchline::server {

namespace {

using league::column;
using nlohmann::json;

json table_json(const std::string& name, const std::vector<std::string>& teams,
                const std::vector<league::result>& results, const league::rules& rules) {
  json out{{"name", name}, {"rows", json::array()}};
  for (const auto& x : league::compute_table(teams.size(), results, rules))
    out["rows"].push_back({{"team", teams[x.team]},
                           {"played", x.played},
                           {"goal_difference", x.goal_difference()},
                           {"points", x.points}});
  return out;
}

void add_match(const Fixture& x, const std::string& home, const std::string& away, json& to) {
  auto& added = to["matches"].emplace_back(json{
    {"date", x.date()}, {"time", x.time()}, {"round", x.round()}, {"home", home}, {"away", away}});
  put_phrase(added, "outcome", is_scheduled(x) ? phrase{} : reported_outcome(x));
}

void add_division(const FixtureList& list, json& to) {
  std::vector<std::string> teams;
  std::ranges::transform(list.teams(), std::back_inserter(teams), [](auto& x) { return x.name(); });
  std::vector<league::result> results;
  for (const auto& x : list.fixtures())
    if (const auto home = actors::index_of_team(list.teams(), x.home()),
        away = actors::index_of_team(list.teams(), x.away());
        home && away) {
      add_match(x, teams[*home], teams[*away], to);
      if (x.has_score() && is_league_match(x))
        results.push_back(actors::to_league_result(*home, *away, x.score()));
    }
  if (const auto rules = actors::to_league_rules(list.rules(), list.teams(), list.fixtures());
      rules && !teams.empty())
    to["tables"].push_back(table_json("", teams, results, *rules));
}

void add_groups(const league::season_file& file, const league::cup_layout& cup, size_t round,
                json& to) {
  for (size_t group = 0; group < cup.rounds[round].group_names.size(); ++group) {
    std::vector<std::string> teams;
    std::map<int, league::team_index> places;
    for (const auto team : cup.rounds[round].entries[group]) {
      places[team] = static_cast<league::team_index>(teams.size());
      teams.push_back(file.teams[static_cast<size_t>(team)].name);
    }
    std::vector<league::result> results;
    for (size_t i = 0; i < file.matches.size(); ++i)
      if (const auto& x = file.matches[i];
          cup.places[i].round == round && cup.places[i].tie == group && x.counts()) {
        results.push_back(x.as_result());
        std::tie(results.back().home, results.back().away)
          = std::pair{places[x.home], places[x.away]};
      }
    to["tables"].push_back(
      table_json(cup.rounds[round].group_names[group], teams, results, cup.table_rules));
  }
}

/// The rows with the competition and season that they go into, so that a copy goes there too.
std::vector<std::pair<grid_outcome, const imported_season*>> placed_rows(const import_job& job) {
  std::vector<std::pair<grid_outcome, const imported_season*>> out;
  std::map<std::string_view, const imported_season*> by_label;
  auto rows = account_for_rows(job.planned()).grid;
  for (const auto& x : rows)
    if (x.season != nullptr)
      by_label.emplace((*x.row)[column::league], x.season);
  for (auto& x : rows)
    out.emplace_back(x, x.season != nullptr   ? x.season
                        : x.row->text.empty() ? by_label[(*x.row)[column::league]]
                                              : nullptr);
  return out;
}

std::string shown_cell(const league::grid_row& row, const imported_season* season, column what) {
  // A group that only the pairings show.
  if (what == column::group && season != nullptr && row[what].empty() && row[column::stage].empty()
      && season->file.league.starts_with(season->file.competition + " Group "))
    return season->file.league.substr(season->file.competition.size() + 1);
  return what == column::league && season != nullptr ? season->file.competition : row[what];
}

} // namespace

json outcome_json(const imported_season& season) {
  json out{{"tables", json::array()}, {"matches", json::array()}};
  const auto& file = season.file;
  add_division(season.plan.after, out);
  for (size_t round = 0; file.cup && round < file.cup->rounds.size(); ++round)
    add_groups(file, *file.cup, round, out);
  for (const auto& x :
       season.plan.cup ? std::span{file.matches} : std::span<const league::season_match>{})
    out["matches"].push_back({{"date", x.date.to_string()},
                              {"time", x.time},
                              {"round", x.round},
                              {"home", file.team_name(x.home)},
                              {"away", file.team_name(x.away)},
                              {"outcome", x.counts() ? league::score_cell(x) : ""}});
  return out;
}

std::string outcome_text(const imported_season& season) {
  std::string out;
  const auto outcome = outcome_json(season);
  for (const auto& table : outcome.at("tables")) {
    const auto name = table.value("name", "");
    reports::text_table text{
      {{name.empty() ? "Resulting table" : name}, {"P", true}, {"GD", true}, {"Pts", true}}, {}};
    for (const auto& x : table.at("rows"))
      text.rows.push_back({x.value("team", ""), x.at("played").dump(),
                           x.at("goal_difference").dump(), x.at("points").dump()});
    if (std::ranges::any_of(text.rows, [](auto& x) { return x[1] != "0"; }))
      out += reports::to_text(text, {});
  }
  // They will be public, so every one is shown.
  std::set<std::string> seen{""};
  std::string rounds;
  for (const auto& x : outcome.at("matches"))
    if (const auto name = x.value("round", ""); seen.insert(name).second)
      rounds.append(rounds.empty() ? "Round names: " : ", ").append(league::in_quotes(name));
  return rounds.empty() ? out : out + rounds + '\n';
}

json grid_json(const import_job& job) {
  json out{{"fields", json::array()},
           {"unused", job.interpretation().grid().unused},
           {"rows", json::array()}};
  for (const auto what : league::grid_fields)
    out["fields"].push_back(league::field_name(what));
  for (const auto& [x, season] : placed_rows(job)) {
    const auto& row = *x.row;
    auto& added = out["rows"].emplace_back(json{{"id", row.id},
                                                {"unused", row.unused},
                                                {"text", row.text},
                                                {"status", row.status},
                                                {"skipped", row.is_skipped}});
    for (const auto what : league::grid_fields)
      added["cells"].push_back(shown_cell(row, season, what));
    put_phrase(added, "reason", x.reason);
  }
  return out;
}

std::string grid_csv(const import_job& job) {
  // Spreadsheets need the mark to read UTF-8, and would turn a score such as 2-1 into a date.
  std::string out{"\ufefffile_row,season"};
  for (const auto what : league::grid_fields)
    out.append(",").append(what == column::score ? "home_goals,away_goals"
                                                 : league::field_name(what));
  for (const auto& x : job.interpretation().grid().unused)
    out += ',' + csv_field("unused: " + x);
  for (const auto& [x, season] : placed_rows(job)) {
    const auto& row = *x.row;
    const auto is_comment = row.is_skipped || x.reason.code() == "file.competition-skipped"
                            || x.reason.code() == "file.row-stage-skipped"
                            || (!row.text.empty() && row[column::home].empty());
    out += "\r\n" + csv_field(is_comment ? "# " + row.id + ' ' + row.text : row.id) + ','
           + csv_field(season != nullptr ? season->plan.season : "");
    for (const auto what : league::grid_fields) {
      const auto cell = shown_cell(row, season, what);
      const auto dash = what == column::score ? std::min(cell.find('-'), cell.size()) : cell.size();
      out += ',' + csv_field(cell.substr(0, dash));
      if (what == column::score)
        out += ',' + csv_field(cell.substr(std::min(dash + 1, cell.size())));
    }
    for (const auto& cell : row.unused)
      out += ',' + csv_field(cell);
  }
  return out + "\r\n";
}

} // namespace touchline::server
