#include "league/scheduling/league_draft.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <tuple>

#include "league/rules/fixture_list.hpp"
#include "league/scheduling/draft_search.hpp"

namespace touchline::scheduling {

namespace {

/// Taken from the one that ends last, and so has the fewest open pitches, every match that the
/// ground has room for finds a free pitch.
/// Teams of a ground ask for different pitches, so that each mostly keeps its own.
void assign_pitches(const league_plan& plan, std::vector<match>& matches) {
  std::vector<index> usual_pitch;
  std::vector<index> teams_at(plan.grounds.size());
  for (const auto& x : plan.teams)
    usual_pitch.push_back(x.ground == none ? none
                                           : teams_at[x.ground]++ % plan.grounds[x.ground].pitches);
  std::ranges::stable_sort(matches, std::greater{},
                           [](const match& x) { return x.time.value_or(none); });
  match_diary diary{plan};
  for (auto& x : matches) {
    x.pitch = usual_pitch[x.home];
    x.pitch = diary.free_pitch(none, x);
    diary.add(x);
  }
}

/// The matches that are played after one of their teams has started a later phase. With a
/// `direction` of -1, those that are played before it has finished an earlier one.
std::vector<index> out_of_phase(const league_plan& plan, const std::vector<match>& matches,
                                int direction) {
  const auto phase_of = [&](const match& x) {
    const auto size = plan.divisions[plan.teams[x.home].division].teams.size();
    const auto phase = (x.round - 1) / league::round_count(static_cast<std::uint32_t>(size), 1);
    return direction > 0 ? phase : league::max_meetings - phase;
  };
  const auto time_of = [&](const match& x) { return direction * (*x.day - plan.start); };
  // By team and phase: its first match in any later phase.
  std::map<std::pair<index, index>, std::chrono::days> moved_on;
  for (const auto& x : matches)
    for (const auto member : {x.home, x.away})
      for (index phase = 0; phase < phase_of(x); ++phase) {
        auto& first = moved_on.try_emplace({member, phase}, time_of(x)).first->second;
        first = std::min(first, time_of(x));
      }
  std::vector<index> found;
  for (index number = 0; number < matches.size(); ++number) {
    const auto& x = matches[number];
    const auto has_moved_on = [&](index member) {
      const auto first = moved_on.find({member, phase_of(x)});
      return first != moved_on.end() && first->second < time_of(x);
    };
    if (has_moved_on(x.home) || has_moved_on(x.away))
      found.push_back(number);
  }
  return found;
}

std::vector<draft_problem> problems_of(const league_plan& plan, const std::vector<match>& matches) {
  match_diary diary{plan};
  for (const auto& x : matches)
    diary.add(x);
  std::map<obstacle, std::vector<index>> found;
  const auto first = static_cast<index>(plan.matches.size());
  for (index number = 0; number < matches.size(); ++number)
    for (const auto cause : diary.obstacles(first + number, matches[number]))
      if (auto& listed = found[cause]; listed.empty() || listed.back() != number)
        listed.push_back(number);
  for (index rule = 0; rule < plan.constraints.size(); ++rule)
    if (const auto& x = plan.constraints[rule];
        x.kind == constraint_kind::match_on
        && plan.divisions[plan.teams[x.teams[0]].division].meetings > 0 && !diary.has_match_for(x))
      found[{obstacle_kind::constraint, rule}];
  // One early match makes many others late, and the other way round.
  const auto late = out_of_phase(plan, matches, 1);
  const auto early = out_of_phase(plan, matches, -1);
  for (const auto number : late.size() <= early.size() ? late : early)
    found[{obstacle_kind::out_of_order, plan.teams[matches[number].home].division}].push_back(
      number);
  std::vector<draft_problem> problems;
  for (auto& [cause, concerned] : found)
    problems.push_back({cause, std::move(concerned)});
  return problems;
}

std::vector<date> spare_dates_of(const league_plan& plan, const std::vector<division_dates>& dates,
                                 const std::vector<match>& matches) {
  std::set<date> spare;
  for (const auto& own : dates)
    for (const auto& slot : own.slots)
      if (!slot.midweek)
        spare.insert(slot.dates.begin(), slot.dates.end());
  for (const auto* list : {&plan.matches, &matches})
    for (const auto& x : *list)
      if (x.day)
        spare.erase(*x.day);
  return {spare.begin(), spare.end()};
}

} // namespace

std::size_t count_home_times(const league_plan& plan) {
  const auto times_of
    = [](const match_day& x) { return std::max<std::size_t>(x.kick_offs.size(), 1); };
  std::size_t weekly = 0;
  for (const auto& x : plan.divisions)
    for (const auto* days : {&x.days, &plan.midweek})
      for (const auto& day : *days)
        weekly += x.meetings > 0 ? x.teams.size() * times_of(day) : 0;
  for (const auto& x : plan.constraints)
    if (x.kind == constraint_kind::home_day)
      weekly += x.teams.size() * times_of(x.home_day);
  return weekly * static_cast<std::size_t>((plan.end - plan.start) / std::chrono::weeks{1} + 1);
}

std::uint64_t usual_draft_steps(const league_plan& plan) {
  constexpr std::uint64_t steps_for_a_match = 30'000;
  constexpr std::uint64_t most_steps = 10'000'000;
  std::uint64_t matches = 0;
  for (const auto& x : plan.divisions)
    matches += x.teams.size() * (x.teams.size() - 1) / 2 * x.meetings;
  return std::min(matches * steps_for_a_match, most_steps);
}

tl::expected<league_draft, date_shortage> draft_league(const league_plan& plan, std::uint64_t seed,
                                                       std::uint64_t steps) {
  const auto dates = plan_round_dates(plan);
  if (!dates)
    return tl::unexpected{dates.error()};
  league_draft draft;
  draft.matches = search_draft(plan, *dates, seed, steps);
  assign_pitches(plan, draft.matches);
  std::ranges::sort(draft.matches, {}, [&](const match& x) {
    return std::tuple{plan.teams[x.home].division, x.round, x.day, x.time, x.home};
  });
  draft.spare_dates = spare_dates_of(plan, *dates, draft.matches);
  draft.problems = problems_of(plan, draft.matches);
  return draft;
}

} // namespace touchline::scheduling
