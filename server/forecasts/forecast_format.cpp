#include "server/forecasts/forecast_format.hpp"

#include "league/names/text_columns.hpp"
#include "messages/runtime/message_json.hpp"
#include "server/forecasts/forecast_answer.hpp"

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

namespace touchline::server {

namespace {

using forecast::certainty;
using forecast::prize;
using json = nlohmann::ordered_json;
using league::aligned_left;
using league::aligned_right;

std::string percent(double probability) {
  constexpr auto hardly = 0.001;
  constexpr auto rare = 0.01;
  if (probability < hardly)
    return "<0.1 %";
  if (probability > 1 - hardly)
    return ">99.9 %";
  const auto digits = probability < rare || probability > 1 - rare ? 1 : 0;
  return league::fixed(100 * probability, digits) + " %";
}

std::string count_text(uint64_t number) {
  auto text = std::to_string(number);
  for (auto at = static_cast<int>(text.size()) - 3; at > 0; at -= 3)
    text.insert(static_cast<size_t>(at), 1, ',');
  return text;
}

std::string title_of(const forecast_heading& about, const forecast::season_forecast& found) {
  auto out = about.season.league + ' ' + about.season.season + ", after "
             + std::to_string(found.played) + " of " + std::to_string(found.matches) + " matches";
  if (found.until != forecast::unknown_day)
    out += ", up to " + forecast::day_text(found.until);
  return out + '\n';
}

std::string too_few_text(const forecast::season_forecast& found) {
  return "\nThere are too few results for a forecast: it needs "
         + std::to_string(found.needed_results) + " and has " + std::to_string(found.known_results)
         + ". Results from earlier seasons also count.\n";
}

constexpr auto json_indent = 2;

/// Without the list that the command was not asked for.
std::string forecast_json(const forecast_heading& about, const forecast::season_forecast& found,
                          const char* other_list) {
  auto out = json::parse(message_json(to_message(about.question, found)));
  out["seed"] = about.question.options.seed;
  out.erase(other_list);
  return out.dump(json_indent) + '\n';
}

// -- the table ------------------------------------------------------------------------------------

/// A place in the heat map: whole percents, nothing where nobody ended.
std::string cell_text(const forecast::chance& x) {
  if (x.probability == 0)
    return "";
  auto text = league::fixed(100 * x.probability, 0);
  return text == "0" ? "<1" : text;
}

std::string places_text(const forecast_heading& about, const forecast::season_forecast& found,
                        size_t name_width) {
  constexpr size_t width = 4;
  auto out = '\n' + aligned_left("Chance of each position, %", name_width);
  const auto places = found.outlook.teams.front().places.size();
  for (size_t place = 1; place <= places; ++place)
    out += aligned_right(std::to_string(place), width);
  out += '\n';
  for (auto& row : found.table) {
    auto line = aligned_left(about.season.teams[row.team].name, name_width);
    for (auto& x : found.outlook.teams[row.team].places)
      line += aligned_right(cell_text(x), width);
    line.erase(line.find_last_not_of(' ') + 1);
    out += line + '\n';
  }
  return out;
}

std::string range_text(const forecast::team_outlook& team) {
  const auto low = std::to_string(team.low_points);
  return team.low_points == team.high_points ? low
                                             : low + " to " + std::to_string(team.high_points);
}

std::string forecast_text(const forecast_heading& about, const forecast::season_forecast& found) {
  auto out = title_of(about, found);
  if (!found.has_enough_results)
    return out + too_few_text(found);
  size_t name_width = std::string_view{"Chance of each position, %"}.size();
  for (auto& team : about.season.teams)
    name_width = std::max(name_width, league::width_of(team.name));
  const auto prizes = prizes_of(about.question.by.outcome);
  out += "\nPos  " + aligned_left("Team", name_width) + "  Pts  Expected      Range";
  const auto width_of = [](prize what) {
    constexpr size_t shortest_column = 10;
    return std::max(forecast::name_of(what).size(), shortest_column) + 2;
  };
  for (auto what : prizes)
    out += aligned_right(forecast::name_of(what), width_of(what));
  out += '\n';
  for (auto& row : found.table) {
    const auto& team = found.outlook.teams[row.team];
    out += aligned_right(std::to_string(row.place), 3) + "  "
           + aligned_left(about.season.teams[row.team].name, name_width)
           + aligned_right(std::to_string(row.points), 5)
           + aligned_right(league::fixed(team.expected_points, 1), 10)
           + aligned_right(range_text(team), 11);
    for (auto what : prizes)
      out += aligned_right(chance_text(team.prizes[static_cast<size_t>(what)]), width_of(what));
    out += '\n';
  }
  return out + places_text(about, found, name_width) + "\nBased on "
         + count_text(about.question.options.runs)
         + (about.question.options.runs == 1 ? " simulation" : " simulations")
         + " of the rest of the season. Range covers the middle 80 % of outcomes.\n";
}

std::string forecast_csv(const forecast_heading& about, const forecast::season_forecast& found) {
  std::string out = "position,team,played,points";
  const auto prizes = prizes_of(about.question.by.outcome);
  if (found.has_enough_results) {
    out += ",expected_points,low_points,high_points";
    for (auto what : prizes)
      out += ',' + key_of(what);
    for (size_t place = 1; place <= found.outlook.teams.front().places.size(); ++place)
      out += ",place_" + std::to_string(place);
  }
  out += '\n';
  constexpr auto digits = 4;
  for (auto& row : found.table) {
    out += std::to_string(row.position) + ',' + csv_field(about.season.teams[row.team].name) + ','
           + std::to_string(row.played) + ',' + std::to_string(row.points);
    if (found.has_enough_results) {
      const auto& team = found.outlook.teams[row.team];
      out += ',' + league::fixed(team.expected_points, 2) + ',' + std::to_string(team.low_points)
             + ',' + std::to_string(team.high_points);
      for (auto what : prizes)
        out += ',' + league::fixed(team.prizes[static_cast<size_t>(what)].probability, digits);
      for (auto& x : team.places)
        out += ',' + league::fixed(x.probability, digits);
    }
    out += '\n';
  }
  return out;
}

// -- matches --------------------------------------------------------------------------------------

std::string date_text(const forecast::match_forecast& match) {
  return match.day == forecast::unknown_day ? "date TBC  " : forecast::day_text(match.day);
}

/// "Arsenal: champion 29 % after a win, 9 % after a defeat"; empty when hardly anything hangs on
/// it.
std::string stake_text(const std::string& team, const forecast::stake& x) {
  constexpr auto hardly = 0.01;
  if (std::abs(x.after_win - x.after_defeat) < hardly)
    return "";
  return "    " + team + ": " + std::string{forecast::name_of(x.what)} + ' ' + percent(x.after_win)
         + " after a win, " + percent(x.after_defeat) + " after a defeat\n";
}

std::string matches_text(const forecast_heading& about, const forecast::season_forecast& found) {
  auto out = title_of(about, found);
  if (!found.has_enough_results)
    return out + too_few_text(found);
  if (found.upcoming.empty())
    return out + "\nThere are no upcoming matches.\n";
  const auto& teams = about.season.teams;
  const auto name_of = [&](const forecast::match_forecast& match) {
    return teams[match.home].name + " v " + teams[match.away].name;
  };
  size_t width = 0;
  for (auto& match : found.upcoming)
    width = std::max(width, league::width_of(name_of(match)));
  out += "\n            " + aligned_left("", width)
         + "     Home     Draw     Away      Goals  Likeliest\n";
  for (auto& match : found.upcoming) {
    out += date_text(match) + "  " + aligned_left(name_of(match), width);
    for (auto chance : {match.odds.home, match.odds.draw, match.odds.away})
      out += aligned_right(percent(chance), 9);
    out += aligned_right(
             league::fixed(match.goals.home, 1) + '-' + league::fixed(match.goals.away, 1), 11)
           + ' ';
    for (auto& likely : match.likeliest)
      out += ' ' + score_text(likely.goals);
    out += '\n' + stake_text(teams[match.home].name, match.stakes[0])
           + stake_text(teams[match.away].name, match.stakes[1]);
  }
  return out;
}

std::string matches_csv(const forecast_heading& about, const forecast::season_forecast& found) {
  std::string out = "date,home,away,home_win,draw,away_win,home_goals,away_goals,likeliest\n";
  constexpr auto digits = 4;
  for (auto& match : found.upcoming) {
    out += (match.day == forecast::unknown_day ? "" : forecast::day_text(match.day)) + ','
           + csv_field(about.season.teams[match.home].name) + ','
           + csv_field(about.season.teams[match.away].name);
    for (auto x :
         {match.odds.home, match.odds.draw, match.odds.away, match.goals.home, match.goals.away})
      out += ',' + league::fixed(x, digits);
    out += ',' + score_text(match.likeliest.front().goals) + '\n';
  }
  return out;
}

// -- cups -----------------------------------------------------------------------------------------

/// The chance of the round `stage`, from 1. The cup's winner is in the round after the final.
std::string cup_chance_text(const CupForecast::Team& team, int stage, bool is_won) {
  const auto chance = stage > team.reaches_size() ? team.wins() : team.reaches(stage - 1);
  if (std::cmp_less_equal(stage, team.reached()) || is_won)
    return chance == 0 ? "-" : "yes";
  return team.eliminated() && chance == 0 ? "-" : percent(chance);
}

std::string cup_forecast_text(const CupForecast& found) {
  constexpr size_t shortest_column = 7;
  std::vector<std::string> headings{found.rounds().begin(), found.rounds().end()};
  headings.emplace_back("Winner");
  const auto width_of = [&](const std::string& heading) {
    return std::max(league::width_of(heading), shortest_column) + 2;
  };
  auto name_width = std::string_view{"Team"}.size();
  for (const auto& team : found.teams())
    name_width = std::max(name_width, league::width_of(team.name()));
  auto out = found.league_name() + ' ' + found.season() + ", chance of reaching each round\n\n"
             + aligned_left("Team", name_width);
  for (const auto& heading : headings)
    out += aligned_right(heading, width_of(heading));
  out += '\n';
  const auto is_won = std::ranges::count(found.teams(), false, &CupForecast::Team::eliminated) <= 1;
  for (const auto& team : found.teams()) {
    out += aligned_left(team.name(), name_width);
    int stage = 0;
    for (const auto& heading : headings)
      out += aligned_right(cup_chance_text(team, ++stage, is_won), width_of(heading));
    out += '\n';
  }
  if (is_won)
    return out;
  return out + "\nBased on " + count_text(found.runs())
         + (found.runs() == 1 ? " simulation" : " simulations") + " of the rest of the cup.\n";
}

std::string cup_forecast_csv(const CupForecast& found) {
  constexpr auto digits = 4;
  std::string out = "team";
  for (const auto& round : found.rounds())
    out += ',' + csv_field(round);
  out += ",wins\n";
  for (const auto& team : found.teams()) {
    out += csv_field(team.name());
    for (const auto chance : team.reaches())
      out += ',' + league::fixed(chance, digits);
    out.append(",").append(league::fixed(team.wins(), digits)).append("\n");
  }
  return out;
}

} // namespace

std::string format_cup_forecast(const CupForecast& found, output_format format) {
  if (format != output_format::json)
    return format == output_format::csv ? cup_forecast_csv(found) : cup_forecast_text(found);
  auto out = json::parse(message_json(found));
  out["seed"] = found.seed();
  return out.dump(json_indent) + '\n';
}

std::string chance_text(const forecast::chance& x) {
  return x.proved == certainty::certain      ? "certain"
         : x.proved == certainty::impossible ? "impossible"
                                             : percent(x.probability);
}

std::string format_forecast(const forecast_heading& about, const forecast::season_forecast& found,
                            output_format format) {
  return format == output_format::json  ? forecast_json(about, found, "upcoming")
         : format == output_format::csv ? forecast_csv(about, found)
                                        : forecast_text(about, found);
}

std::string format_matches(const forecast_heading& about, const forecast::season_forecast& found,
                           output_format format) {
  return format == output_format::json  ? forecast_json(about, found, "teams")
         : format == output_format::csv ? matches_csv(about, found)
                                        : matches_text(about, found);
}

std::string format_evaluation(const forecast::evaluation& found, output_format format) {
  return format == output_format::json
           ? json::parse(message_json(to_message(found))).dump(json_indent) + '\n'
           : evaluation_text(found);
}

} // namespace touchline::server
