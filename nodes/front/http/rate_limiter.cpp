#include "touchline/rate_limiter.hpp"

#include "actors/runtime/recent_table.hpp"

#include <algorithm>
#include <mutex>

namespace touchline {

struct rate_limiter::buckets {
  struct bucket {
    /// A request costs one unit for each millisecond of the period.
    int64_t level = 0;
    int64_t filled_ms = 0;
  };

  std::mutex mutex;
  actors::recent_table<bucket> table{max_remembered_callers};
};

rate_limiter::rate_limiter(const rate_options& options)
  : rate_{options.per_second},
    burst_{options.burst},
    period_{std::chrono::seconds{1}},
    callers_{std::make_unique<buckets>()} {}

rate_limiter::rate_limiter(uint32_t count, std::chrono::milliseconds period)
  : rate_{count},
    burst_{count},
    period_{period},
    callers_{std::make_unique<buckets>()} {}

rate_limiter::~rate_limiter() = default;

int64_t rate_limiter::take(const std::string& caller, int64_t now_ms) {
  const int64_t one = period_.count();
  const auto full = burst_ * one;
  std::lock_guard guard{callers_->mutex};
  auto* x = callers_->table.find(caller);
  if (!x)
    x = &callers_->table.put(caller, {full, now_ms});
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

} // namespace touchline
