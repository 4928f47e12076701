#include "server/demo/demo_ports.hpp"

#include <fmt/format.h>

#include <utility>

#include <netinet/in.h>
#include <sys/socket.h>

namespace touchline::demo {

namespace {

/// Below the ports of outgoing connections, which could take a node's port while it is down.
constexpr uint16_t lowest_port = 10'100;
constexpr uint16_t highest_port = 11'999;

/// A gateway's port ends in the id of its node.
constexpr uint16_t ports_in_block = 10;

/// Empty if the port is in use. `as_server` ignores closed connections, as a node does.
storage::file_descriptor bind_loopback(uint16_t port, bool as_server) {
  storage::file_descriptor socket{::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  const int reuses = as_server ? 1 : 0;
  ::setsockopt(socket.get(), SOL_SOCKET, SO_REUSEADDR, &reuses, sizeof reuses);
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(port);
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  if (::bind(socket.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
    return {};
  return socket;
}

} // namespace

demo_ports::demo_ports(uint16_t first, storage::file_descriptor claim)
  : first_{first},
    claim_{std::move(claim)} {}

tl::expected<demo_ports, std::string> demo_ports::reserve() {
  for (auto first = lowest_port; first < highest_port; first += ports_in_block)
    if (demo_ports ports{first, bind_loopback(first, false)}; ports.claim_ && ports.are_free())
      return ports;
  return tl::unexpected{
    fmt::format("The demo found no free ports between {} and {} on 127.0.0.1. Stop the programs "
                "that use them.",
                lowest_port, highest_port)};
}

std::string demo_ports::gateway_pattern() const {
  return std::to_string(first_ / ports_in_block) + "{id}";
}

bool demo_ports::are_free() const {
  for (uint32_t node = 1; node <= node_count; ++node)
    if (!bind_loopback(of_gateway(node), true) || !bind_loopback(of_node(node), true))
      return false;
  return true;
}

} // namespace touchline::demo
