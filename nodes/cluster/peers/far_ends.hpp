// The other ends of a node's connections, for the moment when none of its actors can speak to them.
#pragma once

#include <caf/actor.hpp>
#include <caf/exit_reason.hpp>

#include <atomic>
#include <map>
#include <mutex>

namespace touchline::cluster {

/// Why a stalled node ends the actors at the other ends. Every release understands an exit.
inline constexpr auto stalled_exit = caf::exit_reason::out_of_workers;

/// The network's thread goes on in a stalled node, so its connections look alive, and everybody
/// would wait for answers that do not come. Thread safe.
class far_ends {
public:
  /// `near` is the actor of the connection in this process.
  void add(caf::actor_id near, caf::actor far, bool is_node);
  void remove(caf::actor_id near);

  /// Whether that process is a node of the cluster, and no mere program.
  bool is_node(const caf::node_id& process) const;

  /// Whether that process has completed a handshake.
  bool is_known(const caf::node_id& process) const;

  /// A node that stalls tells all other ends to give their connections up.
  void set_stalled(bool stalled);
  bool is_stalled() const { return stalled_; }

private:
  struct far_end {
    caf::actor actor;
    bool is_node = false;
  };

  mutable std::mutex mutex_;
  std::map<caf::actor_id, far_end> ends_;
  std::atomic<bool> stalled_ = false;
};

} // namespace touchline::cluster
