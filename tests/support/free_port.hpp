// Ports for the nodes and fronts of tests.
#pragma once

#include <cstdint>
#include <random>
#include <stdexcept>

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

namespace touchline::testing {

/// A socket of this type that is bound to a port of every address; -1 when it cannot be.
inline int bound_socket(int type, uint16_t port) {
  const auto descriptor = ::socket(AF_INET, type | SOCK_CLOEXEC, 0);
  sockaddr_in where{};
  where.sin_family = AF_INET;
  where.sin_port = htons(port);
  if (::bind(descriptor, reinterpret_cast<sockaddr*>(&where), sizeof where) == 0)
    return descriptor;
  ::close(descriptor);
  return -1;
}

/// Takes a port that nobody listens on and no test has taken, until this process ends. That nobody
/// listens is not enough: the node of another test may be about to start, or be down for a while.
/// The UDP port of the same number is the mark, for tests/support/free_ports.mjs as well.
inline bool take_port(uint16_t port) {
  if (bound_socket(SOCK_DGRAM, port) < 0)
    return false;
  const auto probe = bound_socket(SOCK_STREAM, port);
  return probe >= 0 && ::close(probe) == 0;
}

/// Takes some port. Below those that the kernel gives to outgoing connections: a node that is
/// started again must find its own free. Also below the fixed ports of the stored clusters.
inline uint16_t free_port() {
  static std::mt19937 draws{static_cast<uint32_t>(::getpid()) * 2'654'435'761U};
  constexpr int attempts = 1'000;
  for (int i = 0; i < attempts; ++i) {
    auto port = static_cast<uint16_t>(std::uniform_int_distribution<>{12'000, 22'999}(draws));
    if (take_port(port))
      return port;
  }
  throw std::runtime_error{"no port is free"};
}

} // namespace touchline::testing
