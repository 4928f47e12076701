// Lets an application follow a server's process, including the times when no node is running.
#pragma once

#include "messages/runtime/error.hpp"

namespace touchline::nodes {

class cluster_node;

/// Created before the data directory is opened, and destroyed after it is closed. The server's
/// thread calls these functions, so they must not block. No other thread may log before the first
/// call, because the log is still being set up.
class server_observer {
public:
  virtual ~server_observer() = default;

  /// The server cannot start yet, and will try again.
  virtual void on_delay(const refusal& why) = 0;

  /// The process is about to exit with an error.
  virtual void on_failure(const refusal& why) = 0;

  /// `node` stays valid until `on_end`. Another node may start after that.
  virtual void on_start(cluster_node& node) = 0;
  virtual void on_end() = 0;
};

} // namespace touchline::nodes
