#include "actors/runtime/partitions/snapshot_sweep.hpp"

#include "actors/runtime/entities/snapshot_version.hpp"
#include "actors/runtime/partitions/placement.hpp"
#include "messages/runtime/catalogue.hpp"

#include <sstream>

namespace touchline::actors {

namespace {

/// The marker is a snapshot without a stream, so it is not an entity.
std::string sweep_marker_address(const sweep_source& from) {
  return address_in_partition("snapshot-marker", from.partition, from.partitions);
}

/// A snapshot that cannot be read is reported when its entity is loaded.
bool has_outdated_snapshot(const sweep_source& from, const std::string& address,
                           const entity_kind& kind) {
  const auto stored = from.store.read_snapshot(address).value_or(std::nullopt);
  EntitySnapshot snapshot;
  return stored && snapshot.ParseFromString(stored->bytes) && !is_current(snapshot, kind);
}

/// The named entities that exist in this partition. An address cannot contain a line break.
sweep_page read_named_entities(const sweep_source& from, uint64_t order, const std::string& names) {
  sweep_page out{order};
  std::istringstream lines{names};
  for (std::string address; std::getline(lines, address);) {
    if (!from.kinds.find(kind_of(address))
        || partition_of(address, from.partitions) != from.partition)
      continue;
    const auto stored = from.store.addresses(address, {}, 1);
    if (!stored)
      out.error = stored.error().text + '.';
    else if (!stored->empty() && stored->front() == address)
      out.found.push_back(address);
  }
  return out;
}

} // namespace

sweep_page read_sweep_page(const sweep_source& from, uint64_t order, const std::string& target,
                           const std::string& after) {
  if (target.find('/') != std::string::npos)
    return read_named_entities(from, order, target);
  const auto prefix = target.empty() ? target : target + '/';
  const auto addresses = from.store.addresses(prefix, after, sweep_page_addresses);
  sweep_page out{order};
  if (!addresses) {
    out.error = addresses.error().text + '.';
    return out;
  }
  for (const auto& address : *addresses) {
    const auto* kind = from.kinds.find(kind_of(address));
    if (kind && partition_of(address, from.partitions) == from.partition
        && (order != 0 || has_outdated_snapshot(from, address, *kind)))
      out.found.push_back(address);
  }
  out.at_end = addresses->size() < sweep_page_addresses;
  if (!out.at_end)
    out.after = addresses->back();
  return out;
}

bool is_swept(const sweep_source& from) {
  const auto marker = from.store.read_snapshot(sweep_marker_address(from)).value_or(std::nullopt);
  return marker && marker->bytes == program_build();
}

void put_swept(const sweep_source& from, storage::write_batch& batch) {
  batch.put_snapshot(sweep_marker_address(from), 1, program_build());
}

} // namespace touchline::actors
