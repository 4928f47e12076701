#include "league/cups/groups.hpp"

#include "league/rules/fixture_list.hpp"
#include "league/simulation/counter_draw.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>

namespace touchline::cups {

namespace {

using group_rows = std::vector<group_row>;

std::vector<group_pairing> round_robin(const draw_entry& group, std::size_t meetings) {
  using namespace std::chrono;
  // Only the order of the matches is used. The dates just have to leave room for it.
  constexpr auto start = 2000y / January / 1;
  constexpr auto end = 2001y / January / 1;
  const auto list = league::generate_fixture_list(
    {static_cast<uint32_t>(group.size()), 0, start, end, static_cast<uint32_t>(meetings)});
  std::vector<group_pairing> pairings;
  if (list)
    for (const auto& x : *list)
      pairings.push_back({group[x.home], group[x.away], x.round - 1});
  return pairings;
}

bool is_expelled(const cup_state& cup, team who) {
  return std::ranges::count(cup.table_rules.expelled, who) > 0;
}

int disciplinary_points_of(const cup_state& cup, team who) {
  const auto& all = cup.table_rules.disciplinary_points;
  return std::cmp_less(who, all.size()) ? all[static_cast<std::size_t>(who)] : 0;
}

/// The cup's rules for a table that numbers only `members`.
league::rules rules_of_group(const cup_state& cup, const std::vector<team>& members,
                             bool is_complete) {
  league::rules rules;
  rules.points = cup.table_rules.points;
  rules.tie_breaks = cup.table_rules.tie_breaks;
  rules.after_head_to_head = league::regroup::start_again_after_all;
  rules.head_to_head_meetings = 0;
  rules.lots_seed = cup.table_rules.lots_seed + static_cast<uint64_t>(members.front());
  // Lots are drawn only at the end, and always then, so that the cup can go on.
  std::erase(rules.tie_breaks, league::tie_break::drawing_of_lots);
  if (is_complete)
    rules.tie_breaks.push_back(league::tie_break::drawing_of_lots);
  for (std::size_t i = 0; i < members.size(); ++i) {
    const auto index = static_cast<league::team_index>(i);
    rules.disciplinary_points.push_back(disciplinary_points_of(cup, members[i]));
    if (is_expelled(cup, members[i]))
      rules.expelled.push_back(index);
    for (const auto& x : cup.table_rules.deductions)
      if (x.team == members[i])
        rules.deductions.push_back({index, x.points});
  }
  return rules;
}

/// Compares a total of two rows per match played, because groups may differ in size.
template <class Total>
int64_t lead_per_match(const league::standing& a, const league::standing& b, Total total) {
  return int64_t{std::invoke(total, a)} * std::max(b.played, 1)
         - int64_t{std::invoke(total, b)} * std::max(a.played, 1);
}

/// Teams that the league has ordered swap positions among themselves, if they are level.
template <class IsLevel>
void apply_order(const std::vector<team>& order, group_rows& rows, IsLevel is_level) {
  const auto rank = [&order](const group_row& x) { return std::ranges::find(order, x.row.team); };
  for (std::size_t i = 0; i < rows.size(); ++i)
    for (auto j = i + 1; j < rows.size() && is_level(rows[i].row, rows[j].row); ++j) {
      if (rank(rows[i]) == order.end() || rank(rows[j]) == order.end())
        continue;
      rows[i].is_ordered = rows[j].is_ordered = true;
      if (rank(rows[j]) < rank(rows[i]))
        std::swap(rows[i], rows[j]);
    }
  for (int position = 1; auto& x : rows) {
    x.row.position = position++;
    if (x.is_ordered) {
      x.row.place = x.row.position;
      x.row.level_with_above = false;
      x.row.told_apart_by.reset();
    }
  }
}

void rank_group(const cup_state& cup, const round_plan& plan, const std::vector<slot>& slots,
                cup_group& group) {
  std::vector<team> members;
  for (const auto position : group.slots) {
    if (!slots[position].is_known)
      return;
    if (slots[position].who != no_team)
      members.push_back(slots[position].who);
  }
  const auto index = [&members](team who) {
    return static_cast<league::team_index>(std::ranges::find(members, who) - members.begin());
  };
  std::vector<league::result> results;
  group.is_complete = true;
  for (const auto& needed : group.matches) {
    const auto& x = needed.match;
    if (x.result)
      results.push_back({index(x.home), index(x.away), static_cast<uint8_t>(x.result->home_goals),
                         static_cast<uint8_t>(x.result->away_goals), x.result->awarded,
                         x.result->shoot_out});
    else if (x.home != no_team && !x.is_void && !is_expelled(cup, x.home)
             && !is_expelled(cup, x.away))
      group.is_complete = false;
  }
  if (members.empty())
    return;
  const auto rules = rules_of_group(cup, members, group.is_complete);
  for (auto& row : league::compute_table(members.size(), results, rules)) {
    row.team = static_cast<league::team_index>(members[row.team]);
    group.table.push_back({row});
  }
  apply_order(plan.order, group.table, [](auto& a, auto& b) { return a.points == b.points; });
}

/// A group's table without the teams that withdrew before they could go on.
group_rows eligible_rows(const cup_state& cup, std::size_t round, const cup_group& group) {
  auto rows = group.table;
  std::erase_if(rows, [&](const group_row& x) { return has_left_by(cup, x.row.team, round); });
  return rows;
}

void rank_best_placed(const cup_state& cup, const round_plan& plan, bool is_complete,
                      group_rows& rows) {
  using league::standing;
  using league::tie_break;
  const league::counter_draw lots{cup.table_rules.lots_seed, league::draw_purpose::cup_draw};
  constexpr std::array tie_breaks{tie_break::goal_difference, tie_break::goals_for, tie_break::wins,
                                  tie_break::fair_play, tie_break::drawing_of_lots};
  // The lead on points, then by each tie-break.
  const auto leads = [&](const standing& a, const standing& b) {
    return std::array<int64_t, tie_breaks.size() + 1>{
      lead_per_match(a, b, &standing::points),
      lead_per_match(a, b, &standing::goal_difference),
      lead_per_match(a, b, &standing::goals_for),
      lead_per_match(a, b, &standing::won),
      disciplinary_points_of(cup, b.team) - disciplinary_points_of(cup, a.team),
      is_complete
        ? static_cast<int64_t>(lots.bits(a.team) / 2) - static_cast<int64_t>(lots.bits(b.team) / 2)
        : 0};
  };
  std::ranges::stable_sort(rows, [&](const group_row& a, const group_row& b) {
    return leads(a.row, b.row) > decltype(leads(a.row, b.row)){};
  });
  for (std::size_t i = 0; i < rows.size(); ++i) {
    auto& row = rows[i].row;
    rows[i].is_ordered = row.level_with_above = false;
    row.place = static_cast<int>(i) + 1;
    row.told_apart_by.reset();
    if (i == 0)
      continue;
    const auto all = leads(rows[i - 1].row, row);
    const auto first = static_cast<std::size_t>(
      std::ranges::find_if(all, [](int64_t x) { return x != 0; }) - all.begin());
    row.level_with_above = first == all.size();
    if (row.level_with_above)
      row.place = rows[i - 1].row.place;
    else if (first > 0)
      row.told_apart_by = league::separation{.by = tie_breaks.at(first - 1)};
  }
  apply_order(plan.order, rows,
              [](auto& a, auto& b) { return lead_per_match(a, b, &standing::points) == 0; });
}

/// Puts the team of a row into a slot, or leaves the slot vacant if there is no such row.
void take_row(const group_rows& rows, slot& place) {
  place.is_known = true;
  place.candidates.clear();
  if (place.position >= rows.size())
    return;
  place.who = rows[place.position].row.team;
  place.group = static_cast<int>(rows[place.position].row.group);
  place.candidates = {place.who};
}

} // namespace

std::vector<group_pairing> pairings_of_group(const draw_entry& group, std::size_t meetings,
                                             const std::vector<draw_entry>& listed) {
  if (listed.empty())
    return round_robin(group, meetings);
  std::vector<group_pairing> pairings;
  std::map<std::size_t, std::size_t> next_day;
  for (const auto& match : listed)
    if (std::ranges::count(group, match[0]) > 0) {
      const auto day = std::max(next_day[match[0]], next_day[match[1]]);
      next_day[match[0]] = next_day[match[1]] = day + 1;
      pairings.push_back({match[0], match[1], day});
    }
  return pairings;
}

std::vector<draw_entry> dealt_into_groups(const std::vector<std::size_t>& order,
                                          std::size_t groups) {
  std::vector<draw_entry> entries(groups);
  for (std::size_t i = 0; i < order.size(); ++i)
    entries[i / groups % 2 == 0 ? i % groups : groups - 1 - i % groups].push_back(order[i]);
  return entries;
}

void rank_groups(const cup_state& cup, std::size_t number, cup_round& round) {
  const auto& plan = cup.format.rounds[number];
  const auto& rules = plan.groups;
  std::vector<group_rows> eligible;
  std::vector<std::vector<team>> candidates(rules.count);
  std::size_t largest = 0;
  for (std::size_t i = 0; i < rules.count; ++i) {
    auto& group = round.groups[i];
    rank_group(cup, plan, round.slots, group);
    for (auto& x : group.table)
      x.row.group = i;
    for (const auto position : group.slots)
      std::ranges::copy(round.slots[position].candidates, std::back_inserter(candidates[i]));
    const auto& rows = eligible.emplace_back(eligible_rows(cup, number, group));
    if (rules.best_placed > 0 && rows.size() > rules.advance)
      round.best_placed.push_back(rows[rules.advance]);
    largest = std::max(largest, group.slots.size());
  }
  round.is_complete = std::ranges::all_of(round.groups, &cup_group::is_complete);
  rank_best_placed(cup, plan, round.is_complete, round.best_placed);
  for (std::size_t position = 0; position < largest; ++position)
    for (std::size_t i = 0; i < rules.count; ++i) {
      if (position >= round.groups[i].slots.size())
        continue;
      // Seeds the runners-up so that A1 meets B2, B1 meets A2, and so on.
      const auto rank = position == 1 && rules.count % 2 == 0 ? rules.count - 1 - (i ^ 1U) : i;
      slot place{.from_round = number,
                 .seed
                 = first_seed_after(number) + static_cast<int>(position * rules.count + rank)};
      const auto is_ranked = rules.best_placed > 0 && position == rules.advance;
      if (is_ranked) {
        place.source = slot_source::best_placed;
        place.position = i;
        if (round.is_complete)
          take_row(round.best_placed, place);
      } else {
        place.source = slot_source::group_position;
        place.from = i;
        place.position = position;
        place.group = static_cast<int>(i);
        place.candidates = candidates[i];
        if (round.groups[i].is_complete)
          take_row(eligible[i], place);
      }
      const auto qualifies = is_ranked ? i < rules.best_placed : position < rules.advance;
      (qualifies ? round.survivors : round.losers).push_back(std::move(place));
    }
}

} // namespace touchline::cups
