#include "server/forecasts/cup_forecast.hpp"

#include "actors/league/cups/cup_model.hpp"
#include "actors/league/cups/cup_schedule.hpp"
#include "actors/league/season_rules.hpp"
#include "league/forecast/cup_outlook.hpp"
#include "league/simulation/exact_functions.hpp"

#include <algorithm>
#include <vector>

namespace touchline::server {

namespace {

/// Nobody is at home if all of a round's matches are played at one ground.
std::vector<forecast::round_conditions> conditions_of(const CupFormat& format) {
  std::vector<forecast::round_conditions> out;
  for (const auto& round : format.rounds()) {
    const auto& rules = round.rules();
    const auto has_ground = !round.ground().empty() || !round.ground_id().empty();
    out.push_back({rules.neutral() || has_ground || format.has_tournament(), rules.extra_time()});
  }
  return out;
}

std::vector<forecast::played_cup_match> played_in_cup(
  const FixtureList& list, const actors::cup_model& model,
  const std::vector<forecast::round_conditions>& rounds) {
  std::vector<forecast::played_cup_match> out;
  for (const auto& match : list.fixtures()) {
    const auto& score = match.score();
    if (!match.has_score() || is_void(match) || match.state() == AWARDED
        || score.award() != BY_GOALS)
      continue;
    const auto home = model.team_of(match.home());
    const auto away = model.team_of(match.away());
    if (home == cups::no_team || away == cups::no_team || match.stage() - 1 >= rounds.size())
      continue;
    out.push_back({static_cast<size_t>(home), static_cast<size_t>(away),
                   static_cast<int>(score.home()), static_cast<int>(score.away()),
                   rounds[match.stage() - 1].is_neutral, score.extra_time()});
  }
  return out;
}

forecast::cup_question question_about(const forecast_material& from,
                                      const actors::cup_model& model) {
  constexpr double full_match_minutes = 90;
  const auto& format = from.cup->cup().format();
  auto rounds = conditions_of(format);
  auto known = forecast::strengths_from_divisions(from.seasons, from.cup_divisions, model.keys);
  if (const auto minutes = format.tournament().match_minutes(); minutes > 0)
    known.goals_level += league::logarithm(minutes / full_match_minutes);
  known = forecast::with_cup_results(known, played_in_cup(*from.cup, model, rounds));
  return {model.state, std::move(rounds), std::move(known)};
}

} // namespace

CupForecast forecast_stored_cup(const CupForecastGet& asked, const forecast_material& from,
                                run_count count) {
  const auto& list = *from.cup;
  const auto parts = actors::parts_of_cup(list);
  const auto model = actors::model_of_cup(parts);
  auto question = question_about(from, model);
  const forecast::outlook_options usual;
  question.seed = asked.has_seed() ? asked.seed() : usual.seed;
  question.runs = asked.has_runs() ? asked.runs() : usual.runs;
  if (count == run_count::bounded_by_size)
    question.runs = std::min(question.runs, forecast::most_runs_for(model.state.format));

  CupForecast out;
  out.set_league_name(list.league_name());
  out.set_season(list.season());
  out.set_runs(question.runs);
  out.set_seed(question.seed);
  for (size_t round = 0; round < cups::main_rounds(model.state.format); ++round)
    out.add_rounds(actors::name_of_round(parts, model, round));
  // The other teams are not known yet.
  if (actors::free_places_of(list.cup().format()) > 0)
    return out;
  for (const auto& found : forecast::forecast_cup(question)) {
    auto& team = *out.add_teams();
    team.set_team(list.teams(found.who).team());
    team.set_name(list.teams(found.who).name());
    team.mutable_reaches()->Assign(found.reaches.begin(), found.reaches.end());
    team.set_wins(found.wins);
    team.set_reached(static_cast<uint32_t>(found.reached + 1));
    team.set_eliminated(found.is_eliminated);
  }
  return out;
}

phrase cup_has_no_table_forecast(const forecast_material& from) {
  return phrase("forecast.is-a-cup",
                "{cup} is a cup, so it has no table to forecast. Use the cup forecast "
                "(cup.forecast) instead.",
                {{"cup", from.cup->league_name()}});
}

phrase division_has_no_cup_forecast(const forecast_material& from) {
  return phrase("forecast.not-a-cup",
                "{division} is not a cup. Use the division's forecast (forecast.get) instead.",
                {{"division", from.seasons[from.season].league}});
}

} // namespace touchline::server
