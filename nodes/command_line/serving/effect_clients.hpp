// The clients through which a node's effects send messages.
#pragma once

#include "nodes/command_line/serving/background_tasks.hpp"

#include <memory>
#include <stop_token>

namespace touchline::nodes {

/// An abandoned attempt can outlive its node, so its client uses the node only while this exists.
class effect_clients {
public:
  explicit effect_clients(const task_host& host);
  effect_clients(const effect_clients&) = delete;
  effect_clients& operator=(const effect_clients&) = delete;

  /// Waits for the messages in progress, so ask their attempts to stop first.
  ~effect_clients();

  std::shared_ptr<entity_client> make(std::stop_token stop) const;

private:
  struct shared_node;
  class attempt_client;

  std::shared_ptr<shared_node> node_;
};

} // namespace touchline::nodes
