// How long it takes to schedule five divisions of twelve teams together, and how good the result
// is. Usage: bench_league_schedule [SEEDS]
#include "league/scheduling/league_draft.hpp"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <map>

#include "league/simulation/counter_draw.hpp"

namespace {

using namespace std::chrono;
using namespace touchline;
namespace plans = touchline::scheduling;

constexpr plans::index divisions = 5;
constexpr plans::index teams_of_division = 12;
constexpr plans::index teams = divisions * teams_of_division;

struct scenario {
  const char* name;
  /// Grounds: how many, with how many teams and pitches each.
  struct grounds {
    plans::index count;
    plans::index teams;
    plans::index pitches;
  };
  std::vector<grounds> shared;
  std::vector<std::uint32_t> kick_offs;
  /// Each team's ground is closed on so many Sundays.
  plans::index closed_dates;
};

/// Sundays from September to April with a winter break: 30 dates for 22 rounds. The seed decides
/// which teams share a ground, whatever their divisions.
plans::league_plan plan_of(const scenario& wanted, std::uint64_t seed) {
  constexpr std::uint32_t sundays = 34;
  plans::league_plan plan;
  plan.start = sys_days{2026y / 9 / 6};
  plan.end = sys_days{2027y / 4 / 25};
  plan.closed = {{sys_days{2026y / 12 / 20}, sys_days{2027y / 1 / 10}}};
  plan.divisions.assign(divisions, {{}, 2, {{Sunday, wanted.kick_offs}}});
  const league::counter_draw draws{seed};
  for (plans::index team = 0; team < teams; ++team) {
    auto& added = plan.teams.emplace_back();
    added.division = team / teams_of_division;
    plan.divisions[added.division].teams.push_back(team);
    for (plans::index count = 0; count < wanted.closed_dates; ++count) {
      const plans::date day = plan.start + weeks{draws.stream(team).below(sundays, count)};
      added.ground_closed.push_back({{day, day}});
    }
  }
  const auto order = draws.shuffled(teams);
  auto next = order.begin();
  for (const auto& kind : wanted.shared)
    for (plans::index count = 0; count < kind.count; ++count) {
      for (plans::index member = 0; member < kind.teams; ++member)
        plan.teams[*next++].ground = static_cast<plans::index>(plan.grounds.size());
      plan.grounds.push_back({kind.pitches, {}});
    }
  return plan;
}

struct quality {
  std::size_t outside_round = 0;
  std::size_t later_kick_offs = 0;
  /// Matches at the same kind of venue as the team's match before, and as the two before.
  std::size_t breaks = 0;
  std::size_t threes = 0;
};

quality quality_of(const plans::league_plan& plan, const plans::league_draft& draft) {
  quality found;
  std::map<std::pair<plans::index, std::uint32_t>, std::map<plans::date, std::size_t>> rounds;
  std::vector<std::map<plans::date, bool>> at_home(teams);
  for (const auto& x : draft.matches) {
    ++rounds[{plan.teams[x.home].division, x.round}][*x.day];
    found.later_kick_offs += x.time == plan.divisions[0].days[0].kick_offs[0] ? 0U : 1U;
    at_home[x.home][*x.day] = true;
    at_home[x.away][*x.day] = false;
  }
  for (const auto& [round, dates] : rounds)
    found.outside_round += teams_of_division / 2 - std::ranges::max_element(dates, {}, [](auto& x) {
                                                     return x.second;
                                                   })->second;
  for (const auto& own : at_home) {
    std::size_t run = 0;
    auto last = false;
    for (const auto& [day, is_home] : own) {
      run = is_home == last ? run + 1 : 1;
      last = is_home;
      found.breaks += run >= 2 ? 1U : 0U;
      found.threes += run >= 3 ? 1U : 0U;
    }
  }
  return found;
}

} // namespace

int main(int argc, char** argv) {
  constexpr std::uint32_t morning = 10 * 60 + 30;
  constexpr std::uint32_t afternoon = 14 * 60;
  const auto seeds = argc > 1 ? std::strtoull(argv[1], nullptr, 10) : 5;
  const std::vector<scenario> scenarios{
    {"10 shared pitches", {{10, 2, 1}}, {morning}, 0},
    {"30 shared pitches", {{30, 2, 1}}, {morning}, 0},
    {"parks and closures", {{2, 8, 2}, {4, 3, 1}, {10, 2, 1}}, {morning, afternoon}, 2}};
  std::printf("%-20s %4s %6s %8s %13s %11s %6s %6s %11s\n", "5 divisions of 12", "seed", "CPU s",
              "problems", "outside round", "later times", "breaks", "threes", "spare dates");
  for (const auto& wanted : scenarios)
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
      const auto plan = plan_of(wanted, seed);
      const auto start = std::clock();
      const auto draft = plans::draft_league(plan, seed, plans::usual_draft_steps(plan));
      const auto seconds = static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
      if (!draft)
        return EXIT_FAILURE;
      const auto found = quality_of(plan, *draft);
      std::printf("%-20s %4zu %6.2f %8zu %13zu %11zu %6zu %6zu %11zu\n", wanted.name,
                  static_cast<std::size_t>(seed), seconds, draft->problems.size(),
                  found.outside_round, found.later_kick_offs, found.breaks, found.threes,
                  draft->spare_dates.size());
    }
}
