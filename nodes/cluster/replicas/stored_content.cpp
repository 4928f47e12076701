#include "nodes/cluster/replicas/stored_content.hpp"

#include "nodes/cluster/replicas/replica_state.hpp"
#include "storage/streams/overlaid_store.hpp"

#include <utility>
#include <vector>

namespace touchline::cluster {

namespace {

/// Entries of a log that are read at a time, in bytes.
constexpr size_t log_piece_bytes = size_t{4} << 20;

tl::expected<uint64_t, storage::storage_error> applied_index(const storage::store& from,
                                                             const std::string& group) {
  auto stored = from.read_replica(group, applied_field);
  if (!stored)
    return tl::unexpected{stored.error()};
  return *stored && (*stored)->size() == storage::position_bytes
           ? storage::read_big_endian(**stored)
           : uint64_t{0};
}

} // namespace

storage::result<void> add_log(const storage::store& from, const std::string& group,
                              storage::store& to) {
  auto applied = applied_index(from, group);
  auto bounds = from.log_bounds(group);
  if (!applied || !bounds)
    return tl::unexpected{!applied ? applied.error() : bounds.error()};
  // A log that begins behind the content has nothing to add to it.
  if (!*bounds || (*bounds)->first > *applied + 1)
    return {};
  for (auto next = *applied + 1; next <= (*bounds)->last;) {
    std::vector<consensus::entry> entries;
    // Behind a gap there is nothing that anybody was told of.
    if (!read_entries(from, group, next, (*bounds)->last, log_piece_bytes, entries))
      return {};
    next += entries.size();
    std::vector<storage::write_batch> batches;
    for (auto& entry : entries) {
      if (entry.type != consensus::entry_type::command || !entry.data)
        continue;
      if (auto added = append_frames(*entry.data, batches.emplace_back()); !added)
        return added;
    }
    if (auto done = to.commit(batches); !done)
      return done;
  }
  return {};
}

tl::expected<std::shared_ptr<const storage::store>, std::string> with_logs(
  const std::shared_ptr<const storage::lmdb_store>& stored) {
  auto groups = stored->groups();
  if (!groups)
    return tl::unexpected{groups.error().text + '.'};
  auto out = std::make_shared<storage::overlaid_store>(stored);
  for (auto& group : *groups) {
    if (!partition_of_group(group))
      continue;
    auto install = stored->read_replica(group, install_field);
    if (install && *install)
      return tl::unexpected{"Partition " + group
                            + " was still being copied from another node when this node stopped. "
                              "Start the node, or read another node's data directory."};
    auto done = install ? add_log(*stored, group, *out)
                        : storage::result<void>{tl::unexpected{install.error()}};
    if (!done)
      return tl::unexpected{done.error().text + '.'};
  }
  return out;
}

} // namespace touchline::cluster
