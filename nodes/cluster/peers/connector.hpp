// Holds connections to other nodes: calls them, and calls again with back-off when a connection has
// ended. CAF's way to connect may block, so each address has a thread, and a node one of CAF's
// callers for each as well: a black-holed node costs its own threads and nobody else.
#pragma once

#include "nodes/cluster/membership/node_actor.hpp"
#include "nodes/cluster/peers/connection_watch.hpp"

#include <caf/actor_system.hpp>
#include <caf/io/middleman_actor.hpp>

#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace touchline::cluster {

/// While a relay works, a link that keeps failing within this time is tried again after a delay
/// that doubles up to the same time, because each failure interrupts its traffic.
inline constexpr int64_t unstable_link_ms = 30'000;

/// Times of a connector, in milliseconds.
struct connector_options {
  /// Patience with an address that does not answer at all.
  int64_t connect_ms = 1'000;
  /// The same with one that does, until it has said who it is: certificates take some round trips.
  int64_t handshake_ms = 5'000;
  watch_options watch;
  /// The back-off doubles from the first to the second while connections fail or end at once.
  int64_t backoff_min_ms = 50;
  int64_t backoff_max_ms = 2'000;
  bool tls = false;
};

/// Asks for the actor that a process has published at an address. One sentence when nobody answers
/// in time. Looks first whether the address answers at all, which does not block CAF. `caller` is
/// that of the system unless it is given. `gives_up` is asked while the other end says nothing, and
/// ends the wait.
tl::expected<caf::actor, std::string> reach(caf::actor_system& system, const node_address& where,
                                            const connector_options& options,
                                            caf::io::middleman_actor caller = {},
                                            const std::function<bool()>& gives_up = {});

/// Connections to a list of addresses, and the watch over all connections of the process. Thread
/// safe.
class connector {
public:
  /// Introduces itself with `hello`; the connections are those of `environment`. A node to which
  /// `peers` has a direct connection is not called.
  connector(caf::actor_system& system, std::shared_ptr<const peer_environment> environment,
            std::shared_ptr<const peer_table> peers, wire_hello hello,
            const connector_options& options);

  connector(const connector&) = delete;
  connector& operator=(const connector&) = delete;

  /// Ends all connections that it made.
  ~connector();

  /// Holds connections to these addresses from now on, and to others no more.
  void connect_to(const std::vector<node_address>& addresses);

  /// The same, besides those that there are.
  void add(const node_address& address);

  /// Whether the last attempt to reach this address has failed.
  bool has_failed(const node_address& address) const;

private:
  struct target {
    node_address where;
    bool wanted = true;
    bool failed = false;
    /// The connection, while there is one.
    caf::actor peer;
    std::thread thread;
  };

  void hold(target& x);
  caf::io::middleman_actor own_caller() const;
  bool try_once(target& x, const caf::io::middleman_actor& caller);
  void end_if_unwanted(const target& x) const;
  bool pause(const target& x, int64_t ms);
  void note(const node_address& where, const std::string& error);

  caf::actor_system& system_;
  std::shared_ptr<const peer_environment> environment_;
  std::shared_ptr<const peer_table> peers_;
  wire_hello hello_;
  connector_options options_;
  connection_watch watch_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  bool stopping_ = false;
  std::vector<std::unique_ptr<target>> targets_;
  /// Why the newest attempt failed, so that the same reason is logged once.
  std::string last_error_;
};

} // namespace touchline::cluster
