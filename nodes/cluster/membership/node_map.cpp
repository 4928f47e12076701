// node_actor: loads the newest cluster map and follows it.
#include "nodes/cluster/membership/node_actor.hpp"

#include "messages/runtime/revision.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "storage/lmdb/lmdb_store.hpp"

#include "nodes/cluster/membership/directory_owner.hpp"
#include "nodes/cluster/membership/directory_rows.hpp"
#include "nodes/cluster/membership/schema.hpp"
#include "storage/writer.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <utility>

namespace touchline::cluster {

/// Partition 0 has the map. A node without it, or one that starts, knows the one that it saw last.
void node_actor::read_map() {
  auto stored = environment_->store->read_snapshot(map_address);
  if (stored && *stored && (*stored)->position > map_.version()) {
    ClusterMap map;
    if (map.ParseFromString((*stored)->bytes))
      take_map(std::move(map));
  }
  if (map_.version() > 0)
    return;
  auto kept = environment_->store->meta(map_row);
  if (ClusterMap map; kept && *kept && map.ParseFromString(**kept))
    take_map(std::move(map));
}

void node_actor::take_map(ClusterMap map) {
  if (map.version() <= map_.version() || map.cluster() != environment_->cluster)
    return;
  if (static_cast<uint32_t>(map.placement_size()) != environment_->partitions) {
    if (map_.version() == 0 && environment_->adopt_partitions) {
      environment_->joins = true;
      environment_->adopt_partitions(static_cast<uint32_t>(map.placement_size()));
      return;
    }
    spdlog::error("the cluster has {} partitions, but this node is configured for {}; set "
                  "touchline.partitions to {}",
                  map.placement_size(), environment_->partitions, map.placement_size());
    return;
  }
  if (map_.birth() != 0 && map.birth() != map_.birth())
    return;
  if (!can_read_schema(map))
    return;
  map_ = std::move(map);
  note_load_moves();
  purge_.note_order(map_.purge().number());
  former_peers_.record(map_, environment_->self.id());
  environment_->connections->birth = map_.birth();
  environment_->identity_key = map_.identity_key();
  const auto revision = finished_revision(map_);
  storage::write_batch batch;
  batch.put_meta(map_row, map_.SerializeAsString());
  // Until the upgrade is finished, release 0.2.0 must be able to take the data directory back.
  if (has_archive(revision)) {
    batch.put_meta(storage::archive_row, {});
    if (!environment_->alone)
      batch.put_meta(storage::ring_row, {});
    environment_->runtime->routes().set_uses_archive(true);
  }
  // Older programs must refuse the directory before it holds anything that they would misread.
  const auto in_use = revisions_in_use(map_);
  const revision_pair needed{revision, in_use.runtime};
  const auto locks_out
    = has_runtime_0_4(needed)
      && !directory_revisions(*environment_->store).value_or(revision_pair{}).includes(needed);
  if (locks_out)
    put_directory_revisions(batch, needed);
  environment_->replicas_of->writer->submit(
    std::move(batch), 0, locks_out ? storage::urgency::now : storage::urgency::later);
  environment_->runtime->routes().set_has_mixed_versions(
    !environment_->alone && std::ranges::any_of(map_.node(), [this](const Node& x) {
      return x.version() != environment_->self.version();
    }));
  environment_->runtime->routes().set_revisions(in_use);
  act_by_map();
  answer_wishes();
  spread_news(true);
}

/// A node that would misread the cluster's data ends instead of joining.
bool node_actor::can_read_schema(const ClusterMap& map) {
  if (!environment_->keeps_schema || map.schema() == map_.schema())
    return true;
  const auto changes = compare_with_stored_schema(map.schema());
  if (!changes.breaking.empty()) {
    environment_->failure->set({CONFLICT, breaking_changes_text(changes, "the cluster")});
    return false;
  }
  for (const auto& change : changes.notable)
    spdlog::warn("in this version {}, which can break HTTP clients", change);
  return true;
}

void node_actor::act_by_map() {
  tell_gateway_of_peers();
  if (environment_->replica_reader)
    send(environment_->replica_reader, map_);
  // The higher id calls the lower. But nobody finds a node that has moved until the map says where.
  const auto& self = environment_->self;
  const auto* known = find_node(map_, self.id());
  const auto has_moved = known && (known->host() != self.host() || known->port() != self.port());
  std::vector<node_address> others;
  for (auto& node : map_.node())
    if (node.id() < self.id() || (has_moved && node.id() != self.id()))
      others.push_back({node.id(), node.host(), static_cast<uint16_t>(node.port())});
  connect_to(std::move(others));
  pin_obstacles_ = find_pin_obstacles();
  for (auto& [partition, replica] : environment_->replicas->all())
    send(replica, placement_of(partition));
}

void node_actor::connect_to(std::vector<node_address> others) {
  // Nodes of the configuration may be about to join, or have moved as well.
  for (auto& founder : environment_->founder_addresses)
    if (founder.node < environment_->self.id() && std::ranges::count(others, founder) == 0)
      others.push_back(founder);
  if (environment_->connect_to)
    environment_->connect_to(std::move(others));
}

} // namespace touchline::cluster
