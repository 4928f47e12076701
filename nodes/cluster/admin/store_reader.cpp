#include "nodes/cluster/admin/store_reader.hpp"

#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/admin/query_answer.hpp"

#include <chrono>
#include <utility>

namespace touchline::cluster {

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
  if (waiting_ == max_waiting_questions)
    return failed(OVERLOADED,
                  "Too many queries are waiting for this node's store. Retry in a few seconds.");
  auto replica = replicas_->at(x.partition);
  if (!replica)
    return failed(UNAVAILABLE, "Partition " + std::to_string(x.partition)
                                 + " is no longer on this node. Try again.");
  ++waiting_;
  auto promise = make_response_promise();
  constexpr std::chrono::seconds patience{30};
  request(replica, patience, read_point_query{})
    .then(
      [this, promise, partition = x.partition,
       query = std::move(query)](const refusal& ready) mutable {
        --waiting_;
        if (ready.code != OK) {
          promise.deliver(failed(ready));
          return;
        }
        auto found = nodes::answer_query(store_, query, partition, partitions_);
        if (found.has_entities()) {
          const auto now = time_.read();
          auto& page = *found.mutable_entities();
          page.set_time_ms(now.now_ms);
          page.set_ahead_ms(now.doubt.ahead_ms);
          page.set_behind_ms(now.doubt.behind_ms);
        }
        Reply reply;
        reply.set_store(found.SerializeAsString());
        promise.deliver(std::move(reply));
      },
      [this, promise](const caf::error&) mutable {
        --waiting_;
        promise.deliver(failed(UNAVAILABLE, "The partition did not respond. Try again."));
      });
  return promise;
}

} // namespace touchline::cluster
