// Finds the route of a request and passes the request to it.
#pragma once

#include "nodes/front/dispatch/message_handler.hpp"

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
      routes_{routes} {}

  /// Calls `reply` once, now or later.
  void handle(http_request request, reply_function reply);

private:
  bool handle_custom(const shared_exchange& x);
  void handle_message(const shared_exchange& x);

  gateway& services_;
  gateway_hooks& hooks_;
  message_handler& messages_;
  const route_list& routes_;
};

} // namespace touchline::front
