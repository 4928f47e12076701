#include "league/forecast/cup_outlook.hpp"

#include "league/cups/extra_time.hpp"
#include "league/cups/playing.hpp"
#include "league/forecast/goal_draws.hpp"
#include "league/forecast/match_odds.hpp"
#include "league/simulation/counter_draw.hpp"
#include "league/simulation/exact_functions.hpp"

#include <algorithm>
#include <cmath>

namespace touchline::forecast {

namespace {

/// The other sections do not affect the chances.
cups::cup_state main_draw_of(cups::cup_state cup) {
  auto& format = cup.format;
  format.rounds.resize(cups::main_rounds(format));
  format.has_third_place = format.has_plate = format.has_every_place = false;
  format.final_places.clear();
  return cup;
}

/// Plays the rest of a cup once for each run.
class cup_runner {
public:
  explicit cup_runner(const cup_question& question)
    : question_{question},
      start_{main_draw_of(question.cup)},
      draws_{league::counter_draw{question.seed}.stream("cup outlook")},
      strengths_(question.strengths.teams.size()) {}

  cups::bracket play(std::uint32_t run) {
    draw_strengths(run);
    match_draws_ = draws_.stream("matches").stream(run);
    counter_ = 0;
    cup_ = start_;
    const cups::match_maker maker{[this](const auto& match) { return play_match(match); },
                                  [this](const auto&) { return next_bits() % 2 == 0; }};
    return cups::play_to_the_end(cup_, maker, draws_.stream("draws").bits(run));
  }

private:
  /// Two runs that follow each other are on opposite sides of the likeliest strengths.
  void draw_strengths(std::uint32_t run) {
    const auto draws = draws_.stream("strengths").stream(run / 2);
    const auto side = run % 2 == 0 ? 1.0 : -1.0;
    for (std::size_t team = 0; team < strengths_.size(); ++team) {
      const auto& known = question_.strengths.teams[team];
      strengths_[team] = known.strength + (side * std::sqrt(known.variance) * draws.normal(team));
    }
  }

  cups::match_result play_match(const cups::cup_match& match) {
    const auto& known = question_.strengths;
    const auto& round = question_.rounds[match.round];
    const auto home = static_cast<std::size_t>(match.home);
    const auto away = static_cast<std::size_t>(match.away);
    const auto both = known.goals_level + known.teams[home].openness + known.teams[away].openness;
    const auto lead
      = strengths_[home] - strengths_[away] + (round.is_neutral ? 0 : known.home_advantage / 2);
    cups::match_result result;
    const auto add_goals = [&](double level) {
      const auto goals = goals_.pick(log_rate{level + lead}, log_rate{level - lead}, next_bits());
      result.home_goals += goals.home_goals;
      result.away_goals += goals.away_goals;
    };
    add_goals(both);
    if (round.has_extra_time && cups::ends_level(cup_, match, result))
      add_goals(both + extra_time_level_);
    return result;
  }

  std::uint64_t next_bits() { return match_draws_.bits(counter_++); }

  const cup_question& question_;
  cups::cup_state start_;
  goal_draws goals_{low_score_correction};
  double extra_time_level_ = league::logarithm(cups::extra_time_share);
  league::counter_draw draws_;
  league::counter_draw match_draws_{0};
  std::uint64_t counter_ = 0;
  std::vector<double> strengths_;
  cups::cup_state cup_;
};

bool may_take_a_place(const std::vector<cups::slot>& slots, cups::team who) {
  return std::ranges::any_of(slots, [who](const cups::slot& place) {
    return place.who == who || std::ranges::find(place.candidates, who) != place.candidates.end();
  });
}

/// Marks how far each team has come and which teams are out, and drops those that have not entered.
void add_progress(const cups::cup_state& cup, const cups::bracket& now,
                  std::vector<cup_chances>& teams) {
  for (std::size_t round = 0; round < cups::main_rounds(cup.format); ++round)
    for (const auto& place : now.rounds[round].slots)
      if (place.who != cups::no_team) {
        auto& team = teams[static_cast<std::size_t>(place.who)];
        team.who = place.who;
        team.reached = round;
      }
  std::erase_if(teams, [](const cup_chances& x) { return x.who == cups::no_team; });
  for (auto& team : teams) {
    const auto& round = now.rounds[team.reached];
    team.is_eliminated = team.who != now.winner
                         && (cups::has_withdrawn(cup, team.who)
                             || (round.is_drawn && !may_take_a_place(round.survivors, team.who)));
  }
}

bool has_better_chances(const cup_chances& a, const cup_chances& b) {
  if (a.wins != b.wins)
    return a.wins > b.wins;
  if (a.is_eliminated != b.is_eliminated)
    return b.is_eliminated;
  return std::lexicographical_compare(b.reaches.rbegin(), b.reaches.rend(), a.reaches.rbegin(),
                                      a.reaches.rend());
}

std::size_t matches_in(const cups::round_plan& round) {
  // Four byes take about as long as a match.
  if (!round.has_groups())
    return std::max(round.ties * round.rules.most_matches(), round.teams / 4);
  return round.groups.meetings * round.teams * (round.largest_group() - 1) / 2;
}

} // namespace

std::uint32_t most_runs_for(const cups::cup_format& format) {
  std::size_t matches = 0;
  for (const auto& round : format.rounds)
    matches += matches_in(round);
  const auto runs
    = max_cup_forecast_work / std::max<std::size_t>(matches * format.rounds.size(), 1);
  return std::max(static_cast<std::uint32_t>(runs) / min_cup_forecast_runs, 1U)
         * min_cup_forecast_runs;
}

std::vector<cup_chances> forecast_cup(const cup_question& question) {
  const auto rounds = cups::main_rounds(question.cup.format);
  std::vector<cup_chances> teams(question.strengths.teams.size(),
                                 {.reaches = std::vector<double>(rounds)});
  const auto now = cups::resolve_bracket(question.cup);
  const auto runs = now.is_complete ? 1 : question.runs;
  cup_runner runner{question};
  for (std::uint32_t run = 0; run < runs; ++run) {
    const auto ended = runner.play(run);
    for (std::size_t round = 0; round < rounds; ++round)
      for (const auto& place : ended.rounds[round].slots)
        if (place.who != cups::no_team)
          ++teams[static_cast<std::size_t>(place.who)].reaches[round];
    if (ended.winner != cups::no_team)
      ++teams[static_cast<std::size_t>(ended.winner)].wins;
  }
  for (auto& team : teams) {
    for (auto& chance : team.reaches)
      chance /= runs;
    team.wins /= runs;
  }
  add_progress(question.cup, now, teams);
  std::ranges::stable_sort(teams, has_better_chances);
  return teams;
}

} // namespace touchline::forecast
