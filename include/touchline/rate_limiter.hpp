// Limits how many requests each caller may send, with a token bucket.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

namespace touchline {

/// Callers that a limiter remembers. One that it forgets starts again with a full bucket.
inline constexpr size_t max_remembered_callers = 10'000;

struct rate_options {
  /// Requests in a second, on average.
  uint32_t per_second = 200;
  /// Requests at once after a pause.
  uint32_t burst = 400;
};

/// Counts the requests of each caller in this process. Rates must be above 0. Thread safe.
class rate_limiter {
public:
  explicit rate_limiter(const rate_options& options);

  /// Allows `count` requests in each period, which may all come at once.
  rate_limiter(uint32_t count, std::chrono::milliseconds period);

  ~rate_limiter();

  /// 0 if the caller may go on; otherwise the milliseconds to wait.
  int64_t take(const std::string& caller, int64_t now_ms);

private:
  struct buckets;

  const int64_t rate_;
  const int64_t burst_;
  const std::chrono::milliseconds period_;
  const std::unique_ptr<buckets> callers_;
};

} // namespace touchline
