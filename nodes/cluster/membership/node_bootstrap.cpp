// node_actor: founds a cluster, joins one, and stops after its removal.
#include "nodes/cluster/membership/node_actor.hpp"

#include "nodes/cluster/membership/map_revisions.hpp"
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
         && known->runtime_revision() == self.runtime_revision() && known->zone() == self.zone()
         && known->leader_zone() == self.leader_zone();
}

} // namespace

void node_actor::log_waiting(const std::string& what) {
  if (told_waiting_ms_ != 0 && now_ms() - told_waiting_ms_ < waiting_log_interval_ms)
    return;
  told_waiting_ms_ = now_ms();
  spdlog::info("{}", what);
}

/// A configured node that is down, or whose name does not resolve, may hold data.
bool node_actor::are_all_others_empty() {
  // It will send the map, even if the configuration does not list it.
  if (std::ranges::any_of(peers_, [](auto& x) { return x.who.node != 0 && x.in_cluster; }))
    return false;
  const auto is_connected = [this](uint32_t id) {
    return std::ranges::any_of(peers_, [id](auto& x) { return x.who.node == id; });
  };
  if (const auto absent = std::ranges::find_if_not(environment_->founders, is_connected);
      absent != environment_->founders.end()) {
    log_waiting("waiting for node " + std::to_string(*absent)
                + ": a new cluster is created only when all configured nodes are running");
    return false;
  }
  const auto& later = environment_->later_nodes;
  if (later.empty())
    return true;
  connect_to(later);
  const auto unknown = std::ranges::find_if(later, [&](const node_address& x) {
    return !is_connected(x.node) && !environment_->is_unreachable(x);
  });
  if (unknown != later.end())
    log_waiting("checking that " + unknown->host + " has no data before creating a cluster");
  return unknown == later.end();
}

/// A cluster is born once, by the founder with the lowest id, when it has seen that all others are
/// as empty as it is itself. Everybody else, and whoever comes later, joins.
void node_actor::found_cluster() {
  // Peers greet this node while it writes the first map.
  if (founding_ || !directory_.why_apart().empty())
    return;
  auto& self = environment_->self;
  if (former_peers_.forbid_founding()) {
    // With --join the operator has said whom to call.
    if (!environment_->joins)
      connect_to(former_peers_.addresses());
    log_waiting(
      "the data directory is empty, but this node used to have peers: waiting to rejoin them. To "
      "start a new, empty cluster instead, delete "
      + former_peers_.file().string() + " and restart the node");
    return;
  }
  if (environment_->joins || !self.hosts()) {
    log_waiting("waiting for a node of the cluster to respond");
    return;
  }
  auto lowest
    = std::ranges::all_of(environment_->founders, [&](uint32_t id) { return id > self.id(); });
  if (!lowest) {
    log_waiting(
      "waiting for the cluster: the node with the lowest id creates it once all nodes are running");
    return;
  }
  if (!are_all_others_empty())
    return;
  std::vector<consensus::server> alone{
    {consensus::server_id_of(self.id(), self.incarnation()), consensus::server_role::voter}};
  auto map = newborn_map(environment_->cluster, environment_->replication, environment_->partitions,
                         self, environment_->identity_key);
  if (environment_->keeps_schema)
    update_schema(map, revisions_in_use(map));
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

/// A node that was removed ends when it has given back what it had. A node of a pattern would only
/// be started again, so it waits until it is stopped or a resize readmits it.
void node_actor::end_when_removed() {
  if (!is_removed(map_, environment_->self) || !environment_->replicas->all().empty())
    return;
  if (!environment_->pattern)
    environment_->failure->set({CONFLICT, "Node " + std::to_string(environment_->self.id())
                                            + " was removed from the cluster. Empty its data "
                                              "directory to let it join as a new node."});
  else if (std::ranges::count(map_.readmitted(), environment_->replicas_of->self) == 0)
    log_waiting(
      "this node was removed from the cluster; stop it, or readmit it with `nodes resize`");
  else if (!environment_->wants_renewal->exchange(true))
    spdlog::info("this node was readmitted, so it is moving its old data aside and joining again");
}

} // namespace touchline::cluster
