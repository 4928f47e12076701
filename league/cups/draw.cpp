#include "league/cups/draw.hpp"

#include "league/cups/groups.hpp"
#include "league/cups/places.hpp"
#include "league/cups/separation.hpp"
#include "league/simulation/counter_draw.hpp"

#include <algorithm>
#include <bit>
#include <limits>
#include <numeric>

namespace touchline::cups {

namespace {

using slot_order = std::vector<std::size_t>;
using entry_list = std::vector<draw_entry>;

/// A draw is repeated so often before it is repaired. Repeating keeps all valid draws equally
/// likely.
constexpr uint64_t max_draw_attempts = 64;
/// How many brackets are repaired to find the best, and how many swaps are tried in all of them.
constexpr uint64_t max_bracket_repairs = 16;
constexpr std::size_t max_draw_swaps = 10'000;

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

/// Improves a draw with swaps that `can_swap` allows, and counts those that it tries.
template <class CanSwap>
void separate_by_swaps(const separation& apart, entry_list& entries, std::size_t& tries_left,
                       CanSwap can_swap) {
  improve_by_swaps(
    entries, [&](std::size_t entry, std::size_t x) { return apart.cost(entries, entry, x); },
    [&](std::size_t from, std::size_t a, std::size_t to, std::size_t b) {
      if (tries_left == 0 || !can_swap(from, a, to, b))
        return false;
      --tries_left;
      return true;
    });
}

class random_drawer {
public:
  random_drawer(const cup_format& format, std::size_t round, std::span<const slot> slots,
                std::uint64_t seed)
    : plan_{format.rounds[round]},
      slots_{slots},
      apart_{format, round, slots},
      hat_{league::counter_draw{seed, league::draw_purpose::cup_draw}.stream(round)} {}

  entry_list draw() {
    entry_list entries;
    for (uint64_t attempt = 0; attempt < max_draw_attempts; ++attempt) {
      entries = unchecked_draw(attempt);
      if (apart_.is_kept(entries))
        return entries;
    }
    if (apart_.rounds() > 1)
      return best_bracket();
    // Each swap removes a meeting, so a single round needs no limit.
    tries_left_ = std::numeric_limits<std::size_t>::max();
    repair(entries);
    return entries;
  }

private:
  entry_list unchecked_draw(uint64_t attempt) const {
    const auto shuffled = hat_.stream(attempt).shuffled(static_cast<uint32_t>(slots_.size()));
    slot_order order{shuffled.begin(), shuffled.end()};
    std::ranges::stable_sort(order, {}, [this](std::size_t x) { return pot_of(slots_[x]); });
    return plan_.has_groups()
             ? dealt_into_groups(order, plan_.groups.count)
             : in_bracket_order(first_against_last(std::move(order), slots_, plan_.ties));
  }

  void repair(entry_list& entries) {
    const auto may_take = [&](std::size_t entry, std::size_t x) {
      return entries[entry].size() > 1 || !slots_[x].had_bye;
    };
    separate_by_swaps(apart_, entries, tries_left_,
                      [&](std::size_t from, std::size_t a, std::size_t to, std::size_t b) {
                        return pot_of(slots_[a]) == pot_of(slots_[b]) && may_take(to, a)
                               && may_take(from, b);
                      });
  }

  entry_list best_bracket() {
    const auto has_byes = plan_.teams > 2 * plan_.ties;
    const auto can_go_anywhere = std::ranges::none_of(
      slots_, [has_byes](const slot& x) { return is_from_group(x) || (has_byes && x.had_bye); });
    entry_list best;
    auto lowest = std::numeric_limits<uint64_t>::max();
    for (uint64_t attempt = 0; attempt < max_bracket_repairs && lowest > 0; ++attempt) {
      auto entries = unchecked_draw(attempt);
      if (can_go_anywhere)
        apart_.deal(entries, hat_.stream("deal").stream(attempt));
      if (can_go_anywhere && !apart_.has_overlaps())
        return entries;
      repair(entries);
      if (const auto cost = apart_.cost(entries); cost < lowest) {
        lowest = cost;
        best = std::move(entries);
      }
    }
    return best;
  }

  const round_plan& plan_;
  std::span<const slot> slots_;
  separation apart_;
  league::counter_draw hat_;
  std::size_t tries_left_ = max_draw_swaps;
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

/// The pairings of a round for places. They do not depend on results.
round_draw draw_of_places(const round_plan& plan) {
  round_draw draw;
  std::size_t first = 0;
  for (const auto& band : plan.bands) {
    std::vector<draw_entry> ties;
    for (auto i = band.teams - 2 * ties_of_band(band); i < band.teams; i += 2)
      ties.push_back({i, i + 1});
    for (auto& entry : with_byes(std::move(ties), band.teams).entries) {
      for (auto& position : entry)
        position += first;
      draw.entries.push_back(std::move(entry));
    }
    first += band.teams;
  }
  return draw;
}

} // namespace

round_draw random_draw(const cup_format& format, std::size_t round, std::span<const slot> slots,
                       std::uint64_t seed) {
  const auto& plan = format.rounds[round];
  auto entries = random_drawer{format, round, slots, seed}.draw();
  if (!plan.has_groups() && plan.rules.format == tie_format::two_legs)
    for (auto& entry : entries)
      if (entry.size() == 2 && pot_of(slots[entry[0]]) < pot_of(slots[entry[1]]))
        std::swap(entry[0], entry[1]);
  return {std::move(entries)};
}

void keep_byes_apart(const cup_format& format, std::size_t round, std::span<const slot> slots,
                     const std::set<std::size_t>& named, round_draw& draw) {
  const auto is_free = [&](std::size_t entry, std::size_t x) {
    return draw.entries[entry].size() == 1 && !named.contains(x);
  };
  auto tries_left = max_draw_swaps;
  separate_by_swaps(separation{format, round, slots}, draw.entries, tries_left,
                    [&](std::size_t from, std::size_t a, std::size_t to, std::size_t b) {
                      return is_free(from, a) && is_free(to, b);
                    });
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
  if (plan.section == cup_section::places)
    return draw_of_places(plan);
  const auto is_reseeded = format.draw == draw_method::reseeded;
  if (is_reseeded && !std::ranges::all_of(slots, &slot::is_known))
    return std::nullopt;
  slot_order order(slots.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::stable_sort(order, {}, [&](std::size_t x) { return slots[x].seed; });
  if (plan.has_groups())
    return round_draw{dealt_into_groups(order, plan.groups.count)};
  entry_list entries;
  if (is_reseeded) {
    entries = first_against_last(std::move(order), slots, plan.ties);
  } else if (continues_bracket(format, round)) {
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
