// The addresses of gateways, which are actors but not entities.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace touchline {

inline constexpr std::string_view gateway_prefix = "front/";

/// "front/2" for the gateway of node 2.
inline std::string gateway_address(uint32_t node) {
  return std::string{gateway_prefix} + std::to_string(node);
}

inline bool is_gateway_address(std::string_view address) {
  return address.starts_with(gateway_prefix);
}

/// Why a gateway has no history or earlier states.
inline std::string gateway_has_no_records(const std::string& address) {
  return address
         + " is the address of a gateway, which has no records. Use `inspect` in the shell to see "
           "its current state.";
}

/// Why a gateway cannot be restarted, unloaded or deleted.
inline std::string gateway_runs_with_node(const std::string& address) {
  return address
         + " is the address of a gateway, which starts and stops with its node. Restart the node, "
           "or remove its front role to turn the gateway off.";
}

} // namespace touchline
