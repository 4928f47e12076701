#include "nodes/cluster/far_ends.hpp"

#include <caf/send.hpp>

#include <utility>

namespace touchline::cluster {

void far_ends::add(caf::actor_id near, caf::actor far) {
  const std::lock_guard guard{mutex_};
  ends_[near] = std::move(far);
}

void far_ends::remove(caf::actor_id near) {
  const std::lock_guard guard{mutex_};
  ends_.erase(near);
}

void far_ends::set_stalled(bool stalled) {
  const std::lock_guard guard{mutex_};
  if (stalled)
    for (auto& [near, far] : ends_)
      caf::anon_send_exit(far, stalled_exit);
  stalled_ = stalled;
}

} // namespace touchline::cluster
