#include "nodes/cluster/admin/store_reader.hpp"

#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/admin/query_answer.hpp"

#include <chrono>
#include <utility>

namespace touchline::cluster {

namespace {

constexpr std::chrono::seconds read_timeout{30};

peer_request store_request(uint32_t partition, std::string query) {
  Request out;
  out.mutable_partition()->set_partition(partition);
  out.mutable_partition()->set_store(std::move(query));
  return {std::move(out)};
}

Reply describe_paused_log(const storage::result<paused_replica>& replica) {
  if (!replica)
    return failed(UNAVAILABLE, replica.error().text);
  nodes::StoreReply found;
  found.mutable_paused_log()->set_last_term(replica->end.first);
  found.mutable_paused_log()->set_last_index(replica->end.second);
  Reply reply;
  reply.set_store(found.SerializeAsString());
  return reply;
}

} // namespace

store_reader::store_reader(caf::actor_config& config,
                           std::shared_ptr<const peer_environment> connections,
                           std::shared_ptr<const replica_table> replicas,
                           const storage::store& store, uint32_t partitions,
                           const actors::clock& time, caf::actor background)
  : event_based_actor{config},
    connections_{std::move(connections)},
    replicas_{std::move(replicas)},
    store_{store},
    partitions_{partitions},
    time_{time},
    background_{std::move(background)} {
  // The store outlives this actor.
  connections_->running->fetch_add(1);
}

void store_reader::on_exit() {
  background_ = nullptr;
  connections_->running->fetch_sub(1);
}

caf::behavior store_reader::make_behavior() {
  set_error_handler([](caf::error&) {});
  return {[this](const store_question& x) { return serve(x); }};
}

caf::result<Reply> store_reader::serve(const store_question& x) {
  nodes::StoreQuery query;
  if (!query.ParseFromString(x.query))
    return failed(INVALID_ARGUMENT, "The store query cannot be parsed.");
  if (background_ && (query.is_background() || query.has_entities())) {
    auto promise = make_response_promise();
    promise.delegate(background_, x);
    return promise;
  }
  if (query.wants_paused_log())
    return describe_paused_log(read_paused(x));
  if (waiting_ >= max_waiting_questions)
    return failed(OVERLOADED,
                  "Too many queries are waiting for this node's store. Retry in a few seconds.");
  auto promise = make_response_promise();
  auto replica = replicas_->at(x.partition);
  if (!replica) {
    serve_without_leader(x, query,
                         {UNAVAILABLE, "This node has no replica of partition "
                                         + std::to_string(x.partition) + ". Try again."},
                         promise);
    return promise;
  }
  ++waiting_;
  request(replica, read_timeout, read_point_query{})
    .then(
      [this, promise, x, query = std::move(query)](const refusal& ready) mutable {
        --waiting_;
        if (ready.code == OK)
          promise.deliver(answer_from(store_, query, x.partition));
        else
          serve_without_leader(x, query, ready, promise);
      },
      [this, promise](const caf::error&) mutable {
        --waiting_;
        promise.deliver(failed(UNAVAILABLE, "The partition did not respond. Try again."));
      });
  return promise;
}

Reply store_reader::answer_from(const storage::store& from, const nodes::StoreQuery& query,
                                uint32_t partition) const {
  auto found = nodes::answer_query(from, query, partition, partitions_);
  if (found.has_entities()) {
    const auto now = time_.read();
    auto& page = *found.mutable_entities();
    page.set_time_ms(now.now_ms);
    page.set_ahead_ms(now.doubt.ahead_ms);
    page.set_behind_ms(now.doubt.behind_ms);
  }
  Reply reply;
  reply.set_store(found.SerializeAsString());
  return reply;
}

// -- paused replicas ------------------------------------------------------------------------------

/// Looks for the newest log among a partition's paused replicas.
struct store_reader::paused_poll {
  store_question question;
  nodes::StoreQuery query;
  refusal why;
  caf::response_promise promise;
  size_t open = 1;
  size_t paused = 0;
  log_end newest = {};
  /// Null for this node.
  caf::actor holder = {};
};

storage::result<paused_replica> store_reader::read_paused(const store_question& x) {
  if (!x.is_paused)
    return tl::unexpected<storage::storage_error>{
      {storage::error_code::closed, "the replica is not paused"}};
  constexpr std::chrono::seconds cached_for{10};
  if (paused_.empty())
    run_delayed(cached_for, [this] { paused_.clear(); });
  return paused_.read(x.partition);
}

/// The log of a partition's only voter holds exactly what is committed. With more voters, the
/// newest log of enough paused ones holds at least that.
void store_reader::serve_without_leader(const store_question& x, const nodes::StoreQuery& query,
                                        const refusal& why, caf::response_promise promise) {
  if (x.voters.empty() || (x.voters.size() > 1 && !query.accepts_uncommitted()))
    return promise.deliver(failed(why));
  const auto poll = std::make_shared<paused_poll>(paused_poll{x, query, why, std::move(promise)});
  ++waiting_;
  if (const auto own = read_paused(x)) {
    ++poll->paused;
    poll->newest = own->end;
  }
  nodes::StoreQuery question;
  question.set_wants_paused_log(true);
  question.set_is_background(true);
  constexpr std::chrono::seconds poll_timeout{5};
  for (const auto& other : x.others) {
    ++poll->open;
    request(other, poll_timeout, store_request(x.partition, question.SerializeAsString()))
      .then(
        [this, poll, other](const Reply& reply) {
          if (nodes::StoreReply found;
              found.ParseFromString(reply.store()) && found.has_paused_log()) {
            ++poll->paused;
            const log_end end{found.paused_log().last_term(), found.paused_log().last_index()};
            if (end > poll->newest) {
              poll->newest = end;
              poll->holder = other;
            }
          }
          end_poll(*poll);
        },
        [this, poll](const caf::error&) { end_poll(*poll); });
  }
  end_poll(*poll);
}

void store_reader::end_poll(paused_poll& poll) {
  if (--poll.open > 0)
    return;
  --waiting_;
  const auto& x = poll.question;
  // Every quorum must include one of them.
  if (2 * poll.paused < x.voters.size())
    return poll.promise.deliver(failed(poll.why));
  if (poll.holder) {
    request(poll.holder, read_timeout, store_request(x.partition, x.query))
      .then([promise = poll.promise](Reply& reply) mutable { promise.deliver(std::move(reply)); },
            [promise = poll.promise, why = poll.why](const caf::error&) mutable {
              promise.deliver(failed(why));
            });
    return;
  }
  const auto own = read_paused(x);
  auto reply = own ? answer_from(*own->content, poll.query, x.partition) : Reply{};
  poll.promise.deliver(own && paused_.is_current(x.partition) ? std::move(reply)
                                                              : failed(poll.why));
}

} // namespace touchline::cluster
