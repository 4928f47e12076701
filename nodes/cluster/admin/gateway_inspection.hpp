// Answers operators' questions about gateways and their views.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/node_environment.hpp"

#include <caf/event_based_actor.hpp>

#include <functional>
#include <memory>

namespace touchline::cluster {

/// Whether one gateway answers a question, instead of a partition's leader or all nodes.
bool is_for_one_gateway(const AdminRequest& x);

/// Part of the actor that serves operators. The caller's rights have been checked.
class gateway_inspection {
public:
  using reply_callback = std::function<void(Reply)>;

  /// `node` is the node's own actor.
  gateway_inspection(caf::event_based_actor* self, std::shared_ptr<node_environment> environment,
                     caf::actor node);

  /// Answers a question that `is_for_one_gateway`.
  void find(const AdminRequest& x, const reply_callback& then);

  /// Answers `gateways` for this node.
  void show_own(const reply_callback& then);

  /// Answers `actors` with a page of this node's entities, and its gateway if that matches.
  void add_to_page(const ActorsQuery& query, ActorsPage entities, const reply_callback& then);

private:
  void inspect(const std::string& address, const reply_callback& then);
  void read_view(const ViewRead& read, const reply_callback& then);
  void ask_status(const caf::actor& node, const reply_callback& then);
  void ask(const caf::actor& node, Request request, int64_t timeout_ms, const reply_callback& then);

  caf::event_based_actor* self_;
  std::shared_ptr<node_environment> environment_;
  caf::actor node_;
};

} // namespace touchline::cluster
