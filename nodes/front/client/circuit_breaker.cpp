#include "nodes/front/client/circuit_breaker.hpp"

#include <algorithm>

namespace touchline::front {

std::optional<uint64_t> circuit_breaker::admit(int64_t now_ms, std::string_view tenant) {
  std::lock_guard guard{mutex_};
  if (state_ == breaker_state::closed)
    return generation_;
  // No generation is 0, so the answer does not close the breaker.
  if (is_exempt(tenant))
    return 0;
  // In the half-open state the one request that was let through decides.
  if (state_ == breaker_state::half_open || now_ms - opened_ms_ < options_.open_ms)
    return std::nullopt;
  change(breaker_state::half_open, now_ms);
  return generation_;
}

void circuit_breaker::report(uint64_t admitted, bool answered, int64_t now_ms,
                             std::string_view tenant) {
  std::lock_guard guard{mutex_};
  if (!answered && is_exempt(tenant))
    failing_tenant_.reset();
  if (admitted != generation_)
    return;
  if (answered) {
    failures_ = 0;
    if (state_ == breaker_state::half_open)
      change(breaker_state::closed, now_ms);
    return;
  }
  if (state_ == breaker_state::closed && failures_ == 0)
    failing_tenant_ = tenant;
  if (++failures_ >= options_.failures || state_ == breaker_state::half_open)
    change(breaker_state::open, now_ms);
}

breaker_state circuit_breaker::state() const {
  std::lock_guard guard{mutex_};
  return state_;
}

int64_t circuit_breaker::retry_after_ms(int64_t now_ms) const {
  std::lock_guard guard{mutex_};
  return state_ == breaker_state::closed
           ? 0
           : std::max<int64_t>(1, opened_ms_ + options_.open_ms - now_ms);
}

bool circuit_breaker::is_exempt(std::string_view tenant) const {
  return failing_tenant_ && *failing_tenant_ != tenant;
}

void circuit_breaker::change(breaker_state to, int64_t now_ms) {
  state_ = to;
  ++generation_;
  failures_ = 0;
  if (to == breaker_state::open)
    opened_ms_ = now_ms;
}

} // namespace touchline::front
