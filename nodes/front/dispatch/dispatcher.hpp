// Finds the route of a request and passes the request to it.
#pragma once

#include "nodes/front/dispatch/message_handler.hpp"
#include "nodes/front/dispatch/shared_reads.hpp"

namespace touchline::front {

/// Thread safe; never blocks.
class dispatcher {
public:
  /// All must outlive it. `routes` must be complete before the first request.
  dispatcher(gateway& services, gateway_hooks& hooks, message_handler& messages,
             const route_list& routes)
    : services_{services},
      hooks_{hooks},
      messages_{messages},
      routes_{routes},
      shared_{services, std::bind_front(&dispatcher::pass_to_route, this)} {}

  /// Calls `reply` once, now or later.
  void handle(http_request request, reply_function reply);

  /// Call it when the server has stopped, before the services close.
  void close() { shared_.close(); }

private:
  bool pass_to_route(const shared_exchange& x);
  bool handle_custom(const shared_exchange& x, bool& is_shared);
  void handle_message(const shared_exchange& x, bool& is_shared);

  gateway& services_;
  gateway_hooks& hooks_;
  message_handler& messages_;
  const route_list& routes_;
  shared_reads shared_;
};

} // namespace touchline::front
