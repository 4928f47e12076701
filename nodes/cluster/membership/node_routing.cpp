// node_actor: tracks the leader of each partition and routes messages to it.
#include "nodes/cluster/membership/node_actor.hpp"

#include "messages/runtime/codec.hpp"

#include <algorithm>

namespace touchline::cluster {

void node_actor::learn_leader(uint32_t partition, uint64_t term, uint32_t node) {
  if (partition >= leaders_.size() || term < leaders_[partition].term
      || (term == leaders_[partition].term && node == leaders_[partition].node))
    return;
  leaders_[partition] = {term, node};
  route(partition);
  leaders_changed_ = true;
  spread_news(true);
}

void node_actor::route(uint32_t partition) {
  auto node = leaders_[partition].node;
  caf::actor way;
  if (node != 0 && node != environment_->self.id())
    way = environment_->peers->at(node);
  // Whoever sends to a partition that is led by nobody is told so, here.
  if (!way)
    way = caf::actor{this};
  environment_->runtime->routes().set_elsewhere(partition, std::move(way));
}

/// Why a message cannot reach its partition now.
refusal node_actor::no_leader(uint32_t partition) const {
  auto state = replica_states_.find(partition);
  if (state != replica_states_.end() && !state->second.failure.empty()) {
    // Where others take over, callers need no room on this disk: they try again.
    auto alone = servers_of(map_, partition).size() <= 1;
    const auto& x = state->second;
    if (x.disk_full && alone)
      return {DISK_FULL, x.failure + advice_on_full_disk};
    return {x.files_lost && alone ? STORAGE_FAILED : UNAVAILABLE, x.failure + '.'};
  }
  return {
    UNAVAILABLE,
    "Partition " + std::to_string(partition) + " has no leader that node "
      + std::to_string(environment_->self.id())
      + " can reach. Either an election is in progress or the partition has lost its quorum."};
}

/// A message for an entity whose partition has no leader: only somebody outside wants an answer.
void node_actor::refuse(const caf::message& content) {
  if (number_of_message(content) == 0)
    return;
  const auto& head = content.get_as<header>(0);
  auto from = caf::actor_cast<caf::actor>(current_sender());
  if (!head.from_outside() || !from)
    return;
  caf::anon_send(from, refused(head.id, head.request,
                               no_leader(environment_->runtime->routes().index_of(head.to))));
}

/// A replica knows best whether it follows somebody; without one, whoever leads says whether he
/// does still.
bool node_actor::is_led(uint32_t partition) const {
  if (auto own = replica_states_.find(partition);
      own != replica_states_.end() && environment_->replicas->at(partition))
    return own->second.leader != 0;
  return is_led_by_peer(partition);
}

bool node_actor::is_led_by_peer(uint32_t partition) const {
  auto leader = std::ranges::find_if(
    peers_, [node = leaders_[partition].node](auto& x) { return node != 0 && x.who.node == node; });
  return leader != peers_.end()
         && std::ranges::find(leader->leaderless, partition) == leader->leaderless.end();
}

} // namespace touchline::cluster
