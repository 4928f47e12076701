// Takes a query through the application's hooks and its pool, for HTTP clients and programs alike.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"

#include <functional>
#include <memory>

namespace touchline::front {

class gateway_hooks;

/// For an exchange whose caller has the query's permission. Calls `then` on any thread with the
/// filtered reply, or refuses the exchange. Does not block.
void dispatch_query(gateway& services, gateway_hooks& hooks, const shared_exchange& x,
                    const std::function<void(const answer&)>& then);

/// A query from the shell or a C++ client.
struct program_query {
  uint32_t number = 0;
  /// The serialised message.
  std::string body;
  /// The rights of the authenticated caller, as stored. The hooks complete them.
  Grant who;
  /// The caller may send every message, and counts as an operator.
  bool has_all_rights = false;
  /// Where it came from, for the log.
  std::string peer = {};
};

/// For `is_incomplete`, see `view_reader`. Must not block.
using program_query_callback = std::function<void(const answer& reply, bool is_incomplete)>;

/// Checks the permission and dispatches the query. Calls `done` once, on any thread.
void dispatch_program_query(gateway& services, gateway_hooks& hooks, program_query asked,
                            const program_query_callback& done);

} // namespace touchline::front
