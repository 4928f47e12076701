#include "nodes/consensus/member_flow.hpp"

#include "touchline/retry_policy.hpp"

#include <algorithm>
#include <utility>

namespace touchline::consensus {

namespace {

constexpr uint64_t flow_period_ms = 1'000;

} // namespace

/// A member gets as much as it has acknowledged in the last one or two periods. More would only
/// wait, and be sent in vain if the leader changed.
member_flow::room member_flow::room_for(uint64_t last, bool is_hurried, uint64_t now_ms) {
  const auto waiting = last - sent();
  if (waiting == 0 || (awaits_fence_ && !is_hurried))
    return {};
  start_period_if_due(now_ms);
  auto max_bytes = std::max(options_->max_inflight_bytes, min_inflight_bytes);
  if (!is_hurried)
    max_bytes = std::clamp(acknowledged_ + acknowledged_before_, min_inflight_bytes, max_bytes);
  const uint64_t max_entries = options_->max_inflight_entries;
  const auto entries = sent() - match_;
  if (entries >= max_entries || bytes_ >= max_bytes)
    return {};
  // Refilling the window after each acknowledgement would split a backlog into tiny messages.
  if (waiting > 1 && !is_hurried && (2 * entries > max_entries || 2 * bytes_ > max_bytes))
    return {};
  return {std::min(waiting, max_entries - entries),
          std::min(max_bytes - bytes_, options_->max_message_bytes)};
}

void member_flow::note_entries(uint64_t last, size_t bytes, uint64_t now_ms) {
  if (in_flight_.empty())
    check_ms_ = now_ms + options_->heartbeat_ms;
  in_flight_.push_back({last, bytes});
  bytes_ += bytes;
  sent_ms_ = now_ms;
}

bool member_flow::take_heartbeat(uint64_t now_ms) {
  if (now_ms - sent_ms_ < options_->heartbeat_ms)
    return false;
  sent_ms_ = now_ms;
  return true;
}

std::optional<uint64_t> member_flow::take_check(uint64_t now_ms) {
  if ((in_flight_.empty() && !awaits_fence_) || now_ms < check_ms_)
    return std::nullopt;
  const retry_policy intervals{2 * int64_t{options_->heartbeat_ms}, options_->election_timeout_ms};
  check_ms_ = now_ms + static_cast<uint64_t>(intervals.delay_ms(++checks_));
  return awaits_fence_ ? fence_ : sent();
}

void member_flow::note_match(uint64_t match, uint64_t now_ms) {
  if (match <= match_)
    return;
  match_ = match;
  checks_ = 0;
  check_ms_ = now_ms + options_->heartbeat_ms;
  start_period_if_due(now_ms);
  for (; !in_flight_.empty() && in_flight_.front().last <= match; in_flight_.pop_front()) {
    bytes_ -= in_flight_.front().bytes;
    acknowledged_ += in_flight_.front().bytes;
  }
}

void member_flow::note_answer(uint64_t rejected, uint64_t now_ms) {
  // A member that is back need not wait for the next check.
  constexpr uint64_t missed_heartbeats = 4;
  if (now_ms - std::exchange(heard_ms_, now_ms) >= missed_heartbeats * options_->heartbeat_ms)
    check_ms_ = now_ms;
  if (awaits_fence_) {
    awaits_fence_ = rejected != fence_;
  } else if (rejected > match_ && rejected <= sent()) {
    restart();
    awaits_fence_ = true;
    ++fence_;
    check_ms_ = now_ms;
    checks_ = 0;
  }
}

void member_flow::restart() {
  in_flight_.clear();
  bytes_ = 0;
  awaits_fence_ = false;
}

void member_flow::start_period_if_due(uint64_t now_ms) {
  const auto age_ms = now_ms - period_ms_;
  if (age_ms < flow_period_ms)
    return;
  acknowledged_before_ = age_ms < 2 * flow_period_ms ? acknowledged_ : 0;
  acknowledged_ = 0;
  period_ms_ = now_ms;
}

} // namespace touchline::consensus
