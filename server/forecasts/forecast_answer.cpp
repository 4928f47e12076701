#include "server/forecasts/forecast_answer.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

Forecast::Chance& chance_of(Forecast::Chances& all, forecast::prize what) {
  switch (what) {
    case forecast::prize::champion:
      return *all.mutable_champion();
    case forecast::prize::promoted:
      return *all.mutable_promoted();
    case forecast::prize::promotion_play_off:
      return *all.mutable_promotion_play_off();
    case forecast::prize::relegation_play_off:
      return *all.mutable_relegation_play_off();
    default:
      return *all.mutable_relegated();
  }
}

void add_outlook(const forecast::team_outlook& team, const league::places& by,
                 Forecast::Team& out) {
  out.set_expected_points(team.expected_points);
  out.set_low_points(team.low_points);
  out.set_high_points(team.high_points);
  for (auto what : prizes_of(by)) {
    const auto& found = team.prizes[static_cast<size_t>(what)];
    auto& chance = chance_of(*out.mutable_chances(), what);
    chance.set_probability(found.probability);
    if (found.proved == forecast::certainty::certain)
      chance.set_proved("certain");
    else if (found.proved == forecast::certainty::impossible)
      chance.set_proved("impossible");
  }
  for (const auto& place : team.places)
    out.add_places(place.probability);
}

void set_stake(const forecast::stake& from, Forecast::Stake& out) {
  out.set_what(key_of(from.what));
  out.set_after_win(from.after_win);
  out.set_after_defeat(from.after_defeat);
}

void set_match(const forecast::match_forecast& match, const forecast::dated_season& season,
               Forecast::Match& out) {
  if (match.day != forecast::unknown_day)
    out.set_date(forecast::day_text(match.day));
  out.set_round(match.round);
  out.set_home(season.teams[match.home].name);
  out.set_away(season.teams[match.away].name);
  out.set_home_win(match.odds.home);
  out.set_draw(match.odds.draw);
  out.set_away_win(match.odds.away);
  out.set_home_goals(match.goals.home);
  out.set_away_goals(match.goals.away);
  for (const auto& likely : match.likeliest) {
    auto& score = *out.add_likeliest();
    score.set_score(score_text(likely.goals));
    score.set_probability(likely.probability);
  }
  set_stake(match.stakes[0], *out.mutable_home_stake());
  set_stake(match.stakes[1], *out.mutable_away_stake());
}

/// `Scored` has the fields rps and log_loss.
template <class Scored>
void set_score(const forecast::method_scores& scores, forecast::method who, Scored& out) {
  out.set_rps(scores[static_cast<size_t>(who)].rps);
  out.set_log_loss(scores[static_cast<size_t>(who)].log_loss);
}

template <class Baselines>
void set_baselines(const forecast::method_scores& scores, Baselines& out) {
  set_score(scores, forecast::method::plain_fit, *out.mutable_plain_fit());
  set_score(scores, forecast::method::table, *out.mutable_table());
  set_score(scores, forecast::method::same_odds, *out.mutable_same_odds());
}

} // namespace

tl::expected<forecast::forecast_question, phrase> read_question(const ForecastGet& asked,
                                                                const forecast_material& from,
                                                                std::string_view dashes) {
  const auto& season = from.seasons[from.season];
  forecast::forecast_question out{from.seasons, from.season, from.by, from.play_offs,
                                  {},           {},          {},      usual_forecast_days};
  out.passed_over = from.passed_over;
  if (asked.has_days())
    out.match_days = static_cast<int>(asked.days());
  if (asked.has_runs())
    out.options.runs = asked.runs();
  if (asked.has_seed())
    out.options.seed = asked.seed();
  if (!asked.after().empty()) {
    auto until = read_known_until(std::string{dashes} + "after", asked.after(), season);
    if (!until)
      return tl::unexpected{until.error()};
    out.until = *until;
  }
  for (const auto& text : asked.if_()) {
    auto assumed = read_assumed_result(std::string{dashes} + "if", text, season);
    if (!assumed)
      return tl::unexpected{assumed.error()};
    out.assumed.push_back(*assumed);
  }
  return out;
}

Forecast to_message(const forecast::forecast_question& question,
                    const forecast::season_forecast& found) {
  const auto& season = question.seasons[question.season];
  Forecast out;
  out.set_league(season.league);
  out.set_season(season.season);
  out.set_played(static_cast<uint32_t>(found.played));
  out.set_matches(static_cast<uint32_t>(found.matches));
  if (found.until != forecast::unknown_day)
    out.set_until(forecast::day_text(found.until));
  out.set_runs(question.options.runs);
  out.set_seed(question.options.seed);
  out.set_too_few_results(!found.has_enough_results);
  for (const auto& row : found.table) {
    auto& team = *out.add_teams();
    team.set_position(static_cast<uint32_t>(row.position));
    team.set_team(season.teams[row.team].name);
    team.set_played(static_cast<uint32_t>(row.played));
    team.set_points(static_cast<int32_t>(row.points));
    if (found.has_enough_results)
      add_outlook(found.outlook.teams[row.team], question.by.outcome, team);
  }
  for (const auto& match : found.upcoming)
    set_match(match, season, *out.add_upcoming());
  return out;
}

ForecastQuality to_message(const forecast::evaluation& found) {
  ForecastQuality out;
  out.set_matches(static_cast<uint32_t>(found.matches));
  set_score(found.scores, forecast::method::learned, out);
  set_baselines(found.scores, *out.mutable_baselines());
  for (const auto& from : found.calibration) {
    auto& row = *out.add_calibration();
    row.set_said(from.said);
    row.set_happened(from.happened);
    row.set_cases(static_cast<uint32_t>(from.cases));
  }
  for (const auto& from : found.seasons) {
    auto& season = *out.add_seasons();
    season.set_league(from.league);
    season.set_season(from.season);
    season.set_matches(static_cast<uint32_t>(from.matches));
    set_score(from.scores, forecast::method::learned, *season.mutable_forecast());
    set_baselines(from.scores, season);
  }
  return out;
}

std::vector<forecast::prize> prizes_of(const league::places& by) {
  using forecast::prize;
  std::vector<prize> out{prize::champion};
  if (by.promoted + by.promotion_play_off > 0)
    out.push_back(prize::promoted);
  if (by.promotion_play_off > 0)
    out.push_back(prize::promotion_play_off);
  if (by.relegation_play_off > 0)
    out.push_back(prize::relegation_play_off);
  if (by.relegated > 0)
    out.push_back(prize::relegated);
  return out;
}

std::string key_of(forecast::prize what) {
  std::string key{forecast::name_of(what)};
  std::ranges::replace(key, ' ', '_');
  std::ranges::replace(key, '-', '_');
  return key;
}

std::string score_text(const league::scoreline& x) {
  return std::to_string(x.home_goals) + '-' + std::to_string(x.away_goals);
}

} // namespace touchline::server
