#include "league/scheduling/draft_board.hpp"

#include <bit>
#include <cstdlib>
#include <limits>
#include <utility>

#include "league/rules/fixture_list.hpp"
#include "league/simulation/counter_draw.hpp"

namespace touchline::scheduling {

namespace {

/// A return match should come at least half a phase later, or this many rounds.
constexpr index rounds_before_return = 6;

std::int32_t distance_between(index one, index other) noexcept {
  return static_cast<std::int32_t>(std::max(one, other) - std::min(one, other));
}

} // namespace

draft_board::draft_board(const league_plan& plan, const std::vector<division_dates>& dates,
                         std::uint64_t seed)
  : plan_{plan},
    dates_{dates},
    tables_{plan, dates},
    divisions_(plan.divisions.size()),
    teams_(plan.teams.size()),
    on_day_(plan.teams.size() * tables_.days),
    of_league_(tables_.days),
    at_home_(plan.constraints.size() * tables_.days),
    meeting_rule_(plan.constraints.size()) {
  add_existing_matches();
  for (index number = 0; number < plan.divisions.size(); ++number)
    if (plan.divisions[number].meetings > 0)
      add_division(number, seed);
  for (index number = 0; number < matches_.size(); ++number) {
    choose_time(matches_[number]);
    cost_ += cost_of_adding(matches_[number]);
    count(matches_[number], number, 1);
  }
  update_runs();
}

void draft_board::add_existing_matches() {
  for (const auto& x : plan_.matches) {
    if (!x.day || !plan_.is_open(*x.day))
      continue;
    const auto day = static_cast<index>((*x.day - plan_.start).count());
    of_league_[day] = 1;
    for (const auto rule : tables_.alternations[x.home])
      at_home_[rule * tables_.days + day] = 1;
  }
}

void draft_board::add_division(index number, std::uint64_t seed) {
  const auto& members = plan_.divisions[number].teams;
  const auto size = static_cast<index>(members.size());
  auto& added = divisions_[number];
  added.phase_rounds = league::round_count(size, 1);
  added.phases = plan_.divisions[number].meetings;
  added.first_match = static_cast<index>(matches_.size());
  added.matches = size * (size - 1) / 2 * added.phases;
  added.rounds = dates_[number].rounds;
  for (index position = 0; position < size; ++position) {
    auto& member = teams_[members[position]];
    member.division = number;
    member.position = position;
    member.first_round = static_cast<index>(in_round_.size());
    member.first_meeting = static_cast<index>(meetings_.size());
    member.first_slot = static_cast<index>(in_slot_.size());
    in_round_.resize(in_round_.size() + added.rounds.size(), none);
    meetings_.resize(meetings_.size() + std::size_t{size} * added.phases, none);
    in_slot_.resize(in_slot_.size() + dates_[number].slots.size());
    for (const auto rule : tables_.fixed_matches[members[position]])
      cost_ += tables_.penalties[rule];
  }
  const auto draws = league::counter_draw{seed, league::draw_purpose::timetable};
  // The canonical round robin. Its dates are not used.
  const auto canonical = league::generate_fixture_list({size, draws.bits(number), plan_.start,
                                                        plan_.start + max_season_length, 1})
                           .value();
  // With an even number of teams, starting at its third round avoids three home or away matches
  // running where one phase follows another.
  const index skipped = size % 2 == 0 ? 2 % added.phase_rounds : 0;
  for (index phase = 0; phase < added.phases; ++phase)
    for (const auto& x : canonical) {
      const auto round = phase * added.phase_rounds
                         + (x.round - 1 + added.phase_rounds - skipped) % added.phase_rounds;
      const auto is_return = phase % 2 == 1;
      matches_.push_back({members[is_return ? x.away : x.home],
                          members[is_return ? x.home : x.away], round, added.rounds[round]});
    }
}

match draft_board::dated(const board_match& x) const {
  const auto& when = tables_.times[x.time];
  match out;
  out.home = x.home;
  out.away = x.away;
  out.day = plan_.start + std::chrono::days{when.day};
  out.time = when.time;
  out.ground = plan_.teams[x.home].ground;
  out.round = x.round + 1;
  return out;
}

// -- costs ----------------------------------------------------------------------------------------

bool draft_board::meets(index rule, const board_match& x, index day) const noexcept {
  const auto& fixed = plan_.constraints[rule];
  return fixed.teams[1] == x.away && includes(fixed.dates, plan_.start + std::chrono::days{day});
}

draft_cost draft_board::cost_beside_others(const board_match& x,
                                           const home_time& when) const noexcept {
  draft_cost sum;
  for (index moment = 0; moment < when.moments; ++moment)
    sum.conflicts += tables_.pitches[when.first_moment + moment] <= 0 ? 1 : 0;
  for (const auto member : {x.home, x.away})
    sum.conflicts += on_day_[member * tables_.days + when.day] > 0 ? 1 : 0;
  for (const auto rule : tables_.alternations[x.home])
    if (at_home_[rule * tables_.days + when.day] > 0)
      sum += tables_.penalties[rule];
  for (const auto rule : tables_.fixed_matches[x.home])
    if (meeting_rule_[rule] == 0 && meets(rule, x, when.day))
      sum -= tables_.penalties[rule];
  sum.shape += of_league_[when.slot_day] == 0 ? price::used_date : 0;
  return sum;
}

std::int32_t draft_board::cost_of_slot(const board_match& x) const noexcept {
  const auto& own = divisions_[teams_[x.home].division];
  if (x.slot == own.rounds[x.round])
    return 0;
  const auto first = x.round - x.round % own.phase_rounds;
  const auto next = first + own.phase_rounds;
  const auto is_in_phase = (first == 0 || x.slot >= own.rounds[first])
                           && (next == own.rounds.size() || x.slot < own.rounds[next]);
  return price::out_of_round + (is_in_phase ? 0 : price::out_of_order)
         + price::slot_from_round * distance_between(x.slot, own.rounds[x.round]);
}

std::int32_t draft_board::cost_of_returns(const board_match& x) const noexcept {
  const auto& own = divisions_[teams_[x.home].division];
  const auto wanted
    = static_cast<std::int32_t>(std::min(own.phase_rounds / 2 + 1, rounds_before_return));
  const auto entry = meeting_entry(x.home, x.away);
  std::int32_t sum = 0;
  for (index phase = 0; phase < own.phases; ++phase)
    if (const auto other = meetings_[entry + phase]; other != none)
      sum += std::max(0, wanted - distance_between(x.round, matches_[other].round));
  return sum * price::early_return;
}

std::int32_t draft_board::cost_of_runs(const team_state& member) const noexcept {
  const auto& own = divisions_[member.division];
  const auto length = static_cast<int>(plan_.divisions[member.division].teams.size()) - 1;
  const auto all = (std::uint64_t{1} << length) - 1;
  std::int32_t sum = 0;
  auto surplus = 0;
  std::uint64_t last_venue = 0;
  std::uint64_t last_repeated = 0;
  for (index phase = 0; phase < own.phases; ++phase) {
    // A bye does not end a run.
    const auto before_bye = (std::uint64_t{1} << std::countr_one(member.playing[phase])) - 1;
    const auto venues
      = (member.at_home[phase] & before_bye) | (member.at_home[phase] >> 1 & ~before_bye);
    auto repeated = ~(venues ^ (venues << 1 | last_venue)) & all;
    if (phase == 0)
      repeated &= ~std::uint64_t{1};
    sum += price::two_running * std::popcount(repeated)
           + price::three_running * std::popcount(repeated & (repeated << 1 | last_repeated));
    surplus += 2 * std::popcount(venues) - length;
    last_venue = venues >> (length - 1);
    last_repeated = repeated >> (length - 1);
  }
  return sum + price::imbalance * (std::abs(surplus) / 2);
}

/// The same, more slowly, for a team whose matches are not in the order of their rounds.
std::int32_t draft_board::cost_of_runs_by_slot(index member) {
  venues_.clear();
  for (index round = 0; round < divisions_[teams_[member].division].rounds.size(); ++round) {
    const auto number = match_in(member, round);
    if (number == none)
      continue;
    venues_.emplace_back(matches_[number].slot, matches_[number].home == member);
    for (auto at = venues_.size() - 1; at > 0 && venues_[at] < venues_[at - 1]; --at)
      std::swap(venues_[at], venues_[at - 1]);
  }
  effort_ += venues_.size();
  std::int32_t sum = 0;
  auto surplus = 0;
  auto run = 0;
  auto last = false;
  for (const auto& [slot, at_home] : venues_) {
    run = at_home == std::exchange(last, at_home) ? run + 1 : 1;
    sum += (run > 1 ? price::two_running : 0) + (run > 2 ? price::three_running : 0);
    surplus += at_home ? 1 : -1;
  }
  return sum + price::imbalance * (std::abs(surplus) / 2);
}

/// For a match that is not counted at the moment.
draft_cost draft_board::cost_of_adding(const board_match& x) const noexcept {
  auto sum = cost_beside_others(x, tables_.times[x.time]);
  sum += x.cost;
  for (const auto member : {x.home, x.away})
    sum.conflicts += in_slot_[teams_[member].first_slot + x.slot] > 0 ? 1 : 0;
  sum.shape += cost_of_returns(x);
  return sum;
}

bool draft_board::is_troubled(index number) const noexcept {
  const auto& x = matches_[number];
  const auto& when = tables_.times[x.time];
  if (x.cost.conflicts > 0 || x.cost.compromises > 0)
    return true;
  for (index moment = 0; moment < when.moments; ++moment)
    if (tables_.pitches[when.first_moment + moment] < 0)
      return true;
  for (const auto member : {x.home, x.away})
    if (in_slot_[teams_[member].first_slot + x.slot] > 1
        || on_day_[member * tables_.days + when.day] > 1)
      return true;
  const auto is_crowded = [&](index rule) { return at_home_[rule * tables_.days + when.day] > 1; };
  const auto is_awaited = [&](index rule) {
    return meeting_rule_[rule] == 0 && plan_.constraints[rule].teams[1] == x.away;
  };
  return std::ranges::any_of(tables_.alternations[x.home], is_crowded)
         || std::ranges::any_of(tables_.fixed_matches[x.home], is_awaited);
}

// -- changes --------------------------------------------------------------------------------------

void draft_board::choose_time(board_match& x) noexcept {
  const auto [first, last] = tables_.times_in(x.home, x.slot);
  const auto own_cost = [&](const home_time& when) {
    auto sum = when.cost;
    return sum += tables_.away[x.away * tables_.days + when.day];
  };
  const auto rules = tables_.alternations[x.home].size() + tables_.fixed_matches[x.home].size();
  effort_ += effort_of_a_step + (last - first) * (1 + tables_.times[first].moments + rules);
  x.time = first;
  auto lowest = std::numeric_limits<std::int64_t>::max();
  for (auto at = first; at < last && last - first > 1; ++at) {
    const auto& when = tables_.times[at];
    if (when.only_against != none && when.only_against != x.away)
      continue;
    auto sum = own_cost(when);
    sum += cost_beside_others(x, when);
    if (const auto value = sum.weighed(price::conflict); value < lowest) {
      lowest = value;
      x.time = at;
    }
  }
  x.cost = own_cost(tables_.times[x.time]);
  x.cost.compromises += cost_of_slot(x);
}

/// Enters a match in the tables with its index and a step of 1, or takes it out with `none` and -1.
void draft_board::count(const board_match& x, index entry, std::int16_t step) noexcept {
  const auto add
    = [](std::int16_t& to, int amount) { to = static_cast<std::int16_t>(to + amount); };
  const auto& when = tables_.times[x.time];
  const auto& own = divisions_[teams_[x.home].division];
  const auto phase_rounds = own.phase_rounds;
  const auto phase = x.round / phase_rounds;
  const auto bit = std::uint64_t{1} << x.round % phase_rounds;
  for (const auto number : {x.home, x.away}) {
    auto& member = teams_[number];
    in_round_[member.first_round + x.round] = entry;
    add(in_slot_[member.first_slot + x.slot], step);
    add(on_day_[number * tables_.days + when.day], step);
    add(member.out_of_round, x.slot == own.rounds[x.round] ? 0 : step);
    member.playing[phase] ^= bit;
    if (!std::exchange(member.is_changed, true))
      changed_teams_.push_back(number);
  }
  teams_[x.home].at_home[phase] ^= bit;
  meetings_[meeting_entry(x.home, x.away) + phase] = entry;
  add(of_league_[when.slot_day], step);
  for (index moment = 0; moment < when.moments; ++moment)
    add(tables_.pitches[when.first_moment + moment], -step);
  for (const auto rule : tables_.alternations[x.home])
    add(at_home_[rule * tables_.days + when.day], step);
  for (const auto rule : tables_.fixed_matches[x.home])
    if (meets(rule, x, when.day))
      add(meeting_rule_[rule], step);
}

void draft_board::update_runs() {
  for (const auto number : changed_teams_) {
    auto& member = teams_[number];
    const auto before
      = std::exchange(member.run_cost, member.out_of_round == 0 ? cost_of_runs(member)
                                                                : cost_of_runs_by_slot(number));
    cost_.shape += member.run_cost - before;
    member.is_changed = false;
  }
  changed_teams_.clear();
}

/// Exchanges the board's rounds and matches with those of the change. The counts are not touched.
void draft_board::swap_with(board_change& change) {
  for (auto& x : change.rounds) {
    auto& slot = divisions_[x.division].rounds[x.round];
    const auto even = dates_[x.division].rounds[x.round];
    const auto before = distance_between(slot, even);
    const auto after = distance_between(x.slot, even);
    cost_.shape += price::uneven_round * (after * after - before * before);
    std::swap(slot, x.slot);
  }
  for (auto& [number, x] : change.matches)
    std::swap(matches_[number], x);
}

bool draft_board::try_change(board_change& change, std::int64_t conflict_price,
                             std::int64_t tolerance) {
  const auto before = cost_;
  effort_ += 2 * effort_of_a_step;
  for (const auto& entry : change.matches) {
    count(matches_[entry.first], none, -1);
    cost_ -= cost_of_adding(matches_[entry.first]);
  }
  swap_with(change);
  for (const auto& entry : change.matches) {
    auto& x = matches_[entry.first];
    choose_time(x);
    cost_ += cost_of_adding(x);
    count(x, entry.first, 1);
  }
  update_runs();
  if (cost_.weighed(conflict_price) - before.weighed(conflict_price) <= tolerance)
    return true;
  for (const auto& entry : change.matches)
    count(matches_[entry.first], none, -1);
  swap_with(change);
  for (const auto& entry : change.matches)
    count(matches_[entry.first], entry.first, 1);
  update_runs();
  cost_ = before;
  return false;
}

} // namespace touchline::scheduling
