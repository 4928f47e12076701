#include "nodes/cluster/replicas/sending_window.hpp"

#include <algorithm>

namespace touchline::cluster {

namespace {

constexpr size_t first_limit = size_t{512} << 10;
constexpr size_t least_limit = size_t{256} << 10;
/// What the limit grows by in a round trip once it is about right.
constexpr size_t growth = size_t{128} << 10;
/// What messages may wait on their way, besides the time that the way takes.
constexpr int64_t longest_queue_ms = 200;

} // namespace

sending_window::sending_window(size_t max_messages, size_t max_bytes)
  : max_messages_{max_messages},
    max_bytes_{max_bytes},
    limit_{std::min(first_limit, max_bytes)} {}

bool sending_window::is_open(size_t bytes) const {
  return bytes_ == 0 || (under_way_.size() < max_messages_ && bytes_ + bytes <= limit_);
}

bool sending_window::is_open_for_urgent() const {
  return under_way_.size() < 2 * max_messages_ && bytes_ < 2 * max_bytes_;
}

uint64_t sending_window::send(size_t bytes, int64_t now_ms) {
  under_way_.push_back({bytes, now_ms});
  bytes_ += bytes;
  return ++last_;
}

void sending_window::confirm(uint64_t number, int64_t now_ms) {
  size_t confirmed = 0;
  int64_t took_ms = 0;
  while (!under_way_.empty() && last_ + 1 - under_way_.size() <= number) {
    confirmed += under_way_.front().bytes;
    took_ms = now_ms - under_way_.front().sent_ms;
    under_way_.pop_front();
  }
  if (confirmed == 0)
    return;
  learn(took_ms, confirmed, number);
  bytes_ -= confirmed;
}

/// Half as much when messages queue on the way, once for all that were in that queue. When they do
/// not and the limit was in use, more: up to twice as much before the first queue, and little
/// behind it.
void sending_window::learn(int64_t took_ms, size_t confirmed_bytes, uint64_t number) {
  if (fastest_ms_ < 0 || took_ms < fastest_ms_)
    fastest_ms_ = took_ms;
  if (took_ms <= fastest_ms_ + longest_queue_ms) {
    if (2 * bytes_ >= limit_)
      limit_ = std::min(
        max_bytes_, limit_ + (has_queued_ ? confirmed_bytes * growth / limit_ : confirmed_bytes));
    return;
  }
  if (number <= lowered_at_)
    return;
  lowered_at_ = last_;
  has_queued_ = limit_ > least_limit;
  // With so little under way nothing queues: the way itself has become longer.
  if (has_queued_)
    limit_ = std::max(least_limit, limit_ / 2);
  else
    fastest_ms_ = took_ms;
}

} // namespace touchline::cluster
