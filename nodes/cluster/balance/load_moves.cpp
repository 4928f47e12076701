#include "nodes/cluster/balance/load_moves.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace touchline::cluster {

const LoadMove* load_move_of(const ClusterMap& map, uint32_t partition) {
  if (std::cmp_greater_equal(partition, map.placement_size()))
    return nullptr;
  const auto& placement = map.placement(static_cast<int>(partition));
  return placement.has_load_move() ? &placement.load_move() : nullptr;
}

bool has_load_moves(const ClusterMap& map) {
  return std::ranges::any_of(map.placement(), &Placement::has_load_move);
}

std::string move_text(uint32_t partition, const LoadMove& move) {
  auto out = fmt::format("{} of partition {} moved from node {} to node {}",
                         move.is_of_leader() ? "the leader" : "a replica", partition, move.from(),
                         move.to());
  if (move.is_of_leader() && move.replaced() != 0)
    out += fmt::format(", which took over node {}'s replica", move.replaced());
  return out;
}

std::string reason_text(const LoadMove& move) {
  if (move.is_of_leader())
    return fmt::format("node {} had a load of {}, with {} from this partition, and node {} had {}",
                       move.from(), move.from_load(), move.partition_load(), move.to(),
                       move.to_load());
  return fmt::format("node {} stored {} records a second, with {} from this partition, and node {} "
                     "stored {}",
                     move.from(), move.from_load(), move.partition_load(), move.to(),
                     move.to_load());
}

} // namespace touchline::cluster
