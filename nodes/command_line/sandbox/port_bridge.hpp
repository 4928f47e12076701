// Carries real TCP connections on loopback into a simulated world.
#pragma once

#include "nodes/command_line/sandbox/banner_filter.hpp"
#include "nodes/simulation/world/world.hpp"

#include <chrono>

namespace touchline::sandbox {

/// Further connections are closed at once.
inline constexpr size_t max_bridged_connections = 256;

/// A real client is not read while the simulated server has this much left to read.
inline constexpr int64_t max_unread_bytes = 4 * simulated::socket_window_bytes;

/// The world should wait for a client that has this much left to read, as long as it keeps reading.
inline constexpr size_t busy_client_bytes = size_t{1} << 20U;
inline constexpr std::chrono::seconds stalled_client_timeout{1};

/// A connection is closed if its client has more than this left to read.
inline constexpr size_t max_unsent_bytes = size_t{16} << 20U;

struct real_listener {
  storage::file_descriptor socket;
  uint16_t port = 0;
};

/// `address` is IPv4, and port 0 chooses a free one. Throws std::system_error.
real_listener listen_at(const std::string& address, uint16_t port);

class port_bridge {
public:
  struct entrance {
    real_listener listener;
    /// The simulated host for a new connection, or 0 to refuse it.
    std::function<uint32_t()> host;
    uint16_t port = 0;
    /// Whether it refuses other processes. Nodes without certificates trust their peers.
    bool is_private = false;
    /// Whether it carries HTTP, whose pages get the sandbox's banner.
    bool adds_banner = false;
  };

  explicit port_bridge(simulated::world& inside) : world_{inside} {}

  void add(entrance x) { entrances_.push_back(std::move(x)); }

  /// Ignores events that are not about its sockets.
  void take(const simulated::world_event& x);

  /// Waits until a real socket is ready, for at most `timeout_ms`, and serves those that are.
  void exchange(int timeout_ms);

  bool is_waiting_for_client() const;

private:
  struct connection {
    storage::file_descriptor socket;
    std::optional<banner_filter> filter;
    std::string unsent = {};
    std::chrono::steady_clock::time_point last_sent = std::chrono::steady_clock::now();
    /// It is closed when everything has been sent.
    bool has_ended = false;
  };

  void accept(const entrance& at);
  bool receive(uint32_t inner, connection& x);
  void close(uint32_t inner);

  simulated::world& world_;
  std::vector<entrance> entrances_;
  /// By simulated socket.
  std::map<uint32_t, connection> connections_;
};

} // namespace touchline::sandbox
