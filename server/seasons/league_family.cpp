#include "server/seasons/league_family.hpp"

#include "actors/league/season_rules.hpp"
#include "league/files/formats/currency.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/values.hpp"
#include "messages/runtime/message_json.hpp"
#include "server/shared/formats/table_format.hpp"
#include "server/shared/terminal/league_names.hpp"

#include <algorithm>
#include <map>

namespace touchline::server {

namespace {

using nlohmann::json;
using result = tl::expected<reports::report, std::string>;

// -- leagues and teams ----------------------------------------------------------------------------

result show_leagues(shell::session& with, const shell::invocation&) {
  reports::report out{json::array(),
                      reports::text_table{{{"Division", false, 0, "league"}, {"Season"}}, {}}};
  auto leagues = known_leagues(with);
  if (!leagues)
    return tl::unexpected{leagues.error()};
  for (auto& league : *leagues) {
    auto season = season_of(with, league, {});
    if (!season)
      return tl::unexpected{season.error()};
    out.data.push_back({{"league", league}, {"season", *season}});
    out.table->rows.push_back({league, *season});
  }
  if (with.stopped())
    return tl::unexpected{std::string{"Stopped."}};
  if (out.data.empty())
    out.after = "There are no seasons yet. To simulate one, run `season simulate --teams 20`.\n";
  return out;
}

result show_teams(shell::session& with, const shell::invocation& how) {
  TeamList question;
  question.set_league(how.argument(0));
  auto found = with.read<Teams>(question);
  if (!found)
    return tl::unexpected{found.error()};
  reports::report out{to_json(*found),
                      reports::text_table{{{"Team"}, {"Name", false, 10}, {"Players", true}}, {}}};
  for (auto& x : found->teams())
    out.table->rows.push_back({x.team(), x.name(), std::to_string(x.players())});
  return out;
}

tl::expected<TeamDetails, std::string> read_team(shell::session& with,
                                                 const shell::invocation& how) {
  TeamGet question;
  question.set_league(how.argument(0));
  question.set_team(how.argument(1));
  return with.read<TeamDetails>(question);
}

result show_team(shell::session& with, const shell::invocation& how) {
  auto team = read_team(with, how);
  if (!team)
    return tl::unexpected{team.error()};
  auto played = std::ranges::count_if(team->fixtures(), &Fixture::has_score);
  std::string balances;
  for (auto& x : team->balances())
    balances += (balances.empty() ? "" : ", ") + league::currency_text(x);
  reports::report out{to_json(*team), reports::text_table{{{"Field"}, {"Value", false, 10}}, {}}};
  out.table->rows
    = {{"team", team->team()},
       {"name", team->name()},
       {"league", team->league() + (team->relegated() ? " (relegated out of the league)" : "")},
       {"stadium", team->stadium()},
       {"season", team->season()},
       {"matches",
        std::to_string(played) + " of " + std::to_string(team->fixtures_size()) + " played"},
       {"players", std::to_string(team->squad_size())},
       {"balance", balances.empty() ? "none" : balances},
       {"transfers", std::to_string(team->transfers_size()) + " in progress"}};
  return out;
}

result show_squad(shell::session& with, const shell::invocation& how) {
  auto team = read_team(with, how);
  if (!team)
    return tl::unexpected{team.error()};
  auto data = to_json(*team);
  reports::report out{data.contains("squad") ? data["squad"] : json::array(),
                      reports::text_table{{{"No", true},
                                           {"Position"},
                                           {"Name", false, 10},
                                           {"Born"},
                                           {"Wage", true},
                                           {"Key", false, 8},
                                           {"Transfer", false, 8}},
                                          {}}};
  for (auto& x : team->squad())
    out.table->rows.push_back({std::to_string(x.shirt_number()), x.position(), x.name(),
                               x.date_of_birth(), std::to_string(x.wage_minor_units()), x.player(),
                               x.transfer()});
  return out;
}

result show_ledger(shell::session& with, const shell::invocation& how) {
  auto team = read_team(with, how);
  if (!team)
    return tl::unexpected{team.error()};
  auto data = to_json(*team);
  reports::report out{
    json::object(),
    reports::text_table{{{"Kind"}, {"Amount", true}, {"Reference", false, 10, "for"}}, {}}};
  for (const auto* part : {"balances", "ledger", "totals"})
    out.data[part] = data.contains(part) ? data[part] : json::array();
  for (auto& x : team->ledger())
    out.table->rows.push_back({x.kind(), league::currency_text(x.amount()), x.reference()});
  for (auto& x : team->totals())
    out.after += "Total for " + x.kind() + ": " + league::currency_text(x.amount()) + '\n';
  for (auto& x : team->balances())
    out.after += "Balance: " + league::currency_text(x) + '\n';
  return out;
}

// -- seasons --------------------------------------------------------------------------------------

result show_table(shell::session& with, const shell::invocation& how) {
  return read_season<LeagueTable, LeagueTableGet>(with, how).map([&how](const LeagueTable& table) {
    auto out = reports::written_report(std::vector{table}, format_tables);
    if (table.rows().empty())
      out.before = table.league_name() + " has no table. Show its rounds with `cup "
                   + how.argument(0) + "`.\n";
    return out;
  });
}

/// What stands between the two teams of a match.
std::string middle_of(const Fixture& x, const SeasonRules& rules) {
  const auto outcome = outcome_text(x, rules, " - ");
  return (outcome.empty() ? "-" : outcome) + (x.decider() ? " (decider)" : "");
}

/// The matches of a season, those that were played (results) or all (fixtures).
result show_matches(shell::session& with, const shell::invocation& how, bool only_played) {
  auto list = read_season<FixtureList, FixtureListGet>(with, how);
  if (!list)
    return tl::unexpected{list.error()};
  std::map<std::string, std::string> names;
  for (auto& x : list->teams())
    names[x.team()] = x.name();
  const auto& team = how.value("--team");
  if (!team.empty() && !names.contains(team))
    return tl::unexpected{"There is no team " + team + " in " + how.argument(0) + ' '
                          + list->season() + ". List the teams with `teams " + how.argument(0)
                          + "`."};
  const std::vector<reports::text_column> columns{
    {"No", true}, {"Date"}, {"Round", false, 8}, {"Home", false, 8}, {"Score"}, {"Away", false, 8}};
  reports::report out{json::array(), reports::text_table{columns, {}}};
  reports::text_table cells{columns, {}};
  cells.columns.push_back({"Time"});
  cells.columns.push_back({"Ground"});
  auto has_grounds = false;
  for (auto& x : list->fixtures()) {
    if ((only_played && !x.has_score()) || (!team.empty() && x.home() != team && x.away() != team)
        || (how.has("--open") && !is_open(x)))
      continue;
    out.data.push_back(to_json(x));
    std::vector<std::string> row{
      std::to_string(x.number()),  x.date(),       x.round(), names[x.home()],
      middle_of(x, list->rules()), names[x.away()]};
    auto& cell = cells.rows.emplace_back(row);
    cell.insert(cell.end(), {x.time(), venue_text(x)});
    if (!x.time().empty())
      row[1] += ' ' + x.time();
    row.push_back(venue_text(x));
    has_grounds = has_grounds || !row.back().empty();
    out.table->rows.push_back(std::move(row));
  }
  if (has_grounds)
    out.table->columns.push_back({"Ground", false, 8});
  else
    for (auto& row : out.table->rows)
      row.pop_back();
  out.csv = to_csv(cells);
  return out;
}

result show_fixtures(shell::session& with, const shell::invocation& how) {
  return show_matches(with, how, false);
}

result show_results(shell::session& with, const shell::invocation& how) {
  return show_matches(with, how, true);
}

} // namespace

std::vector<shell::command> league_family() {
  const shell::parameter league{"LEAGUE", league_word};
  const shell::parameter season{"SEASON", season_word, false};
  const shell::parameter team{"TEAM", team_word};
  const shell::option of_team{"--team", "TEAM", team_word, "show only this team's matches"};
  const std::string latest = "SEASON defaults to the current or most recent season.";
  return {
    {"leagues",
     {},
     {},
     "List the divisions and cups, and their current seasons",
     "",
     "leagues",
     nullptr,
     show_leagues},
    {"table",
     {league, season},
     {},
     "Show a division's table, or a cup's group tables",
     latest,
     "table en.1 2022-23",
     nullptr,
     show_table},
    {"fixtures",
     {league, season},
     {of_team, {"--open", "", shell::word_kind::text, "show only unplayed matches"}},
     "Show a season's fixture list",
     latest,
     "fixtures en.1 --team arsenal-fc",
     nullptr,
     show_fixtures},
    {"results",
     {league, season},
     {of_team},
     "Show a season's results",
     latest,
     "results en.1 2022-23",
     nullptr,
     show_results},
    {"teams", {league}, {}, "List the teams in a division", "", "teams en.1", nullptr, show_teams},
    {"team",
     {league, team},
     {},
     "Show a team's details",
     "",
     "team en.1 arsenal-fc",
     nullptr,
     show_team},
    {"squad",
     {league, team},
     {},
     "List a team's players",
     "",
     "squad en.1 arsenal-fc",
     nullptr,
     show_squad},
    {"ledger",
     {league, team},
     {},
     "Show a team's income, spending and balance",
     "Only the latest entries are listed, but the totals include all entries.",
     "ledger en.1 arsenal-fc",
     nullptr,
     show_ledger},
  };
}

} // namespace touchline::server
