#include "nodes/cluster/replicas/sending_window.hpp"

#include <algorithm>
#include <utility>

namespace touchline::cluster {

namespace {

/// A new connection may be slow: this takes a quarter of a second at 1 Mbit/s.
constexpr size_t first_limit = size_t{32} << 10;
constexpr size_t least_limit = size_t{16} << 10;
/// What the limit grows by in a round trip once it is about right, but at most by a quarter.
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

/// The limit halves when messages queue on the way, once for all that were in that queue. Otherwise
/// it grows if it was in use: it doubles until the first queue and while round trips are short.
void sending_window::learn(int64_t took_ms, size_t confirmed_bytes, uint64_t number) {
  if (fastest_ms_ < 0 || took_ms < fastest_ms_)
    fastest_ms_ = took_ms;
  if (took_ms <= fastest_ms_ + longest_queue_ms) {
    const auto doubles = !has_queued_ || 2 * took_ms <= longest_queue_ms;
    const auto step = doubles ? limit_ : std::min(growth, limit_ / 4);
    if (2 * bytes_ >= limit_)
      limit_ = std::min(max_bytes_, limit_ + confirmed_bytes * step / limit_);
    return;
  }
  if (number <= lowered_at_)
    return;
  lowered_at_ = last_;
  const auto used = std::min(limit_, bytes_);
  has_queued_ = used > least_limit;
  // With so little under way nothing queues: the way itself has become longer.
  if (has_queued_)
    limit_ = std::max(least_limit, used / 2);
  else
    fastest_ms_ = took_ms;
}

bool receipt_schedule::note(uint64_t number, size_t bytes) {
  received_ = number;
  bytes_ += bytes;
  if (bytes_ < due_bytes_)
    return received_ - confirmed_ >= due_messages;
  due_bytes_ = std::min(2 * due_bytes_, max_due_bytes);
  return true;
}

std::optional<uint64_t> receipt_schedule::take() {
  bytes_ = 0;
  if (std::exchange(confirmed_, received_) == received_)
    return std::nullopt;
  return received_;
}

std::optional<uint64_t> receipt_schedule::take_overdue() {
  due_bytes_ = first_due_bytes;
  return take();
}

} // namespace touchline::cluster
