#include "league/scheduling/round_dates.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "league/rules/fixture_list.hpp"

namespace touchline::scheduling {

namespace {

using slot_numbers = std::vector<index>;

/// The Friday that starts the date's weekend, or else the Tuesday of its week.
date start_of_slot(date day) {
  const auto since_friday = std::chrono::weekday{day} - std::chrono::Friday;
  const auto weekend = std::chrono::Tuesday - std::chrono::Friday;
  return day - (since_friday < weekend ? since_friday : since_friday - weekend);
}

std::vector<round_slot> slots_of(const league_plan& plan, const division& playing, bool single) {
  std::map<std::pair<date, bool>, round_slot> found;
  for (const auto midweek : {false, true})
    for (const auto& x : midweek ? plan.midweek : playing.days)
      for (auto day = plan.start + (x.weekday - std::chrono::weekday{plan.start}); day <= plan.end;
           day += std::chrono::weeks{1}) {
        const auto* usual = find_match_day(playing.days, day);
        if (!plan.is_open(day) || (usual ? usual : find_match_day(plan.midweek, day)) != &x)
          continue;
        auto& slot = found[{single ? day : start_of_slot(day), midweek}];
        slot.dates.push_back(day);
        slot.midweek = midweek;
      }
  std::vector<round_slot> slots;
  for (auto& entry : found)
    slots.push_back(std::move(entry.second));
  std::ranges::sort(slots, {}, [](auto& x) { return x.dates.front(); });
  return slots;
}

/// `count` of the slots, evenly spread. Those left out come in runs of `stride`.
slot_numbers spread(const slot_numbers& from, std::size_t count, std::size_t stride = 1) {
  const auto gaps = (from.size() - count) / stride;
  slot_numbers chosen;
  for (std::size_t at = 0; at < count; ++at)
    chosen.push_back(from[at + stride * ((at * gaps + count / 2) / count)]);
  return chosen;
}

slot_numbers slots_where(const std::vector<round_slot>& slots, const auto& fits) {
  slot_numbers found;
  for (index at = 0; at < slots.size(); ++at)
    if (fits(slots[at]))
      found.push_back(at);
  return found;
}

/// Whether a team of the division takes turns at home with a team of another one.
bool is_linked_to_others(const league_plan& plan, index number) {
  std::set<index> grounds;
  const auto is_member = [&](index member) { return plan.teams[member].division == number; };
  for (const auto member : plan.divisions[number].teams)
    grounds.insert(plan.teams[member].ground);
  grounds.erase(none);
  const auto shares
    = [&](const team& x) { return x.division != number && grounds.contains(x.ground); };
  const auto links = [&](const constraint& x) {
    return x.kind == constraint_kind::alternate_at_home && std::ranges::any_of(x.teams, is_member)
           && !std::ranges::all_of(x.teams, is_member);
  };
  return std::ranges::any_of(plan.teams, shares) || std::ranges::any_of(plan.constraints, links);
}

/// Puts a round on a date of each match that a constraint fixes.
void cover_fixed_matches(const league_plan& plan, index number, division_dates& dates) {
  std::set<index> pinned;
  for (const auto& rule : plan.constraints) {
    if (rule.kind != constraint_kind::match_on || rule.dates.empty()
        || plan.teams[rule.teams[0]].division != number)
      continue;
    auto wanted = slots_where(dates.slots, [&](const round_slot& slot) {
      return !slot.midweek
             && std::ranges::any_of(slot.dates, [&](date x) { return includes(rule.dates, x); });
    });
    if (wanted.empty())
      wanted = {nearest_slot(dates.slots, rule.dates.front().first)};
    if (const auto covered = std::ranges::find_first_of(wanted, dates.rounds);
        covered != wanted.end()) {
      pinned.insert(*covered);
      continue;
    }
    const auto slot = wanted.front();
    const auto moved = std::ranges::min_element(dates.rounds, {}, [&](index x) {
      return std::pair{pinned.contains(x), std::max(x, slot) - std::min(x, slot)};
    });
    *moved = slot;
    pinned.insert(slot);
    std::ranges::sort(dates.rounds);
  }
}

/// `taken` has the dates on which other divisions play.
slot_numbers first_rounds(const league_plan& plan, index number,
                          const std::vector<round_slot>& slots, std::size_t rounds,
                          const std::set<date>& taken) {
  const auto usual = slots_where(slots, [](auto& x) { return !x.midweek; });
  if (usual.size() < rounds) {
    auto chosen
      = spread(slots_where(slots, [](auto& x) { return x.midweek; }), rounds - usual.size());
    chosen.insert(chosen.end(), usual.begin(), usual.end());
    std::ranges::sort(chosen);
    return chosen;
  }
  const auto shared
    = slots_where(slots, [&](auto& x) { return !x.midweek && taken.contains(x.dates.front()); });
  if (shared.size() < rounds)
    return spread(usual, rounds);
  // After sitting out two dates, teams still alternate in step with those of the other divisions.
  return spread(shared, rounds, is_linked_to_others(plan, number) ? 2 : 1);
}

} // namespace

index nearest_slot(const std::vector<round_slot>& slots, date day) {
  const auto found = std::ranges::min_element(slots, {}, [day](const round_slot& x) {
    return std::pair{x.midweek, std::chrono::abs(x.dates.front() - day)};
  });
  return static_cast<index>(found - slots.begin());
}

tl::expected<std::vector<division_dates>, date_shortage> plan_round_dates(const league_plan& plan) {
  const auto rounds_of = [&](index number) {
    const auto& x = plan.divisions[number];
    return league::round_count(static_cast<std::uint32_t>(x.teams.size()), x.meetings);
  };
  std::vector<index> drafted;
  for (index number = 0; number < plan.divisions.size(); ++number)
    if (plan.divisions[number].meetings > 0)
      drafted.push_back(number);
  std::ranges::stable_sort(drafted, std::greater{}, rounds_of);
  std::set<date> taken;
  for (const auto& x : plan.matches)
    if (x.day)
      taken.insert(*x.day);
  std::vector<division_dates> found(plan.divisions.size());
  for (const auto number : drafted) {
    auto& dates = found[number];
    const auto rounds = rounds_of(number);
    dates.slots = slots_of(plan, plan.divisions[number], false);
    if (dates.slots.size() < rounds)
      dates.slots = slots_of(plan, plan.divisions[number], true);
    if (dates.slots.size() < rounds)
      return tl::unexpected{
        date_shortage{number, rounds, static_cast<std::uint32_t>(dates.slots.size())}};
    dates.rounds = first_rounds(plan, number, dates.slots, rounds, taken);
    cover_fixed_matches(plan, number, dates);
    for (const auto slot : dates.rounds)
      taken.insert(dates.slots[slot].dates.front());
  }
  return found;
}

} // namespace touchline::scheduling
