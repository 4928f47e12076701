#include "league/cups/draw.hpp"

#include "league/cups/groups.hpp"
#include "league/simulation/counter_draw.hpp"

#include <algorithm>
#include <bit>
#include <bitset>
#include <numeric>

namespace touchline::cups {

namespace {

using slot_order = std::vector<std::size_t>;
using entry_list = std::vector<draw_entry>;

/// A draw is repeated so often before it is repaired. Repeating keeps all valid draws equally
/// likely.
constexpr uint64_t max_draw_attempts = 64;

bool is_from_group(const slot& x) {
  return x.source == slot_source::group_position || x.source == slot_source::best_placed;
}

/// Teams are drawn from pots by their position in their group. All others share the last pot.
std::size_t pot_of(const slot& x) {
  if (x.source == slot_source::group_position)
    return x.position;
  return x.source == slot_source::best_placed ? league::max_teams : league::max_teams + 1;
}

/// Puts entries that are ranked best first where a bracket keeps the best apart the longest.
entry_list in_bracket_order(entry_list ranked) {
  slot_order ranks{0};
  while (ranks.size() < ranked.size()) {
    slot_order doubled;
    for (const auto rank : ranks)
      doubled.insert(doubled.end(), {rank, 2 * ranks.size() - 1 - rank});
    ranks = std::move(doubled);
  }
  entry_list placed;
  for (const auto rank : ranks)
    if (rank < ranked.size())
      placed.push_back(std::move(ranked[rank]));
  return placed;
}

/// The first slots that have not had a bye get the byes. Of the rest, the first meets the last.
entry_list first_against_last(slot_order order, std::span<const slot> slots, std::size_t ties) {
  entry_list entries;
  while (order.size() > 2 * ties) {
    auto lucky = std::ranges::find_if(order, [&](std::size_t x) { return !slots[x].had_bye; });
    if (lucky == order.end())
      lucky = order.begin();
    entries.push_back({*lucky});
    order.erase(lucky);
  }
  for (std::size_t i = 0; i < ties; ++i)
    entries.push_back({order[i], order[order.size() - 1 - i]});
  return entries;
}

/// The better team is at home in a single match, and in the second of two legs.
void give_home_advantage(const round_plan& plan, std::span<const slot> slots, entry_list& entries) {
  for (auto& entry : entries)
    if (entry.size() == 2
        && (slots[entry[0]].seed < slots[entry[1]].seed)
             == (plan.rules.format == tie_format::two_legs))
      std::swap(entry[0], entry[1]);
}

/// Swaps slots between entries for as long as that lowers their costs. `cost(entry, slot)` is what
/// a slot costs in the entry that it is in.
template <class Cost, class CanSwap>
void improve_by_swaps(entry_list& entries, Cost cost, CanSwap can_swap) {
  const auto try_to_move = [&](std::size_t from, std::size_t& a) {
    for (std::size_t to = 0; to < entries.size(); ++to)
      for (auto& b : entries[to]) {
        if (to == from || !can_swap(from, a, to, b))
          continue;
        const auto before = cost(from, a) + cost(to, b);
        std::swap(a, b);
        if (cost(from, a) + cost(to, b) < before)
          return true;
        std::swap(a, b);
      }
    return false;
  };
  for (auto improved = true; improved;) {
    improved = false;
    for (std::size_t from = 0; from < entries.size(); ++from)
      for (auto& a : entries[from])
        improved = (cost(from, a) > 0 && try_to_move(from, a)) || improved;
  }
}

/// Knows which slots of a round should not meet.
class separation {
public:
  separation(const cup_format& format, std::span<const slot> slots)
    : slots_{slots},
      sets_(slots.size()) {
    std::vector<set_mask> of_team(max_cup_teams);
    for (std::size_t set = 0; set < format.keep_apart.size(); ++set)
      for (const auto who : format.keep_apart[set])
        of_team[static_cast<std::size_t>(who)].set(set);
    for (std::size_t i = 0; i < slots.size(); ++i)
      for (const auto who : slots[i].candidates)
        sets_[i] |= of_team[static_cast<std::size_t>(who)];
  }

  /// With how many others of its entry a slot should not be.
  std::size_t conflicts(const draw_entry& entry, std::size_t a) const {
    return static_cast<std::size_t>(std::ranges::count_if(entry, [&](std::size_t b) {
      const auto shared_group = is_from_group(slots_[a]) && is_from_group(slots_[b])
                                && slots_[a].group >= 0 && slots_[a].group == slots_[b].group;
      return a != b && (shared_group || (sets_[a] & sets_[b]).any());
    }));
  }

  std::size_t conflicts(const entry_list& entries) const {
    std::size_t twice = 0;
    for (const auto& entry : entries)
      for (const auto a : entry)
        twice += conflicts(entry, a);
    return twice / 2;
  }

private:
  using set_mask = std::bitset<max_keep_apart_sets>;

