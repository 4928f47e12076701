// Says what an answer of the cluster lacks.
#pragma once

#include <string>
#include <string_view>

namespace touchline::shell {

/// `cause` and the numbers as a line; empty if there are none.
std::string incomplete_text(std::string_view cause, const auto& numbers) {
  std::string out;
  for (const auto x : numbers)
    out += (out.empty() ? "The output is incomplete because " + std::string{cause} + ": " : ", ")
           + std::to_string(x);
  return out.empty() ? out : out + ".\n";
}

std::string missing_nodes_text(const auto& unreached) {
  return incomplete_text("these nodes are not responding", unreached);
}

std::string missing_partitions_text(const auto& partitions) {
  return incomplete_text("these partitions have no leader", partitions);
}

} // namespace touchline::shell
