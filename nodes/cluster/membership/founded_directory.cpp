#include "nodes/cluster/membership/founded_directory.hpp"

#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/directory_owner.hpp"
#include "nodes/cluster/membership/directory_rows.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/cluster/membership/schema.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"

#include <random>
#include <string>

namespace touchline::cluster {

storage::result<void> found_directory(storage::store& store, std::uint32_t node,
                                      std::uint32_t partitions, const nodes::identity_key& key) {
  // Never 0. It names the directory, and the cluster that begins with it.
  std::random_device chance;
  Node self;
  self.set_id(node);
  self.set_incarnation(chance() | 1U);
  self.set_hosts(true);
  describe_program(self);
  const auto server = consensus::server_id_of(node, self.incarnation());
  auto map = newborn_map({}, 1, partitions, self, key.bytes());
  update_schema(map, revisions_in_use(map));
  storage::write_batch batch;
  put_directory_owner(batch);
  put_directory_revisions(batch, revisions_in_use(map));
  batch.put_meta(node_row, std::to_string(node) + '/' + std::to_string(self.incarnation()));
  batch.put_meta(partitions_row, std::to_string(partitions));
  batch.put_snapshot(map_address, map.version(), map.SerializeAsString());
  // The content does not come from a log: whoever joins a group copies it. The library takes a
  // snapshot at index 1 for the first entry, and would send that instead.
  constexpr std::uint64_t index = 2;
  constexpr std::uint64_t term = 1;
  const consensus::snapshot_point begin{
    index, term, {index, {{server, consensus::server_role::voter}}}};
  for (std::uint32_t i = 0; i < partitions; ++i) {
    const auto group = group_of(i);
    batch.put_replica(group, vote_field, encode_vote({term, 0}));
    batch.put_replica(group, snapshot_field, encode_snapshot(begin));
    batch.put_replica(group, applied_field, encode_applied(index));
  }
  return store.commit({&batch, 1});
}

} // namespace touchline::cluster
