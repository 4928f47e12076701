// Sends a program's queries to a gateway, through a node.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/access/league_access.hpp"

#include <caf/actor.hpp>

#include <memory>
#include <optional>

namespace touchline::nodes {

/// The pause before a query is sent again while no gateway can answer it.
inline constexpr int64_t query_retry_ms = 100;

/// The actor through which `access` reaches gateways.
caf::actor query_relay_of(league_access& access);

/// Thread safe. Its owner limits the number of queries in flight.
class query_client {
public:
  /// A node in this process gives queries the rights of `holder`, or else an operator's. Any other
  /// node uses the rights of the connection. The system of `relay` must outlive the client.
  query_client(const caf::actor& relay, int64_t timeout_ms, std::optional<Grant> holder = {});
  query_client(const query_client&) = delete;
  query_client& operator=(const query_client&) = delete;

  /// Answers the queries in flight with UNAVAILABLE.
  ~query_client();

  /// Calls `done` once, on any thread. It must not block. The text of a successful answer is a
  /// warning, or empty.
  void ask(const message_info& info, const google::protobuf::Message& query, bool is_linearizable,
           actors::answer_callback done);

  size_t in_flight() const;

private:
  class open_queries;

  const std::optional<Grant> holder_;
  const std::shared_ptr<open_queries> open_;
  caf::actor actor_;
};

/// Sends one query, and waits until it is answered or `access` stops waiting.
answer ask_gateway(league_access& access, const message_info& info,
                   const google::protobuf::Message& query, bool is_linearizable,
                   const std::optional<Grant>& holder = {});

} // namespace touchline::nodes
