#include "nodes/access/embedded_node.hpp"

#include "messages/runtime/catalogue.hpp"
#include "nodes/cluster/cluster.pb.h"

#include <algorithm>
#include <cstdio>

namespace touchline::nodes {

tl::expected<std::unique_ptr<embedded_node>, refusal> embedded_node::start(
  const configuration& config, bool has_door) {
  std::unique_ptr<embedded_node> out{new embedded_node};
  out->started_ms_ = actors::system_clock().steady_ms();
  auto node = cluster_node::start({.config = config, .join = std::nullopt, .has_door = has_door});
  if (!node)
    return tl::unexpected{node.error()};
  out->node_ = std::move(*node);
  return out;
}

tl::expected<cluster::Reply, refusal> embedded_node::ask(const cluster::Request& request) const {
  return node_->ask(request);
}

std::string embedded_node::summary() const {
  const auto& metrics = node_->runtime().metrics();
  std::string out = "Messages handled\n";
  for (auto& message : catalogue_data::messages())
    if (auto count = metrics.handled[message.number - 1]->value(); count > 0)
      out += "  " + message.name + std::string(30 - std::min<size_t>(message.name.size(), 29), ' ')
             + std::to_string(count) + '\n';
  auto elapsed = actors::system_clock().steady_ms() - started_ms_;
  char seconds[32];
  std::snprintf(seconds, sizeof seconds, "%.2f", static_cast<double>(elapsed) / 1000.0);
  auto line = [&out](const std::string& name, const std::string& value) {
    out += name + std::string(32 - name.size(), ' ') + value + '\n';
  };
  line("Records committed", std::to_string(metrics.records->value()));
  const auto written = node_->writer_statistics();
  line("Disk syncs", std::to_string(written.transactions + written.journal_records));
  line("Restarts",
       std::to_string(metrics.entity_restarts->value() + metrics.partition_restarts->value()));
  line("Dead letters", std::to_string(metrics.dead_letters->value()));
  line("Elapsed", std::string{seconds} + " s");
  return out;
}

} // namespace touchline::nodes
