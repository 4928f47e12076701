#include "nodes/cluster/replicas/proposal_rounds.hpp"

#include <utility>

namespace touchline::cluster {

proposal_rounds::partitions proposal_rounds::join(uint32_t partition, int64_t now_ms) {
  const std::lock_guard guard{mutex_};
  if (!is_closed_) {
    current_.insert(partition);
    return {partition};
  }
  next_.insert(partition);
  return now_ms - since_ms_ >= max_wait_ms ? open_next() : partitions{};
}

void proposal_rounds::start(uint32_t partition, int64_t now_ms) {
  const std::lock_guard guard{mutex_};
  current_.insert(partition);
  if (!std::exchange(is_closed_, true))
    since_ms_ = now_ms;
}

proposal_rounds::partitions proposal_rounds::leave(uint32_t partition) {
  const std::lock_guard guard{mutex_};
  return current_.erase(partition) > 0 && current_.empty() ? open_next() : partitions{};
}

proposal_rounds::partitions proposal_rounds::open_next() {
  current_ = std::exchange(next_, {});
  is_closed_ = false;
  return {current_.begin(), current_.end()};
}

} // namespace touchline::cluster
