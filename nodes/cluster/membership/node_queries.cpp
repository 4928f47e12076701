// node_actor: answers the requests of programs and other nodes.
#include "nodes/cluster/membership/node_actor.hpp"

#include "actors/runtime/local_messages.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "nodes/cluster/admin/store_reader.hpp"
#include "nodes/cluster/balance/load_moves.hpp"
#include "nodes/cluster/reads/replica_reads.hpp"
#include "nodes/security/key_fingerprint.hpp"

#include <utility>

namespace touchline::cluster {

namespace {

/// Answers of several actors, collected into one.
struct collection {
  size_t open = 1;
  Reply reply;
  caf::response_promise promise;

  void done() {
    if (--open == 0)
      promise.deliver(std::move(reply));
  }
};

/// A paused replica knows its voters. Otherwise the map is enough to find such a replica.
void add_voters(store_question& to, const std::map<uint32_t, replica_news>& replicas,
                const ClusterMap& map, const peer_table& peers) {
  if (const auto own = replicas.find(to.partition); own != replicas.end())
    to.voters = own->second.paused_voters;
  to.is_paused = !to.voters.empty();
  if (!to.is_paused)
    for (const auto server : servers_of(map, to.partition))
      to.voters.push_back(consensus::node_of(server));
  for (const auto node : to.voters)
    if (auto peer = peers.at(node))
      to.others.push_back(std::move(peer));
}

/// Whether visitors of a gateway wait for the answer.
bool serves_visitors(const AdminRequest& x) {
  return x.has_who_am_i() || x.tail().open_only() || x.tail().in_order();
}

} // namespace

/// What an operator asks, and what only operators may do when a program asks for it.
bool node_actor::is_for_desk(const serve_request& x) const {
  return x.body.has_admin() || (x.who.node == 0 && !x.admitted && need_of(x.body) != need::nothing);
}

caf::result<Reply> node_actor::serve(const serve_request& x) {
  if (is_for_desk(x)) {
    auto promise = make_response_promise();
    promise.delegate(serves_visitors(x.body.admin()) ? gateway_desk_ : desk_, x);
    return promise;
  }
  switch (x.body.kind_case()) {
    case Request::kPartition:
      return serve_partition(x.body.partition());
    case Request::kStatus:
      return serve_status();
    case Request::kGateway:
      return gateways_.serve(x.body, map_);
    case Request::kMap: {
      Reply reply;
      *reply.mutable_map() = map_;
      reply.set_key_fingerprint(nodes::key_fingerprint(map_.identity_key()));
      if (x.who.node == 0)
        reply.mutable_map()->clear_identity_key();
      return reply;
    }
    case Request::kActivity:
      return serve_activity(x.body);
    case Request::kPassivate:
      for (uint32_t i = 0; i < environment_->partitions; ++i)
        if (auto here = environment_->runtime->routes().here(i))
          send(here, actors::passivate_all{});
      return Reply{};
    case Request::kJoin:
      if (x.who.node == 0)
        return failed(FORBIDDEN, "Only nodes can join a cluster; clients cannot.");
      return to_controller(x.body);
    case Request::kChange:
    case Request::kFinishUpgrade:
    case Request::kPurge:
    case Request::kPin:
      return to_controller(x.body);
    default:
      return failed(UNSUPPORTED, "This node's version does not support the request.");
  }
}

caf::result<Reply> node_actor::serve_partition(const PartitionQuery& x) {
  auto replica = x.partition() < environment_->partitions
                   ? environment_->replicas->at(x.partition())
                   : caf::actor{};
  auto nobody
    = failed(UNAVAILABLE, "This node is not the leader of partition "
                            + std::to_string(x.partition()) + ". Send the request to the leader.");
  // A message can be promised an answer once: whoever answers otherwise comes first.
  if (x.about_case() == PartitionQuery::kStore && x.partition() < environment_->partitions) {
    store_question question{x.partition(), x.store()};
    if (!is_led(x.partition()))
      add_voters(question, replica_states_, map_, *environment_->peers);
    auto promise = make_response_promise();
    promise.delegate(reader_, std::move(question));
    return promise;
  }
  if (!replica)
    return nobody;
  auto here = environment_->runtime->routes().here(x.partition());
  if (x.has_read() && environment_->replica_reader) {
    auto promise = make_response_promise();
    promise.delegate(environment_->replica_reader, replica_question{x.partition(), x.read()});
    return promise;
  }
  if (x.about_case() == PartitionQuery::kDropDeadLetter && !here)
    return nobody;
  auto promise = make_response_promise();
  constexpr std::chrono::seconds query_timeout{30};
  auto lost = [promise](const caf::error&) mutable {
    promise.deliver(failed(UNAVAILABLE, "The partition did not respond. Try again."));
  };
  auto refused_or_done = [promise](const refusal& why) mutable { promise.deliver(failed(why)); };
  switch (x.about_case()) {
    case PartitionQuery::kContent:
      request(replica, query_timeout, content_request{x.content()})
        .then([promise](Reply& reply) mutable { promise.deliver(std::move(reply)); }, lost);
      return promise;
    case PartitionQuery::kMembers:
      request(replica, query_timeout, replica_status_query{})
        .then(
          [promise](ReplicaStatus& status) mutable {
            Reply reply;
            *reply.mutable_members() = std::move(status);
            promise.deliver(std::move(reply));
          },
          lost);
      return promise;
    case PartitionQuery::kTransfer:
      request(replica, query_timeout, hand_over{x.transfer().to()}).then(refused_or_done, lost);
      return promise;
    case PartitionQuery::kDropDeadLetter:
      request(here, query_timeout, actors::drop_request{x.drop_dead_letter()})
        .then([promise](const answer& a) mutable { promise.deliver(failed(a.code, a.text)); },
              lost);
      return promise;
    default:
      promise.deliver(failed(UNSUPPORTED, "This node's version does not support the request."));
      return promise;
  }
}

caf::result<Reply> node_actor::serve_status() {
  auto all = std::make_shared<collection>();
  all->promise = make_response_promise();
  auto& status = *all->reply.mutable_status();
  *status.mutable_node() = environment_->self;
  if (const auto* known = find_node(map_, environment_->self.id()))
    status.mutable_node()->set_state(known->state());
  for (auto& peer : peers_)
    if (peer.who.node != 0)
      status.add_connected(peer.who.node);
  for (const auto node : status.connected())
    if (links_.relay_of(node) != 0)
      status.add_relayed(node);
  if (environment_->describe)
    environment_->describe(status);
  for (auto& [partition, state] : replica_states_)
    if (!state.failure.empty())
      status.set_unhealthy(state.failure);
  if (auto trouble = directory_.trouble(); !trouble.empty())
    status.set_unhealthy(trouble);
  *status.mutable_purge() = purge_.status();
  for (auto& x : watch_.troubles().now())
    *status.add_trouble() = x;
  for (auto& [partition, replica] : environment_->replicas->all()) {
    ++all->open;
    request(replica, std::chrono::seconds{5}, replica_status_query{})
      .then(
        [this, all](ReplicaStatus& x) {
          if (const auto* move = load_move_of(map_, x.partition()))
            *x.mutable_load_move() = *move;
          *all->reply.mutable_status()->add_replica() = std::move(x);
          all->done();
        },
        [all](const caf::error&) { all->done(); });
  }
  auto promise = all->promise;
  all->done();
  return promise;
}

caf::result<Reply> node_actor::serve_activity(const Request& question) {
  const actors::activity_query query{question.begun_until_ms(), !question.ignores_store()};
  auto all = std::make_shared<collection>();
  all->promise = make_response_promise();
  auto& sum = *all->reply.mutable_activity();
  sum.set_idle(true);
  for (uint32_t i = 0; i < environment_->partitions; ++i) {
    auto here = environment_->runtime->routes().here(i);
    if (!here)
      continue;
    ++all->open;
    request(here, std::chrono::seconds{5}, query)
      .then(
        [all, i](const actors::activity& x) {
          auto& out = *all->reply.mutable_activity();
          out.set_idle(out.idle() && x.idle);
          out.set_handled(out.handled() + x.handled);
          out.add_partition(i);
          all->done();
        },
        [all](const caf::error&) {
          all->reply.mutable_activity()->set_idle(false);
          all->done();
        });
  }
  auto promise = all->promise;
  all->done();
  return promise;
}

} // namespace touchline::cluster
