// node_actor: starts, observes and removes the replicas of this node.
#include "nodes/cluster/membership/node_actor.hpp"

#include "nodes/telemetry/shown_metrics.hpp"

#include <caf/telemetry/metric_registry.hpp>

#include <algorithm>
#include <utility>

namespace touchline::cluster {

void node_actor::start_stored_replicas() {
  auto groups = environment_->store->groups();
  if (!groups)
    return;
  for (auto& group : *groups)
    if (auto partition = partition_of_group(group); partition
                                                    && *partition < environment_->partitions
                                                    && !environment_->replicas->at(*partition))
      start_replica(*partition);
}

/// It comes to life with its first message, when notices of the writer find it.
void node_actor::start_replica(uint32_t partition) {
  if (!directory_.why_apart().empty())
    return;
  auto replica = spawn<replica_actor, caf::lazy_init>(
    std::shared_ptr<const replica_environment>{environment_->replicas_of}, partition,
    ++generation_);
  actors::watch(replica, "replica of partition " + std::to_string(partition),
                environment_->failure);
  environment_->replicas->set(partition, replica);
  send(replica, placement_of(partition));
}

void node_actor::replica_said(const replica_news& x) {
  show(x);
  if (x.dissolved) {
    environment_->replicas->set(x.partition, nullptr);
    replica_states_.erase(x.partition);
    return;
  }
  replica_states_[x.partition] = x;
  const auto has_others = !environment_->founders.empty() || map_.node_size() > 1;
  if (x.damaged && environment_->life.mark() != 0 && environment_->replication > 1 && has_others) {
    directory_.stand_apart(x.failure);
    stand_apart();
    return;
  }
  if (x.disk_failed)
    for (auto& [partition, replica] : environment_->replicas->all())
      send(replica, disk_failure{x.failure});
  // A server stays up with lost files, because it has the only way to read them.
  const auto is_paused = x.disk_full || (x.files_lost && !environment_->watched_directory.empty());
  if (!x.failure.empty() && !is_paused && environment_->alone)
    environment_->failure->set({STORAGE_FAILED, x.failure + '.'});
  if (x.leader != 0)
    learn_leader(x.partition, x.term, consensus::node_of(x.leader));
}

/// In the metrics. A replica that is gone, or takes no part, knows no leader.
void node_actor::show(const replica_news& x) {
  nodes::show_gauge(system(), x.partition, "replica-leader",
                    "Id of the node that leads the partition, or 0 if it has no leader.",
                    consensus::node_of(x.leader));
  nodes::show_gauge(system(), x.partition, "replica-term",
                    "Current Raft term of the partition's replica.", x.term);
  auto known = replica_states_.find(x.partition);
  auto before = known == replica_states_.end() ? 0 : known->second.term;
  system()
    .metrics()
    .counter_family("touchline", "elections", {"partition"}, "New Raft terms seen by this replica.",
                    "1", true)
    ->get_or_add({{"partition", std::to_string(x.partition)}})
    ->inc(before > 0 && x.term > before ? static_cast<int64_t>(x.term - before) : 0);
}

/// What its replicas would say is not to be relied on.
void node_actor::stand_apart() {
  for (auto& [partition, replica] : environment_->replicas->all()) {
    environment_->replicas->set(partition, nullptr);
    send_exit(replica, caf::exit_reason::user_shutdown);
  }
  replica_states_.clear();
}

/// A replica that the map wants elsewhere goes when the others know that it has gone.
void node_actor::dissolve_superfluous() {
  const bool may_ask = now_ms() - asked_members_ms_ >= news_interval_ms;
  for (auto& [partition, replica] : environment_->replicas->all()) {
    auto& state = replica_states_[partition];
    auto wanted = servers_of(map_, partition);
    auto self = environment_->replicas_of->self;
    if (wanted.empty() || std::ranges::find(wanted, self) != wanted.end()
        || leaders_[partition].node == environment_->self.id())
      continue;
    if (state.expelled) {
      send(replica, dissolve{});
      continue;
    }
    // It may not have heard of its removal: its group does not speak to it any more.
    auto leader = environment_->peers->at(leaders_[partition].node);
    if (!leader || !may_ask)
      continue;
    asked_members_ms_ = now_ms();
    Request question;
    question.mutable_partition()->set_partition(partition);
    question.mutable_partition()->set_members(true);
    request(leader, std::chrono::milliseconds{wish_patience_ms}, peer_request{std::move(question)})
      .then(
        [this, partition, node = environment_->self.id()](const Reply& x) {
          auto is_self = [node](uint32_t id) { return id == node; };
          const auto& members = x.members();
          auto here = environment_->replicas->at(partition);
          if (here && x.code() == 0 && members.role() == "leader"
              && std::ranges::none_of(members.voters(), is_self)
              && std::ranges::none_of(members.standbys(), is_self))
            send(here, dissolve{});
        },
        [](const caf::error&) {});
  }
}

} // namespace touchline::cluster
