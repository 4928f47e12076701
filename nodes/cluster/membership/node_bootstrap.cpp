// node_actor: founds a cluster, joins one, and stops after its removal.
#include "nodes/cluster/membership/node_actor.hpp"

#include "nodes/cluster/membership/schema.hpp"
#include "storage/writer.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <utility>

namespace touchline::cluster {

namespace {

constexpr int64_t waiting_log_interval_ms = 10'000;

bool same_node(const Node* known, const Node& self) {
  return known && known->incarnation() == self.incarnation() && known->host() == self.host()
         && known->port() == self.port() && known->hosts() == self.hosts()
         && known->version() == self.version() && known->messages() == self.messages()
         && known->zone() == self.zone() && known->leader_zone() == self.leader_zone();
}

} // namespace

/// A cluster is born once, by the founder with the lowest id, when it has seen that all others are
/// as empty as it is itself. Everybody else, and whoever comes later, joins.
void node_actor::found_cluster() {
  // Peers greet this node while it writes the first map.
  if (founding_ || !directory_.why_apart().empty())
    return;
  auto& self = environment_->self;
  auto say = [this](const std::string& what) {
    if (told_waiting_ms_ != 0 && now_ms() - told_waiting_ms_ < waiting_log_interval_ms)
      return;
    told_waiting_ms_ = now_ms();
    spdlog::info("{}", what);
  };
  if (former_peers_.forbid_founding()) {
    // With --join the operator has said whom to call.
    if (!environment_->joins)
      connect_to(former_peers_.addresses());
    say("the data directory is empty, but this node used to have peers: waiting to rejoin them. To "
        "start a new, empty cluster instead, delete "
        + former_peers_.file().string() + " and restart the node");
    return;
  }
  if (environment_->joins || !self.hosts()) {
    say("waiting for a node of the cluster to respond");
    return;
  }
  auto lowest
    = std::ranges::all_of(environment_->founders, [&](uint32_t id) { return id > self.id(); });
  if (!lowest) {
    say(
      "waiting for the cluster: the node with the lowest id creates it once all nodes are running");
    return;
  }
  for (auto id : environment_->founders) {
    auto peer = std::ranges::find_if(peers_, [id](auto& x) { return x.who.node == id; });
    if (peer == peers_.end()) {
      say("waiting for node " + std::to_string(id)
          + ": a new cluster is created only when all configured nodes are running");
      return;
    }
    // It will send the map.
    if (peer->in_cluster)
      return;
  }
  std::vector<consensus::server> alone{
    {consensus::server_id_of(self.id(), self.incarnation()), consensus::server_role::voter}};
  auto map = newborn_map(environment_->cluster, environment_->replication, environment_->partitions,
                         self, environment_->identity_key);
  if (environment_->keeps_schema)
    update_schema(map);
  storage::write_batch batch;
  batch.put_snapshot(map_address, map.version(), map.SerializeAsString());
  for (uint32_t i = 0; i < environment_->partitions; ++i)
    batch.merge(newborn_rows(group_of(i), alone));
  auto* writer = environment_->replicas_of->writer;
  const auto failed_before = writer->statistics().failed;
  if (writer->submit(std::move(batch), 0) != storage::submitted::queued)
    return;
  spdlog::debug("created cluster {}", environment_->cluster);
  founding_ = founding{std::move(map), failed_before};
  finish_founding();
}

/// The rows are written before anything that a replica writes, and read once they are there. Where
/// the entries of a log are is known last, and of all groups at once.
void node_actor::finish_founding() {
  constexpr std::chrono::milliseconds look_again{1};
  if (environment_->store->log_bounds(group_of(0)).value_or(std::nullopt)) {
    take_map(std::exchange(founding_, std::nullopt)->map);
    start_stored_replicas();
    return;
  }
  auto facts = environment_->replicas_of->writer->statistics();
  if (facts.failed_for_good || facts.failed > founding_->failed_before)
    // Tried again at the next tick, when there may be room.
    founding_.reset();
  else
    run_delayed(look_again, [this] { finish_founding(); });
}

/// Asks to be in the map as it is now: new, emptied, moved, of another version or in another zone.
void node_actor::join() {
  constexpr int64_t interval_ms = 1'000;
  // The map takes one change at a time, and nodes that start together ask together.
  constexpr int64_t after_refusal_ms = 50;
  if (!directory_.why_apart().empty()
      || same_node(find_node(map_, environment_->self.id()), environment_->self)
      || is_removed(map_, environment_->self) || now_ms() < next_join_ms_)
    return;
  next_join_ms_ = now_ms() + interval_ms;
  Request wish;
  *wish.mutable_join()->mutable_node() = environment_->self;
  if (is_controller()) {
    change_map(with_node(map_, environment_->self, false));
    return;
  }
  for (auto& peer : peers_)
    if (peer.who.node != 0 && peer.in_cluster) {
      request(peer.connection, std::chrono::milliseconds{wish_patience_ms}, peer_request{wish})
        .then(
          [this](const Reply& x) {
            if (x.code() == static_cast<uint32_t>(UNAVAILABLE))
              next_join_ms_ = now_ms() + after_refusal_ms;
            else if (x.code() != 0)
              spdlog::error("this node cannot join the cluster: {}", x.text());
          },
          [](const caf::error&) {});
      return;
    }
}

/// A node that was removed ends when it has given back what it had.
void node_actor::end_when_removed() {
  if (is_removed(map_, environment_->self) && environment_->replicas->all().empty())
    environment_->failure->set({CONFLICT, "Node " + std::to_string(environment_->self.id())
                                            + " was removed from the cluster. Empty its data "
                                              "directory to let it join as a new node."});
}

} // namespace touchline::cluster