  std::span<const slot> slots_;
  std::vector<set_mask> sets_;
};

/// Lets teams from one group meet again as late as possible. Group winners keep their places. The
/// best-placed teams are known last, so the others are placed without regard to them.
void spread_groups(std::span<const slot> slots, entry_list& entries) {
  const auto rounds = static_cast<int>(std::bit_width(entries.size() - 1));
  for (const auto moved : {slot_source::group_position, slot_source::best_placed}) {
    const auto counts = [&](const slot& x) {
      return x.group >= 0 && (x.source == slot_source::group_position || x.source == moved);
    };
    const auto cost = [&](std::size_t entry, std::size_t a) {
      uint64_t sum = 0;
      for (std::size_t other = 0; other < entries.size() && counts(slots[a]); ++other)
        for (const auto b : entries[other])
          if (b != a && counts(slots[b]) && slots[a].group == slots[b].group)
            sum += (uint64_t{1} << 3 * (rounds - static_cast<int>(std::bit_width(entry ^ other))))
                   - 1;
      return sum;
    };
    improve_by_swaps(entries, cost, [&](std::size_t from, std::size_t a, std::size_t to, auto b) {
      return slots[a].source == moved && pot_of(slots[a]) == pot_of(slots[b])
             && pot_of(slots[a]) > 0 && entries[from].size() == entries[to].size();
    });
  }
}

} // namespace

round_draw random_draw(const cup_format& format, std::size_t round, std::span<const slot> slots,
                       std::uint64_t seed) {
  const auto& plan = format.rounds[round];
  const separation apart{format, slots};
  const auto hat = league::counter_draw{seed, league::draw_purpose::cup_draw}.stream(round);
  entry_list entries;
  for (uint64_t attempt = 0; attempt < max_draw_attempts; ++attempt) {
    const auto shuffled = hat.stream(attempt).shuffled(static_cast<uint32_t>(slots.size()));
    slot_order order{shuffled.begin(), shuffled.end()};
    std::ranges::stable_sort(order, {}, [&](std::size_t x) { return pot_of(slots[x]); });
    entries = plan.has_groups()
                ? dealt_into_groups(order, plan.groups.count)
                : in_bracket_order(first_against_last(std::move(order), slots, plan.ties));
    if (apart.conflicts(entries) == 0)
      break;
  }
  const auto may_have_bye = [&](std::size_t entry, std::size_t x) {
    return entries[entry].size() > 1 || !slots[x].had_bye;
  };
  improve_by_swaps(
    entries, [&](std::size_t entry, std::size_t x) { return apart.conflicts(entries[entry], x); },
    [&](std::size_t from, std::size_t a, std::size_t to, std::size_t b) {
      return pot_of(slots[a]) == pot_of(slots[b]) && may_have_bye(to, a) && may_have_bye(from, b);
    });
  if (!plan.has_groups() && plan.rules.format == tie_format::two_legs)
    for (auto& entry : entries)
      if (entry.size() == 2 && pot_of(slots[entry[0]]) < pot_of(slots[entry[1]]))
        std::swap(entry[0], entry[1]);
  return {std::move(entries)};
}

std::size_t pairs_not_kept_apart(const cup_format& format, std::span<const slot> slots,
                                 const round_draw& draw) {
  return separation{format, slots}.conflicts(draw.entries);
}

round_draw with_byes(std::vector<draw_entry> ties, std::size_t slots) {
  std::vector<bool> is_drawn(slots);
  for (const auto& tie : ties)
    for (const auto position : tie)
      is_drawn.at(position) = true;
  entry_list byes;
  for (std::size_t position = 0; position < slots; ++position)
    if (!is_drawn[position])
      byes.push_back({position});
  if (byes.empty())
    return {std::move(ties)};
  // The ties keep their order, in the places that a seeded bracket has for ties.
  entry_list pattern(byes.size(), draw_entry(1));
  pattern.resize(byes.size() + ties.size());
  round_draw draw;
  auto bye = byes.begin();
  auto tie = ties.begin();
  for (const auto& place : in_bracket_order(std::move(pattern)))
    draw.entries.push_back(std::move(place.empty() ? *tie++ : *bye++));
  return draw;
}

std::optional<round_draw> fixed_draw(const cup_format& format, std::size_t round,
                                     std::span<const slot> slots) {
  const auto& plan = format.rounds[round];
  const auto is_reseeded = format.draw == draw_method::reseeded;
  if (is_reseeded && !std::ranges::all_of(slots, &slot::is_known))
    return std::nullopt;
  slot_order order(slots.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::stable_sort(order, {}, [&](std::size_t x) { return slots[x].seed; });
  if (plan.has_groups())
    return round_draw{dealt_into_groups(order, plan.groups.count)};
  const auto continues_bracket = round > 0 && format.rounds[round - 1].section == plan.section
                                 && !format.rounds[round - 1].has_groups()
                                 && format.rounds[round - 1].survivors() == 2 * plan.ties
                                 && plan.teams == 2 * plan.ties;
  entry_list entries;
  if (is_reseeded) {
    entries = first_against_last(std::move(order), slots, plan.ties);
  } else if (continues_bracket) {
    for (std::size_t i = 0; i < slots.size(); i += 2)
      entries.push_back({i, i + 1});
    if (format.draw != draw_method::seeded_bracket)
      return round_draw{std::move(entries)};
  } else {
    entries = in_bracket_order(first_against_last(std::move(order), slots, plan.ties));
    spread_groups(slots, entries);
  }
  give_home_advantage(plan, slots, entries);
  return round_draw{std::move(entries)};
}

std::optional<std::size_t> slot_of_team(std::span<const slot> slots, team who) {
  const auto found = std::ranges::find_if(
    slots, [who](const slot& x) { return std::ranges::count(x.candidates, who) > 0; });
  if (found == slots.end())
    return std::nullopt;
  return static_cast<std::size_t>(found - slots.begin());
}

} // namespace touchline::cups
