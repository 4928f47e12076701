#include "nodes/cluster/peers/far_ends.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <utility>

namespace touchline::cluster {

void far_ends::add(caf::actor_id near, caf::actor far, bool is_node) {
  const std::lock_guard guard{mutex_};
  ends_[near] = {std::move(far), is_node};
}

void far_ends::remove(caf::actor_id near) {
  const std::lock_guard guard{mutex_};
  ends_.erase(near);
}

bool far_ends::is_node(const caf::node_id& process) const {
  const std::scoped_lock guard{mutex_};
  return std::ranges::any_of(
    ends_, [&](auto& x) { return x.second.is_node && x.second.actor.node() == process; });
}

bool far_ends::is_known(const caf::node_id& process) const {
  const std::scoped_lock guard{mutex_};
  return std::ranges::any_of(ends_, [&](auto& x) { return x.second.actor.node() == process; });
}

void far_ends::set_stalled(bool stalled) {
  const std::lock_guard guard{mutex_};
  if (stalled)
    for (auto& [near, far] : ends_)
      caf::anon_send_exit(far.actor, stalled_exit);
  stalled_ = stalled;
}

} // namespace touchline::cluster
