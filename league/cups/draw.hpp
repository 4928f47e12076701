// Draws: at random, by hand, and by seeding.
#pragma once

#include "league/cups/cup_state.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace touchline::cups {

/// A random draw. The same seed, round and slots give the same draw. Teams of one group or of one
/// `keep_apart` set meet as seldom and as late as the draw can manage, group winners meet
/// lower-placed teams, and byes go to teams that have not had one. The plate of a drawn bracket is
/// worked out with this, so what a seed gives must not change.
round_draw random_draw(const cup_format& format, std::size_t round, std::span<const slot> slots,
                       std::uint64_t seed);

/// Adds a bye for each of `slots` places that typed ties leave out, spread through the bracket.
round_draw with_byes(std::vector<draw_entry> ties, std::size_t slots);

/// Swaps the byes of a typed draw so that the bracket keeps teams apart. The slots in `named` stay.
void keep_byes_apart(const cup_format& format, std::size_t round, std::span<const slot> slots,
                     const std::set<std::size_t>& named, round_draw& draw);

/// The pairings of a round that has no draw. Nothing while they depend on undecided ties.
std::optional<round_draw> fixed_draw(const cup_format& format, std::size_t round,
                                     std::span<const slot> slots);

/// The place that a team has, or can still take.
std::optional<std::size_t> slot_of_team(std::span<const slot> slots, team who);

} // namespace touchline::cups
