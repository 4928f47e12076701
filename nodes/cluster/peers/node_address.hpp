// Where a node is to be found.
#pragma once

#include <compare>
#include <cstdint>
#include <string>

namespace touchline::cluster {

struct node_address {
  /// 0 when it is not known who is there.
  uint32_t node = 0;
  std::string host;
  uint16_t port = 0;

  friend auto operator<=>(const node_address&, const node_address&) = default;
};

} // namespace touchline::cluster
