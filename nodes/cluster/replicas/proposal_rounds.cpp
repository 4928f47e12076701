#include "nodes/cluster/replicas/proposal_rounds.hpp"

#include <algorithm>
#include <utility>

namespace touchline::cluster {

proposal_rounds::partitions proposal_rounds::join(uint32_t partition, int64_t now_ms) {
  const std::lock_guard guard{mutex_};
  if (!is_closed_) {
    current_.insert(partition);
    return {partition};
  }
  next_.insert(partition);
  if (now_ms - since_ms_ < max_wait_ms)
    return {};
  ++overdue_;
  return open_next();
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

int64_t proposal_rounds::time_left_ms(int64_t now_ms) {
  const std::lock_guard guard{mutex_};
  return std::clamp(since_ms_ + max_wait_ms - now_ms, int64_t{1}, max_wait_ms);
}

uint64_t proposal_rounds::overdue() {
  const std::lock_guard guard{mutex_};
  return overdue_;
}

proposal_rounds::partitions proposal_rounds::open_next() {
  current_ = std::exchange(next_, {});
  is_closed_ = false;
  return {current_.begin(), current_.end()};
}

} // namespace touchline::cluster
