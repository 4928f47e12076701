// What a server needs from whoever runs it: its own process, or a program that embeds it.
#pragma once

#include "messages/runtime/error.hpp"
#include "nodes/cluster/companion.hpp"
#include "nodes/configuration/configuration.hpp"

#include <cstdint>

namespace touchline::nodes {

class log_exporter;

/// The parts of a server that has started.
struct running_server {
  cluster_node& node;
  /// Null if it has no HTTP gateway.
  companion* gateway = nullptr;
  const configuration& config;
  /// 0 for a single server.
  uint32_t id = 0;

  /// Reopens the log file and reloads the certificates.
  void reload() const;
};

/// Why `server_host::watch` returned.
enum class server_end : uint8_t { stop, failure, restart, restart_empty };

/// The server calls these functions on the one thread that runs it.
class server_host {
public:
  server_host() = default;
  server_host(const server_host&) = delete;
  server_host& operator=(const server_host&) = delete;
  virtual ~server_host() = default;

  /// True if the server must stop, now or within `timeout_ms`.
  virtual bool wait_for_stop(int timeout_ms) = 0;

  /// The server cannot start yet, and will try again.
  virtual void on_delay(const refusal& why) = 0;

  /// The server is about to end. CONFLICT means that starting it again will not help.
  virtual void on_failure(const refusal& why) = 0;

  /// Lets a server run until it must stop or restart, or fails.
  server_end watch(const running_server& server, const log_exporter& logs);

protected:
  /// `server` stays valid until `on_end`.
  virtual void on_start(const running_server& server) = 0;

  /// Called a few times a second.
  virtual void on_poll(const running_server& server) = 0;

  virtual void on_end(server_end why) = 0;
};

} // namespace touchline::nodes
