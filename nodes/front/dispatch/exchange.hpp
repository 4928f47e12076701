// One HTTP request, from its arrival to its response.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "nodes/front/api/custom_route.hpp"
#include "nodes/front/api/operation_response.hpp"
#include "nodes/front/client/consistency.hpp"
#include "nodes/front/client/thread_pool.hpp"
#include "nodes/front/front_configuration.hpp"
#include "nodes/front/operations/front_metrics.hpp"
#include "nodes/front/operations/request_trace.hpp"

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace touchline::front {

/// A request and what is known about it so far. Used by one thread at a time.
struct exchange {
  http_request request;
  reply_function reply;
  front_metrics& metrics;
  request_trace trace;
  const front_configuration& config;
  std::chrono::steady_clock::time_point began = std::chrono::steady_clock::now();
  /// For metrics and the log.
  std::string operation = "none";
  /// The route of the catalogue, if the request is for a message.
  route_match where = {};
  /// The parameters in the path of a hand-written route.
  path_match path = {};
  /// The caller's rights, once authenticated.
  std::optional<Grant> holder = {};
  /// A viewer may ask for this.
  bool is_reading = false;
  /// The response is the one that every visitor gets.
  bool is_for_everybody = false;
  /// See gateway_hooks::take_url_credential; empty for none.
  std::string url_credential = {};
  /// See event_request.
  bool is_event_source = false;
  std::shared_ptr<google::protobuf::Message> message = {};
  /// Nothing for JSON.
  std::optional<rendering> shown = {};
  /// The command's id was derived from the ETag that its sender saw.
  bool is_conditional = false;
  /// The command's id was extended with the account's name.
  bool has_own_id = false;
  /// About the command's body, for the reply.
  std::vector<std::string> warnings = {};
  /// Of a GET or HEAD.
  read_requirement wanted = {};
  /// For how long no leader has confirmed what the response rests on; 0 if it is up to date.
  int64_t stale_ms = 0;
  /// A query's reply lacks the rows of an unreadable entity.
  bool is_incomplete = false;
  /// Is told of a refusal, for a caller that does not use HTTP; may be empty.
  std::function<void(const problem&)> on_refusal = {};
  /// The rate limit has already let the request in.
  bool is_counted = false;

  /// Sends the response. Call this or `refuse` exactly once.
  void respond(http_response out);

  /// The last step of `respond`, for a response that has all of its headers.
  void send(http_response out);

  /// Responds with an error, and logs it if access was denied.
  void refuse(const problem& why);

  /// The caller, as records name it.
  origin sender() const;
};

using shared_exchange = std::shared_ptr<exchange>;

/// "https://shop.example": the server as the client knows it. Empty if the request does not say.
std::string origin_of(const exchange& x);

/// Makes a response. May block.
using blocking_handler = std::function<http_response(exchange&)>;

/// Responds with what `job` returns, or with OVERLOADED if the queue is full.
void run_on(job_queue& queue, const shared_exchange& x, blocking_handler job);

/// A route's handler that calls `run_on`.
route_handler on_queue(job_queue& queue, blocking_handler job);

} // namespace touchline::front
