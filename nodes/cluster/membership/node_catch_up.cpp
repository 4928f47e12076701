// node_actor: finds out when this node has caught up, for the readiness check.
#include "nodes/cluster/membership/node_actor.hpp"

#include <algorithm>

namespace touchline::cluster {

/// Once it has caught up, a node stays ready without a quorum, because it can still serve public
/// pages and no other node could do better.
std::string node_actor::check_readiness() {
  const auto& self = environment_->self;
  if (!directory_.why_apart().empty())
    return "This node is quarantined.";
  if (const auto* known = find_node(map_, self.id());
      !known || known->incarnation() != self.incarnation())
    return "This node is not a member of the cluster.";
  for (const auto& [partition, state] : replica_states_)
    if (!state.failure.empty() && is_led_by_peer(partition))
      return "This node's replica of partition " + std::to_string(partition) + " has stopped.";
  auto why = why_cut_off();
  if (!why.empty())
    return why;
  for (uint32_t i = 0; i < environment_->partitions && !has_caught_up_; ++i) {
    const auto is_placed_here
      = std::ranges::count(servers_of(map_, i), environment_->replicas_of->self) > 0;
    if (is_placed_here ? catch_ups_[i].is_done : is_led(i))
      continue;
    why = "This node has not caught up with partition " + std::to_string(i) + " yet.";
    if (is_placed_here)
      measure_catch_up(i);
  }
  // Any node may soon lead a partition, and DNS caches can keep two new nodes apart for a while.
  constexpr int64_t peer_wait_ms = 45'000;
  const auto has_waited
    = [this](const known_peer& x) { return now_ms() - x.since_ms > peer_wait_ms; };
  if (environment_->pattern && !has_caught_up_ && std::ranges::none_of(peers_, has_waited))
    for (const auto id : environment_->founders)
      if (!peers_.empty() && !environment_->peers->at(id))
        why = "This node is not connected to node " + std::to_string(id) + " yet.";
  has_caught_up_ = why.empty();
  return why;
}

/// Compares the replica with what its leader had committed a moment ago. Under load, it would
/// never reach the leader's present index.
void node_actor::measure_catch_up(uint32_t partition) {
  constexpr std::chrono::milliseconds max_lag{5'000};
  auto& progress = catch_ups_[partition];
  const auto replica = environment_->replicas->at(partition);
  if (!replica || progress.is_asking || !is_led(partition))
    return;
  const auto give_up = [&progress](const caf::error&) { progress.is_asking = false; };
  progress.is_asking = true;
  if (const auto leader = environment_->peers->at(leaders_[partition].node);
      leader && now_ms() >= progress.valid_until_ms) {
    Request question;
    question.mutable_partition()->set_partition(partition);
    question.mutable_partition()->set_members(true);
    request(leader, max_lag, peer_request{std::move(question)})
      .then(
        [&progress, until_ms = now_ms() + max_lag.count()](const Reply& x) {
          progress.is_asking = false;
          if (x.members().role() != "leader")
            return;
          progress.index = x.members().commit_index();
          progress.valid_until_ms = until_ms;
        },
        give_up);
    return;
  }
  request(replica, max_lag, replica_status_query{})
    .then(
      [this, &progress](const ReplicaStatus& x) {
        const auto is_level
          = now_ms() < progress.valid_until_ms && x.commit_index() >= progress.index;
        progress.is_asking = false;
        progress.is_done = x.has_vote() && !x.installing() && (is_level || x.role() == "leader");
      },
      give_up);
}

} // namespace touchline::cluster
