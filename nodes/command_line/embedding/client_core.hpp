// What a connected client and a node's own client share: the limit on requests in flight, and the
// thread for callbacks.
#pragma once

#include "nodes/access/league_session.hpp"
#include "nodes/access/query_client.hpp"
#include "nodes/front/client/async_client.hpp"
#include "nodes/front/client/thread_pool.hpp"
#include "touchline/client.hpp"

#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>
#include <optional>

namespace touchline::detail {

/// The highest `client_options::max_in_flight`.
inline constexpr size_t highest_max_in_flight = 65'536;

/// Why a client cannot have these limits, if so.
std::optional<refusal> check_client_limits(std::chrono::milliseconds timeout, size_t max_in_flight);

/// Thread-safe.
class client_core {
public:
  /// With a `session`, it sends through that connection. Otherwise it refuses until `attach`.
  client_core(std::chrono::milliseconds timeout, size_t max_in_flight,
              std::unique_ptr<nodes::league_session> session = nullptr);

  /// Answers the requests in flight with UNAVAILABLE, and runs all waiting callbacks.
  void close();

  /// Sends through a node of this process. The arguments must stay valid until `detach`.
  void attach(caf::actor_system& system, const actors::router& routes, const actors::clock& time,
              const caf::actor& query_relay);

  /// Refuses new requests. Those still in flight after `grace` are answered with UNAVAILABLE.
  void detach(std::chrono::milliseconds grace = {});

  /// Unless it returns a refusal, `request.done` is called exactly once.
  tl::expected<void, refusal> submit(const google::protobuf::Message& message,
                                     client_request request);

  size_t in_flight() const noexcept { return in_flight_; }

private:
  void complete(const client_request& request, const answer& reply);

  const front::async_client_options limits_;
  const std::unique_ptr<nodes::league_session> session_;
  /// Includes requests whose callbacks are waiting, so slow callbacks slow down the senders.
  std::atomic<size_t> in_flight_ = 0;
  front::thread_pool callback_thread_{"callbacks"};
  front::job_queue& callbacks_;
  std::mutex mutex_;
  /// Guarded by `mutex_`.
  std::unique_ptr<front::async_client> sender_;
  std::unique_ptr<nodes::query_client> queries_;
};

} // namespace touchline::detail
