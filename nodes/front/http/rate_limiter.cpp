#include "nodes/front/http/rate_limiter.hpp"

#include <algorithm>

namespace touchline::front {

int64_t rate_limiter::take(const std::string& caller, int64_t now_ms) {
  const int64_t one = period_.count();
  const auto full = burst_ * one;
  std::lock_guard guard{mutex_};
  auto* x = callers_.find(caller);
  if (!x)
    x = &callers_.put(caller, {full, now_ms});
  // Bounded before it is multiplied: a caller may have been away for long.
  auto away_ms = std::clamp<int64_t>(now_ms - x->filled_ms, 0, full / rate_ + 1);
  x->level = std::min(full, x->level + away_ms * rate_);
  // Threads can read the clock in one order and get here in another.
  x->filled_ms = std::max(x->filled_ms, now_ms);
  if (x->level < one)
    return (one - x->level + rate_ - 1) / rate_;
  x->level -= one;
  return 0;
}

} // namespace touchline::front
