#include "server/forecasts/forecast_material.hpp"

#include "actors/league/cups/cup_model.hpp"
#include "actors/league/season_rules.hpp"
#include "league/files/dates/written_day.hpp"
#include "league/files/tables/written_score.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>

namespace touchline::server {

namespace {

/// The number that a text ends with, as in "Matchday 12" or "en.1"; nothing without one.
std::optional<int> last_number_of(const std::string& text) {
  auto begin = text.size();
  while (begin > 0 && text[begin - 1] >= '0' && text[begin - 1] <= '9')
    --begin;
  int number = 0;
  auto [stop, error] = std::from_chars(text.data() + begin, text.data() + text.size(), number);
  return error == std::errc{} ? std::optional{number} : std::nullopt;
}

std::optional<forecast::day_number> day_of(const std::string& date) {
  auto written = league::read_written_day(date, 0);
  auto day = written ? written->certain() : std::nullopt;
  if (!day)
    return std::nullopt;
  return forecast::number_of(std::chrono::year{day->year} / day->month / day->day);
}

/// The places of both teams; nothing when one of them is out, or another's duplicate that met it.
std::optional<std::pair<league::team_index, league::team_index>> teams_of(const FixtureList& list,
                                                                          const Fixture& match) {
  auto home = actors::index_of_team(list.teams(), actors::merged_key(list.rules(), match.home()));
  auto away = actors::index_of_team(list.teams(), actors::merged_key(list.rules(), match.away()));
  if (!home || !away || *home == *away)
    return std::nullopt;
  return std::pair{*home, *away};
}

} // namespace

tl::expected<forecast_material, phrase> to_forecast_material(const league::season_file& file,
                                                             const league::rule_choice& choice) {
  auto by = league::rules_for(file, choice);
  if (!by)
    return tl::unexpected{by.error().message};
  forecast_material made{{forecast::to_dated_season(file)}, 0, std::move(*by), {}};
  for (auto& match : file.play_offs) {
    auto& goals = match.extra_time ? match.extra_time : match.full_time;
    if (!match.counts() || !goals || match.home >= file.teams.size()
        || match.away >= file.teams.size())
      continue;
    auto& known = made.play_offs.emplace_back(
      forecast::known_play_off{match.home, match.away, {goals->home, goals->away}});
    if (match.shoot_out)
      known.result.shoot_out = match.shoot_out->home > match.shoot_out->away
                                 ? league::shoot_out_winner::home
                                 : league::shoot_out_winner::away;
  }
  return made;
}

forecast::dated_season to_dated_season(const FixtureList& list) {
  const auto& league = list.league();
  const std::string pyramid{pyramid_of(league)};
  const auto tier = pyramid == league ? std::nullopt : last_number_of(league);
  forecast::dated_season season{list.league_name().empty() ? league : list.league_name(),
                                list.season(),
                                pyramid,
                                std::max(tier.value_or(1), 1),
                                list.rules().start_year(),
                                {},
                                {}};
  for (auto& team : list.teams())
    season.teams.push_back({team.name(), team.team(), {}});
  std::vector<int> met(season.teams.size());
  for (auto& match : list.fixtures()) {
    auto teams = teams_of(list, match);
    if (!is_league_match(match) || !teams || is_void(match))
      continue;
    auto [home, away] = *teams;
    const auto round = std::max(++met[home], ++met[away]);
    auto& made = season.matches.emplace_back();
    made.day = day_of(match.date()).value_or(forecast::unknown_day);
    made.round = last_number_of(match.round()).value_or(round);
    made.home = home;
    made.away = away;
    if (match.has_score()) {
      made.result = actors::to_league_result(home, away, match.score());
      made.was_played = match.state() != AWARDED && match.score().award() == BY_GOALS;
    }
  }
  std::ranges::stable_sort(season.matches, {}, &forecast::dated_match::day);
  if (season.start_year == 0 && !season.matches.empty())
    season.start_year = last_number_of(list.season().substr(0, 4)).value_or(0);
  return season;
}

tl::expected<forecast_material, phrase> to_forecast_material(const FixtureList& list) {
  auto by = actors::to_league_rules(list.rules(), list.teams(), list.fixtures());
  if (!by)
    return tl::unexpected{by.error()};
  const auto& rules = list.rules();
  by->outcome.relegated = static_cast<int>(rules.relegated());
  // A pyramid says itself who changes places; else the country's rules do.
  if (!rules.pyramid().empty() || rules.promoted() + rules.play_offs() > 0)
    by->outcome = {static_cast<int>(rules.promoted()), static_cast<int>(rules.play_offs()),
                   static_cast<int>(rules.relegated()), 0};
  forecast_material made{{to_dated_season(list)}, 0, std::move(*by), {}};
  for (auto& match : list.fixtures())
    if (auto teams = teams_of(list, match); teams && match.play_off() && match.has_score())
      made.play_offs.push_back(
        {teams->first, teams->second, actors::to_match_result(match.score())});
  const auto has_play_offs = std::ranges::any_of(list.fixtures(), &Fixture::play_off);
  for (const auto& key : has_play_offs ? list.promotion().skipped() : list.promotion().barred())
    if (const auto team = actors::index_of_team(list.teams(), key))
      made.passed_over.push_back(*team);
  return made;
}

tl::expected<forecast::assumed_result, phrase> read_assumed_result(
  const std::string& field, std::string_view text, const forecast::dated_season& season) {
  const auto wrong = [&](const phrase& why) {
    return tl::unexpected{phrase("forecast.bad-assumption",
                                 "\"{text}\" is not a valid value for {field}. {problem} Give an "
                                 "unplayed match and its score, such as \"{home}-{away}=2-1\".",
                                 {{"text", excerpt(text)},
                                  {"field", field},
                                  {"problem", why},
                                  {"home", season.teams.front().name},
                                  {"away", season.teams.back().name}})};
  };
  constexpr size_t longest_bytes = 500;
  if (text.size() > longest_bytes)
    return wrong(phrase("forecast.assumption-too-long", "It is too long."));
  const auto equals = text.rfind('=');
  if (equals == std::string_view::npos)
    return wrong(phrase("forecast.assumption-without-equals", "It has no equals sign."));
  const auto score = league::read_written_score(text.substr(equals + 1));
  if (!score || !score->full_time)
    return wrong(
      phrase("forecast.assumption-without-score", "It has no score after the equals sign."));
  league::season_file names;
  names.teams = season.teams;
  // Names have hyphens too, so that every one of them may be the one between the teams.
  const auto teams = text.substr(0, equals);
  for (auto at = teams.find('-'); at != std::string_view::npos; at = teams.find('-', at + 1)) {
    const auto home = names.find_team(teams.substr(0, at));
    const auto away = names.find_team(teams.substr(at + 1));
    if (home && away && *home != *away)
      return forecast::assumed_result{*home, *away, static_cast<uint8_t>(score->full_time->home),
                                      static_cast<uint8_t>(score->full_time->away)};
  }
  return wrong(phrase("forecast.assumption-unknown-teams",
                      "It does not name two teams in {division} {season}.",
                      {{"division", season.league}, {"season", season.season}}));
}

tl::expected<forecast::day_number, phrase> read_known_until(const std::string& field,
                                                            const std::string& text,
                                                            const forecast::dated_season& season) {
  int round = 0;
  const auto* end = text.data() + text.size();
  if (auto [stop, error] = std::from_chars(text.data(), end, round);
      error == std::errc{} && stop == end && round < 1000) {
    if (round == 0 && !season.matches.empty())
      return season.matches.front().day - 1;
    if (auto day = forecast::end_of_round(season, round))
      return *day;
    int last = 0;
    for (auto& match : season.matches)
      last = std::max(last, match.round);
    return tl::unexpected{phrase(
      "forecast.no-such-round",
      "{division} {season} has no scheduled round {round}. Choose a round from 1 to {last}.",
      {{"division", season.league}, {"season", season.season}, {"round", text}, {"last", last}})};
  }
  auto written = league::read_written_day(text, season.start_year);
  if (auto day = written ? written->certain() : std::nullopt)
    return forecast::number_of(std::chrono::year{day->year} / day->month / day->day);
  return tl::unexpected{phrase("forecast.bad-cut-off",
                               "\"{text}\" is not a valid value for {field}. Give a round, such as "
                               "20, or a date, such as 2026-03-01.",
                               {{"text", excerpt(text)}, {"field", field}})};
}

} // namespace touchline::server
