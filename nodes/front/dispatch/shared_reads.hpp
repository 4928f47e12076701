// Lets visitors who send the same request at the same time share one response. See
// docs/adr/0126-http-threads-and-shared-responses.md.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"

#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <unordered_map>
#include <vector>

namespace touchline::front {

/// No request waits for an equal one that has been under way for longer than this.
inline constexpr std::chrono::milliseconds max_shared_read_age{100};

/// Requests that arrive while an equal one is under way wait for it to end. One of them is then
/// handled for all, so no response is older than its request. Thread safe.
class shared_reads {
public:
  /// Handles a request. True if the response is the same whichever visitor has asked.
  using route_function = std::function<bool(const shared_exchange&)>;

  shared_reads(gateway& services, route_function route);

  /// Passes the request to its route, or lets it wait for a shared response.
  void handle(const shared_exchange& x);

  /// Drops the waiting requests. Call it when the server has stopped.
  void close();

private:
  struct queue;
  using exchanges = std::vector<shared_exchange>;

  bool join(const std::string& key, const shared_exchange& x);
  bool start(const std::shared_ptr<queue>& equal, const shared_exchange& x, exchanges sharing);
  void start_next(const std::shared_ptr<queue>& equal);
  void send_to_all(const exchanges& all, const std::string& operation, const http_response& out);

  gateway& services_;
  const route_function route_;
  std::mutex mutex_;
  /// A request has several queues only while its responses are slow.
  std::unordered_multimap<std::string, std::shared_ptr<queue>> queues_;
};

} // namespace touchline::front
