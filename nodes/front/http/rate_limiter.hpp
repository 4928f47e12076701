// How many requests a caller may send: a token bucket for each.
#pragma once

#include "actors/runtime/recent_table.hpp"

#include <chrono>
#include <cstdint>
#include <mutex>
#include <string>

namespace touchline::front {

/// Callers that are remembered. One that is forgotten begins anew with a full bucket.
inline constexpr size_t max_remembered_callers = 10'000;

struct rate_options {
  /// Requests in a second, on the average.
  uint32_t per_second = 200;
  /// Requests at once after a pause.
  uint32_t burst = 400;
};

/// Counts the requests of each caller. Thread safe.
class rate_limiter {
public:
  explicit rate_limiter(const rate_options& options)
    : rate_{options.per_second},
      burst_{options.burst} {}

  /// Allows `count` requests in each period, which may all come at once.
  rate_limiter(uint32_t count, std::chrono::milliseconds period)
    : rate_{count},
      burst_{count},
      period_{period} {}

  /// 0 when the caller may go on; else after how many milliseconds it may.
  int64_t take(const std::string& caller, int64_t now_ms);

private:
  struct bucket {
    /// A request costs one unit for each millisecond of the period.
    int64_t level = 0;
    int64_t filled_ms = 0;
  };

  const int64_t rate_;
  const int64_t burst_;
  const std::chrono::milliseconds period_ = std::chrono::seconds{1};
  std::mutex mutex_;
  actors::recent_table<bucket> callers_{max_remembered_callers};
};

} // namespace touchline::front
