#include "server/simulation/cup_plan.hpp"

#include "actors/league/calendar.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <set>

namespace touchline::server {

namespace {

using league_days = std::set<std::chrono::sys_days>;

league_days days_with_matches(const std::vector<FixtureList>& divisions) {
  league_days out;
  for (const auto& list : divisions)
    for (const auto& match : list.fixtures())
      if (const auto day = actors::parse_date(match.date()); day && !match.play_off())
        out.insert(*day);
  return out;
}

/// The days between a day of the season and the nearest league match, as far as more rest helps.
std::chrono::days rest_around(const league_days& taken, std::chrono::sys_days day) {
  constexpr std::chrono::days enough{3};
  const auto next = *taken.lower_bound(day);
  const auto previous = *std::prev(taken.upper_bound(day));
  return std::min({next - day, day - previous, enough});
}

/// Divides the season into `count` equal parts, and takes the last day with the most rest of each.
std::vector<std::string> choose_cup_dates(const league_days& taken, size_t count) {
  const auto first = *taken.begin();
  const auto length = *taken.rbegin() - first;
  const auto parts = static_cast<int>(count);
  std::vector<std::string> out;
  for (int part = 0; part < parts; ++part) {
    auto best = first + (length * (part + 1) / parts);
    for (auto day = best; day > first + (length * part / parts); --day)
      if (rest_around(taken, day) > rest_around(taken, best))
        best = day;
    out.push_back(actors::to_text(best));
  }
  return out;
}

} // namespace

std::string key_of_simulated_cup(const pyramid_configuration& config) {
  return config.pyramid.pyramid() + ".101";
}

CupCreate plan_simulated_cup(const pyramid_configuration& config,
                             const std::vector<FixtureList>& divisions) {
  const auto& cup = *config.cup;
  CupCreate out;
  out.set_league(key_of_simulated_cup(config));
  out.set_season(divisions.front().season());
  out.set_league_name(cup.name);
  auto& format = *out.mutable_format();
  format.set_draw(cup.draw);
  *format.mutable_rules() = cup.rules;
  format.mutable_final_rules()->set_extra_time(cup.rules.extra_time());
  format.mutable_final_rules()->set_neutral(true);

  const auto rounds = *count_cup_rounds(cup, config.pyramid);
  const size_t legs = cup.rules.format() == ONE_MATCH ? 1 : 2;
  const auto dates = choose_cup_dates(days_with_matches(divisions), ((rounds - 1) * legs) + 1);
  for (size_t i = 0; i < dates.size(); ++i) {
    if (i % legs == 0)
      format.add_rounds();
    format.mutable_rounds()->rbegin()->add_dates(dates[i]);
  }
  for (const auto& entry : cup.entries)
    for (const auto& team : divisions[entry.tier].teams()) {
      auto& entered = *out.add_teams();
      entered.set_team(team.team());
      entered.set_name(team.name());
      if (entry.round > 0)
        format.mutable_rounds(static_cast<int>(entry.round))->add_entrants(team.team());
    }
  return out;
}

} // namespace touchline::server
