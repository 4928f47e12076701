#include "nodes/cluster/replicas/purge_marker.hpp"

#include "actors/runtime/partitions/placement.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"

#include <string>

namespace touchline::cluster {

namespace {

/// Like the cluster map, the marker is a snapshot without a stream, so it is not an entity.
std::string marker_address(uint32_t partition, uint32_t partitions) {
  return actors::address_in_partition("purge-marker", partition, partitions);
}

} // namespace

purge_marker read_marker(const storage::store& from, uint32_t partition, uint32_t partitions) {
  const auto stored
    = from.read_snapshot(marker_address(partition, partitions)).value_or(std::nullopt);
  if (!stored || stored->bytes.size() != storage::position_bytes)
    return {};
  return {stored->position, storage::read_big_endian(stored->bytes)};
}

void put_marker(storage::write_batch& batch, uint32_t partition, uint32_t partitions,
                const purge_marker& marker) {
  batch.put_snapshot(marker_address(partition, partitions), marker.number,
                     encode_applied(marker.index));
}

} // namespace touchline::cluster
