// Free loopback ports for the demo's cluster.
#pragma once

#include "storage/file_descriptor.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <string>

namespace touchline::demo {

/// The demo's nodes have the ids 1 to this number.
inline constexpr uint32_t node_count = 3;

/// A block of ports that no other demo takes while this object lives, even if a node is down.
class demo_ports {
public:
  /// Takes the first block whose ports are all free.
  static tl::expected<demo_ports, std::string> reserve();

  uint16_t of_gateway(uint32_t node) const { return static_cast<uint16_t>(first_ + node); }
  uint16_t of_node(uint32_t node) const { return of_gateway(node_count + node); }

  /// The gateways' ports as the setting front.listen takes them, such as "1010{id}".
  std::string gateway_pattern() const;

private:
  demo_ports(uint16_t first, storage::file_descriptor claim);

  bool are_free() const;

  uint16_t first_;
  /// Bound to the first port, which nothing else uses.
  storage::file_descriptor claim_;
};

} // namespace touchline::demo
