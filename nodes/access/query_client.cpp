#include "nodes/access/query_client.hpp"

#include "nodes/access/connect_access.hpp"
#include "nodes/access/embedded_access.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/peers/peer_messages.hpp"
#include "nodes/cluster/replicas/replica_messages.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>

#include <future>
#include <map>
#include <mutex>
#include <utility>

namespace touchline::nodes {

namespace {

answer refused_query(ErrorCode code, std::string text) {
  return cluster::refused({}, 0, {code, std::move(text)});
}

answer answer_of_gateway(cluster::Reply& reply) {
  const auto code = static_cast<ErrorCode>(reply.code());
  if (code == UNSUPPORTED)
    return refused_query(code, "The nodes' version does not support queries. Upgrade them first.");
  if (code != OK)
    return refused_query(code, reply.text());
  auto& x = *reply.mutable_gateway();
  return {{}, static_cast<ErrorCode>(x.code()), x.text(), std::move(*x.mutable_body()), 0, false};
}

} // namespace

/// What the callers and the actor share.
class query_client::open_queries {
public:
  open_queries(caf::actor relay, int64_t timeout_ms)
    : relay_{std::move(relay)},
      timeout_ms_{timeout_ms} {}

  uint64_t add(cluster::Request request, actors::answer_callback done) {
    const std::lock_guard guard{mutex_};
    all_[++last_] = {std::move(request), std::move(done), now_ms() + timeout_ms_, {}};
    return last_;
  }

  size_t size() const {
    const std::lock_guard guard{mutex_};
    return all_.size();
  }

  /// Runs in the actor `self`, which alone changes and removes entries.
  void attempt(caf::event_based_actor* self, uint64_t id) {
    auto& x = find(id);
    const std::chrono::milliseconds left{x.until_ms - now_ms()};
    if (left.count() <= 0)
      return finish(id, refused_query(DEADLINE_EXCEEDED, "The query was not answered within "
                                                           + std::to_string(timeout_ms_) + " ms."
                                                           + x.last_error));
    const auto retry = [self, id, &x] {
      const auto delay_ms = std::clamp<int64_t>(x.until_ms - now_ms(), 0, query_retry_ms);
      self->delayed_anon_send(self, std::chrono::milliseconds{delay_ms}, id);
    };
    self->request(relay_, left, cluster::peer_request{x.request})
      .then(
        [this, id, &x, retry](cluster::Reply& reply) {
          if (reply.code() != static_cast<uint32_t>(UNAVAILABLE))
            return finish(id, answer_of_gateway(reply));
          x.last_error = " The last error was: " + reply.text();
          retry();
        },
        [retry](const caf::error&) { retry(); });
  }

  /// Call it after the actor has ended.
  void close() {
    while (!all_.empty())
      finish(all_.begin()->first,
             refused_query(UNAVAILABLE, "The client was closed before the query was answered."));
  }

private:
  struct entry {
    cluster::Request request;
    actors::answer_callback done;
    int64_t until_ms = 0;
    std::string last_error;
  };

  static int64_t now_ms() { return actors::system_clock().steady_ms(); }

  entry& find(uint64_t id) {
    const std::lock_guard guard{mutex_};
    return all_.at(id);
  }

  void finish(uint64_t id, const answer& reply) {
    std::unique_lock guard{mutex_};
    const auto finished = all_.extract(id);
    guard.unlock();
    finished.mapped().done(reply);
  }

  const caf::actor relay_;
  const int64_t timeout_ms_;
  mutable std::mutex mutex_;
  std::map<uint64_t, entry> all_;
  uint64_t last_ = 0;
};

caf::actor query_relay_of(league_access& access) {
  if (const auto* connected = dynamic_cast<const cluster_access*>(&access))
    return connected->query_relay();
  return dynamic_cast<embedded_access&>(access).node().host().query_relay();
}

query_client::query_client(const caf::actor& relay, int64_t timeout_ms, std::optional<Grant> holder)
  : holder_{std::move(holder)},
    open_{std::make_shared<open_queries>(relay, timeout_ms)} {
  actor_
    = relay->home_system().spawn([open = open_](caf::event_based_actor* self) -> caf::behavior {
        return {[self, open](uint64_t id) { open->attempt(self, id); }};
      });
}

query_client::~query_client() {
  const caf::scoped_actor self{actor_->home_system()};
  self->send_exit(actor_, caf::exit_reason::user_shutdown);
  self->wait_for(actor_);
  open_->close();
}

void query_client::ask(const message_info& info, const google::protobuf::Message& query,
                       bool is_linearizable, actors::answer_callback done) {
  if (is_linearizable)
    return done(
      refused_query(INVALID_ARGUMENT, info.name
                                        + " does not read a single entity, so it cannot be "
                                          "linearizable. Send it with the default consistency."));
  cluster::Request request;
  auto& x = *request.mutable_gateway();
  x.mutable_query()->set_message(info.number);
  x.mutable_query()->set_body(query.SerializeAsString());
  x.set_is_operator(!holder_);
  if (holder_)
    x.set_grant(holder_->SerializeAsString());
  caf::anon_send(actor_, open_->add(std::move(request), std::move(done)));
}

size_t query_client::in_flight() const {
  return open_->size();
}

answer ask_gateway(league_access& access, const message_info& info,
                   const google::protobuf::Message& query, bool is_linearizable,
                   const std::optional<Grant>& holder) {
  constexpr std::chrono::milliseconds step{50};
  std::promise<answer> promised;
  auto reply = promised.get_future();
  query_client sender{query_relay_of(access), access.sending().deadline_ms, holder};
  sender.ask(info, query, is_linearizable, [&promised](const answer& x) { promised.set_value(x); });
  while (reply.wait_for(step) != std::future_status::ready)
    if (auto why = access.failure())
      return cluster::refused({}, 0, std::move(*why));
  return reply.get();
}

} // namespace touchline::nodes
