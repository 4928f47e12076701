// The group stage of a cup: who plays whom, the tables, and who qualifies.
#pragma once

#include "league/cups/cup_state.hpp"

#include <cstddef>
#include <vector>

namespace touchline::cups {

/// A group's matches: those of `listed` that are between its teams, or else a round robin.
std::vector<group_pairing> pairings_of_group(const draw_entry& group, std::size_t meetings,
                                             const std::vector<draw_entry>& listed);

/// Deals a round's positions, in the given order, into groups whose sizes differ by at most one.
/// Every second row runs backwards, so that seeds are spread evenly.
std::vector<draw_entry> dealt_into_groups(const std::vector<std::size_t>& order,
                                          std::size_t groups);

/// Fills in the tables, the qualifiers and the other places of a round whose groups have their
/// matches.
void rank_groups(const cup_state& cup, std::size_t number, cup_round& round);

} // namespace touchline::cups
