#include "nodes/cluster/reads/replica_reader.hpp"

#include "actors/runtime/entities/tenant_loader.hpp"
#include "actors/runtime/partitions/placement.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/admin/query_answer.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/node_messages.hpp"
#include "nodes/telemetry/shown_metrics.hpp"

#include <caf/telemetry/metric_registry.hpp>

#include <algorithm>
#include <chrono>
#include <utility>

namespace touchline::cluster {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds progress_interval{4};
constexpr milliseconds election_poll_interval{50};
/// For the leader's commit index, and for each answer of the local replica.
constexpr milliseconds progress_timeout{1'000};
constexpr int64_t store_wait_ms = 1'000;
/// Another node may wait for an election before it answers.
constexpr milliseconds forward_timeout{election_patience_ms + 1'000};
/// For how long a node is left alone that was silent, or is too old to answer.
constexpr int64_t avoid_node_ms = 10'000;

} // namespace

replica_reader::replica_reader(caf::actor_config& config,
                               std::shared_ptr<const node_environment> environment,
                               actors::entity_kinds kinds)
  : event_based_actor{config},
    environment_{std::move(environment)},
    copies_{*environment_->store, std::move(kinds), environment_->guard},
    partitions_(environment_->partitions) {
  // The store outlives this actor.
  environment_->connections->running->fetch_add(1);
}

caf::behavior replica_reader::make_behavior() {
  set_error_handler([](caf::error&) {});
  return {[this](replica_question& x) {
            const bool is_local = static_cast<bool>(x.done);
            if (!is_local)
              x.done = [promise = make_response_promise()](Reply reply) mutable {
                promise.deliver(std::move(reply));
              };
            take(std::move(x), is_local);
            return caf::delegated<Reply>{};
          },
          [this](forget_copies) { copies_.clear(); },
          [this](ClusterMap& x) {
            map_ = std::move(x);
            // The copies may hold people who have been erased.
            if (std::exchange(purge_, map_.purge().number()) != map_.purge().number())
              copies_.clear();
          }};
}

void replica_reader::on_exit() {
  partitions_.clear();
  copies_.clear();
  environment_->connections->running->fetch_sub(1);
}

void replica_reader::take(replica_question question, bool may_forward) {
  const auto partition = question.partition;
  if (partition >= partitions_.size() || !environment_->replicas->at(partition)) {
    if (may_forward)
      return forward(question, 0);
    return question.done(failed(UNAVAILABLE, "This node has no replica of the partition."));
  }
  if (waiting_ >= max_waiting_replica_reads) {
    count("overloaded");
    return question.done(
      failed(OVERLOADED, "Too many reads are waiting for this node's replicas."));
  }
  ++waiting_;
  partitions_[partition].waiting.push_back(std::move(question));
  begin_round(partition);
}

/// Each gateway reads an entity at one replica, so that the others need no copy of it.
void replica_reader::forward(const replica_question& question, std::size_t attempt) {
  const auto hosts = servers_of(map_, question.partition);
  const auto first = std::hash<std::string>{}(question.read.address()) + environment_->self.id();
  for (; attempt < hosts.size(); ++attempt) {
    const auto node = consensus::node_of(hosts[(first + attempt) % hosts.size()]);
    const auto peer = environment_->peers->at(node);
    if (!peer || now_ms() < avoided_until_ms_[node])
      continue;
    Request out;
    out.mutable_partition()->set_partition(question.partition);
    *out.mutable_partition()->mutable_read() = question.read;
    const auto try_next = [this, question, attempt, node](bool avoids_node) {
      if (avoids_node)
        avoided_until_ms_[node] = now_ms() + avoid_node_ms;
      forward(question, attempt + 1);
    };
    request(peer, forward_timeout, peer_request{std::move(out)})
      .then(
        [try_next, done = question.done](Reply& reply) {
          const auto code = static_cast<ErrorCode>(reply.code());
          if (reply.has_read() || code == DEADLINE_EXCEEDED)
            done(std::move(reply));
          else
            try_next(code == UNSUPPORTED);
        },
        [try_next](const caf::error&) { try_next(true); });
    return;
  }
  question.done(failed(UNAVAILABLE, "No replica of partition " + std::to_string(question.partition)
                                      + " can answer the read."));
}

// -- a round --------------------------------------------------------------------------------------

void replica_reader::begin_round(uint32_t partition) {
  auto& x = partitions_[partition];
  if (!x.current.reads.empty() || x.waiting.empty())
    return;
  if (x.loader.empty())
    x.loader = actors::loader_address(partition, environment_->partitions);
  x.current = {std::exchange(x.waiting, {}), now_ms()};
  ask_leader(partition);
}

bool replica_reader::knows_leader(uint32_t partition) const {
  const auto node = environment_->replicas_of->signals->at(partition).leader.load();
  return node == environment_->self.id() || (node != 0 && environment_->peers->at(node));
}

void replica_reader::ask_leader(uint32_t partition) {
  const auto wait_for = [this, partition](std::optional<commit_target> target) {
    auto& x = partitions_[partition].current;
    x.target = target;
    x.until_ms = now_ms() + replica_catch_up_ms;
    poll(partition);
  };
  const auto node = environment_->replicas_of->signals->at(partition).leader.load();
  if (node == environment_->self.id())
    return wait_for(commit_target{});
  const auto peer = node == 0 ? caf::actor{} : environment_->peers->at(node);
  if (!peer)
    return wait_for(std::nullopt);
  Request question;
  question.mutable_partition()->set_partition(partition);
  question.mutable_partition()->set_members(true);
  request(peer, progress_timeout, peer_request{std::move(question)})
    .then(
      [wait_for](const Reply& reply) {
        const auto& status = reply.members();
        wait_for(status.role() == "leader"
                   ? std::optional{commit_target{status.term(), status.commit_index()}}
                   : std::nullopt);
      },
      [wait_for](const caf::error&) { wait_for(std::nullopt); });
}

void replica_reader::poll(uint32_t partition, uint64_t apply_to) {
  const auto replica = environment_->replicas->at(partition);
  if (!replica)
    return fail_round(partition, "has left this node");
  request(replica, progress_timeout,
          progress_query{partitions_[partition].changes.seen(), apply_to})
    .then([this, partition](const replica_progress& x) { take_progress(partition, x); },
          [this, partition](const caf::error&) { fail_round(partition, "did not respond"); });
}

void replica_reader::poll_again(uint32_t partition) {
  run_delayed(progress_interval, [this, partition] { poll(partition); });
}

void replica_reader::take_progress(uint32_t partition, const replica_progress& progress) {
  auto& x = partitions_[partition].current;
  auto& changes = partitions_[partition].changes;
  if (!progress.is_readable || !changes.take(progress, now_ms())) {
    changes = {};
    return fail_round(partition, "is stopped or is installing a snapshot");
  }
  if (!x.needed && changes.seen() < progress.committed)
    return now_ms() < x.until_ms ? poll(partition) : fail_round(partition, "is too far behind");
  if (!x.needed) {
    if (!is_settled(partition, progress))
      return;
    const auto needed = needed_entry(partition, progress);
    x.needed = needed;
    x.until_ms = now_ms() + store_wait_ms;
    if (needed > progress.applied)
      return poll(partition, needed);
  }
  if (progress.applied >= x.needed)
    answer_round(partition, progress);
  else if (now_ms() < x.until_ms)
    poll_again(partition);
  else
    fail_round(partition, "has a slow disk");
}

/// Whether the replica is either confirmed or stale. If neither, the round waits or fails.
bool replica_reader::is_settled(uint32_t partition, const replica_progress& progress) {
  const auto& x = partitions_[partition].current;
  const auto now = now_ms();
  if (x.target) {
    const auto [term, index] = *x.target;
    // A new leader knows what is committed only once an entry of its own term is.
    if (term == 0 ? progress.leads : progress.commit_term >= term && progress.committed >= index)
      return true;
    if (now < x.until_ms) {
      poll_again(partition);
      return false;
    }
  }
  const bool has_leader = knows_leader(partition);
  const bool is_recent = now - progress.up_to_date_ms < election_patience_ms;
  const bool may_wait = now - x.began_ms < (has_leader ? 1 : 2) * election_patience_ms;
  if (!x.target && !has_leader && !is_recent && progress.up_to_date_ms > 0)
    return true;
  // An election may be under way.
  if (may_wait && (has_leader ? !x.target : progress.up_to_date_ms > 0))
    run_delayed(election_poll_interval, [this, partition] { ask_leader(partition); });
  else
    fail_round(partition, "has not caught up with a leader");
  return false;
}

uint64_t replica_reader::needed_entry(uint32_t partition, const replica_progress& progress) const {
  const auto& x = partitions_[partition];
  auto out = x.changes.last_change_of(x.loader);
  for (const auto& question : x.current.reads) {
    const auto& address = question.read.address();
    // A list can be changed by any entry.
    out = std::max(out, address.empty() ? progress.committed : x.changes.last_change_of(address));
  }
  return out;
}

void replica_reader::answer_round(uint32_t partition, const replica_progress& progress) {
  const auto& x = partitions_[partition];
  const auto& replicas = *environment_->replicas_of;
  if (!replicas.purge->may_serve || replicas.purge->is_held_back)
    return fail_round(partition, "may hold erased data");
  const auto locks = actors::read_tenant_locks(*environment_->store, x.loader);
  if (!locks)
    return fail_round(partition, "cannot read its store");
  const auto stale_ms = x.current.target ? 0 : now_ms() - progress.up_to_date_ms;
  const auto reply_to = [&](const ReplicaRead& question) {
    if (stale_ms > question.max_stale_ms())
      return failed(DEADLINE_EXCEEDED, "Partition " + std::to_string(partition)
                                         + " has no leader, and its replica is too stale.");
    auto found = read(partition, question, *locks, progress.content_version);
    if (!found)
      return failed(found.error());
    if (replicas.signals->at(partition).content_version != progress.content_version)
      return failed(UNAVAILABLE, "The replica was replaced while it was being read.");
    found->set_stale_ms(stale_ms);
    found->set_node(environment_->self.id());
    Reply reply;
    *reply.mutable_read() = std::move(*found);
    return reply;
  };
  const auto* role = progress.leads ? "leader" : "follower";
  const auto* outcome = stale_ms > 0 ? "stale" : role;
  std::map<std::string, Reply> replies;
  for (const auto& question : x.current.reads) {
    const auto [at, is_new] = replies.try_emplace(question.read.SerializeAsString());
    if (is_new)
      at->second = reply_to(question.read);
    count(at->second.has_read() ? outcome : "declined");
    question.done(at->second);
  }
  nodes::show_gauge(system(), "entity-copies", "Read-only copies of entities in memory.",
                    copies_.size());
  end_round(partition);
}

tl::expected<ReplicaAnswer, refusal> replica_reader::read(uint32_t partition,
                                                          const ReplicaRead& question,
                                                          const TenantLocks& locks,
                                                          uint64_t content_version) {
  const auto partitions = environment_->partitions;
  if (nodes::StoreQuery query; question.message() == 0 && query.ParseFromString(question.store())) {
    ReplicaAnswer out;
    out.set_body(
      nodes::answer_query(*environment_->store, query, partition, partitions).SerializeAsString());
    return out;
  }
  if (actors::partition_of(question.address(), partitions) != partition)
    return tl::unexpected{refusal{INVALID_ARGUMENT, "The entity is in another partition."}};
  if (const auto* lock = actors::find_lock(locks, policy().tenant_of(question.address()))) {
    const auto why = actors::tenant_locked(lock->tenant());
    return to_replica_answer({{}, why.code, why.text, {}});
  }
  // During an upgrade, two versions can compute different states from the same events.
  if (const auto* leader
      = find_node(map_, environment_->replicas_of->signals->at(partition).leader.load());
      leader && leader->id() != environment_->self.id()
      && leader->version() != environment_->self.version() && knows_leader(partition))
    return tl::unexpected{refusal{UNAVAILABLE, "The leader runs another version."}};
  header head;
  head.time_ms = environment_->time->now_ms();
  if (const auto in_use = environment_->runtime->routes().revisions();
      !in_use.includes(current_revisions())) {
    head.revision = in_use.application;
    head.runtime_revision = in_use.runtime;
  }
  auto out = copies_.read(question, std::move(head), content_version);
  if (out && out->position() < question.min_position())
    return tl::unexpected{refusal{UNAVAILABLE, "The replica has not reached the position."}};
  return out;
}

void replica_reader::fail_round(uint32_t partition, const std::string& why) {
  const auto reply = failed(UNAVAILABLE, "The replica of partition " + std::to_string(partition)
                                           + ' ' + why + '.');
  for (const auto& question : partitions_[partition].current.reads) {
    count("declined");
    question.done(reply);
  }
  end_round(partition);
}

void replica_reader::end_round(uint32_t partition) {
  waiting_ -= std::exchange(partitions_[partition].current, {}).reads.size();
  begin_round(partition);
}

void replica_reader::count(std::string_view outcome) {
  system()
    .metrics()
    .counter_family("touchline", "replica-reads", {"outcome"},
                    "Reads of this node's replicas: answered as leader, follower or stale; "
                    "declined; or overloaded.",
                    "1", true)
    ->get_or_add({{"outcome", outcome}})
    ->inc();
}

} // namespace touchline::cluster
