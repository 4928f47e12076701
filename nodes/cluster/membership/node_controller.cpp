// node_actor: changes the cluster map while it leads partition 0.
#include "nodes/cluster/membership/node_actor.hpp"

#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/membership/leader_pins.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/cluster/membership/schema.hpp"

#include <algorithm>
#include <utility>

namespace touchline::cluster {

namespace {

/// Before a change of the map that was proposed and did not happen is proposed again.
constexpr int64_t proposal_patience_ms = 3'000;
/// The same without an election since. The proposal is then only slow, and not lost.
constexpr int64_t slow_proposal_timeout_ms = 60'000;

Reply reply_to_change(const ClusterMap& map) {
  Reply reply;
  if (map.has_purge())
    *reply.mutable_purge() = map.purge();
  return reply;
}

} // namespace

bool node_actor::is_controller() const {
  return !leaders_.empty() && leaders_[0].node == environment_->self.id() && map_.version() > 0;
}

caf::result<Reply> node_actor::to_controller(const Request& x) {
  if (is_controller()) {
    // A node that has just started may not have put its own version into the map yet.
    if (const auto& self = environment_->self; x.has_finish_upgrade())
      return change_map(with_node(map_, self, false).and_then([&](ClusterMap map) {
        // Release 0.4.0 leaves a node's entry as it is after a rollback to the same version.
        for (auto& node : *map.mutable_node())
          for (const auto& peer : peers_)
            if (peer.who.node == node.id() && peer.runtime_revision != 0)
              node.set_runtime_revision(peer.runtime_revision);
        return with_finished_upgrade(std::move(map), self);
      }));
    if (x.has_purge())
      return change_map(with_purge(map_, x.purge(), environment_->time->now_ms()));
    if (x.change().max_node() != 0)
      return change_map(with_max_node(map_, x.change().max_node()));
    const auto is_there = [this](const Node& node) {
      return node.id() == environment_->self.id() || !is_gone(node.id(), node.incarnation());
    };
    if (x.has_change())
      return change_map(with_wish(map_, x.change(), is_there));
    if (x.has_pin())
      return change_map(with_pin(map_, x.pin(), is_there));
    const auto& node = x.join().node();
    const auto* known = find_node(map_, node.id());
    return change_map(with_node(map_, node, known && is_gone(node.id(), known->incarnation())));
  }
  auto controller = leaders_.empty() ? caf::actor{} : environment_->peers->at(leaders_[0].node);
  if (!controller || x.forwarded())
    return failed(UNAVAILABLE, "Partition 0, which stores the cluster map, has no leader that this "
                               "node can reach. Retry in a few seconds.");
  auto onward = x;
  onward.set_forwarded(true);
  auto promise = make_response_promise();
  request(controller, std::chrono::milliseconds{2 * wish_patience_ms},
          peer_request{std::move(onward)})
    .then([promise](Reply& reply) mutable { promise.deliver(std::move(reply)); },
          [promise](const caf::error&) mutable {
            promise.deliver(
              failed(UNAVAILABLE, "The cluster controller did not respond. Try again."));
          });
  return promise;
}

bool node_actor::is_gone(uint32_t node, uint32_t incarnation) const {
  return std::ranges::none_of(peers_, [&](auto& peer) {
    return peer.who.node == node && peer.who.incarnation == incarnation;
  });
}

bool node_actor::is_changing_map() const {
  const auto timeout_ms
    = leaders_[0].term == proposed_term_ ? slow_proposal_timeout_ms : proposal_patience_ms;
  return proposed_version_ > map_.version() && now_ms() - proposed_ms_ < timeout_ms;
}

/// One change at a time: the next one begins when the one before is in the map.
caf::result<Reply> node_actor::change_map(tl::expected<ClusterMap, refusal> next) {
  if (!next)
    return failed(next.error());
  if (next->version() == map_.version())
    return reply_to_change(map_);
  if (is_changing_map())
    return failed(UNAVAILABLE, "Another cluster change is in progress. Try again.");
  auto replica = environment_->replicas->at(0);
  if (!replica)
    return failed(UNAVAILABLE, "This node is no longer the leader of partition 0. Try again.");
  // An overdue proposal may still commit, and this one would then replace it. So it must not be
  // confirmed any more, and the two need different versions.
  answer_wishes(true);
  next->set_version(std::max(next->version(), proposed_version_ + 1));
  if (environment_->keeps_schema)
    update_schema(*next, revisions_in_use(*next));
  storage::write_batch batch;
  batch.put_snapshot(map_address, next->version(), next->SerializeAsString());
  proposed_version_ = next->version();
  proposed_term_ = leaders_[0].term;
  proposed_ms_ = now_ms();
  send(replica, map_proposal{batch.encode()});
  auto promise = make_response_promise();
  wishes_.push_back({next->version(), promise, now_ms() + wish_patience_ms});
  return promise;
}

/// Most new schemas arrive with the change that records a node's new version. This covers a new
/// build of the same version, and a controller that was upgraded last.
void node_actor::keep_schema() {
  if (!environment_->keeps_schema || !is_controller() || schema_kept_version_ == map_.version()
      || is_changing_map())
    return;
  auto next = map_;
  if (!update_schema(next, revisions_in_use(next))) {
    schema_kept_version_ = map_.version();
    return;
  }
  next.set_version(next.version() + 1);
  change_map(std::move(next));
}

void node_actor::answer_wishes(bool gives_up) {
  auto now = now_ms();
  for (auto at = wishes_.begin(); at != wishes_.end();) {
    if (at->version <= map_.version())
      at->promise.deliver(reply_to_change(map_));
    else if (gives_up || now > at->until_ms)
      at->promise.deliver(failed(
        UNAVAILABLE,
        "The change was not confirmed in time. Check whether it took effect before you retry."));
    else {
      ++at;
      continue;
    }
    at = wishes_.erase(at);
  }
}

} // namespace touchline::cluster
