// Commands that show whether a simulated cluster serves.
#pragma once

#include "nodes/simulation/simulated_cluster.hpp"
#include "nodes/simulation/workload.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace touchline::simulated {

/// A command that depends on no other.
struct probe {
  std::string id;
  std::string address;
  outgoing_message command;
  int64_t time_ms = 0;
  /// The node that it is sent to; 0 for a random one each time.
  uint32_t node = 0;
  std::optional<int64_t> acknowledged_us = std::nullopt;
  bool is_abandoned = false;
};

using probes = std::vector<std::shared_ptr<probe>>;

std::shared_ptr<probe> make_probe(const simulated_cluster& cluster, const workload& clients,
                                  const std::string& id);

/// Sends it again and again, until it is acknowledged or abandoned.
void send_probe(simulated_cluster& cluster, const std::shared_ptr<probe>& x);

/// Runs the cluster until all are acknowledged, or abandons the rest after `limit_us` and returns
/// false.
bool await_probes(simulated_cluster& cluster, const probes& sent, int64_t limit_us);

} // namespace touchline::simulated
