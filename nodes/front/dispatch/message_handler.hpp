// Turns a request into a message of the catalogue, sends it, and turns the answer into a response.
#pragma once

#include "nodes/front/api/kept_texts.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/dispatch/gateway_hooks.hpp"

#include <cstdint>
#include <string>

namespace touchline::front {

/// Thread safe; never blocks.
class message_handler {
public:
  /// Both must outlive it.
  message_handler(gateway& services, gateway_hooks& hooks) : services_{services}, hooks_{hooks} {}

  /// Serves an authenticated exchange whose `where` is a route of the catalogue. It checks the
  /// message's permissions.
  void serve(const shared_exchange& x);

private:
  void begin_command(const shared_exchange& x);
  void send_command(const shared_exchange& x, std::string id);
  void check_account_deletion(const shared_exchange& x, std::string id);
  void check_condition(const shared_exchange& x, std::string id);
  void ask(const shared_exchange& x, std::string id);
  void send_read(const shared_exchange& x);
  void take_answer(const shared_exchange& x, const answer& reply, int64_t retry_after_ms);
  void finish_command(const shared_exchange& x, const answer& reply);
  void finish_query(const shared_exchange& x, const answer& reply);
  void finish_read(const shared_exchange& x, const answer& reply);
  void finish_with_stamp(const shared_exchange& x, const answer& reply);

  gateway& services_;
  gateway_hooks& hooks_;
  kept_texts texts_;
};

} // namespace touchline::front
