// The commands `pin`, `unpin` and `transfer`, for the shell and the command line.
#pragma once

#include "nodes/access/cluster_questions.hpp"
#include "nodes/reports/report.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace touchline::reports {

/// Sets and cancels pins on behalf of an operator. After setting one, it waits a few seconds for
/// the node to take over, and reports how far that has come.
class pin_commands {
public:
  /// `unpin` is the command that cancels a pin, as its user types it.
  pin_commands(nodes::cluster_access& access, nodes::cluster_questions& questions,
               std::string unpin);

  /// Pins an entity's partition, and lists the other entities in it.
  report_result pin(const std::string& address, uint32_t node);

  /// Pins a partition. Where nothing can be pinned, it only hands over leadership.
  report_result transfer(uint64_t partition, uint32_t node);

  report_result unpin(const std::string& address);
  report_result unpin(uint64_t partition);

private:
  tl::expected<uint32_t, refusal> partition_of(const std::string& address);
  tl::expected<cluster::ClusterMap, refusal> map_with(uint64_t partition);
  report_result set_pin(const cluster::ClusterMap& before, uint32_t partition, uint32_t node);
  report_result hand_over(const cluster::ClusterMap& map, uint32_t partition, uint32_t node);
  cluster::PinState await_leader(uint32_t partition, uint32_t node);

  nodes::cluster_access& access_;
  nodes::cluster_questions& questions_;
  std::string unpin_;
};

} // namespace touchline::reports
