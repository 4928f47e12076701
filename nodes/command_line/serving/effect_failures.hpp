// Reports the failed attempts of one effect as a failing job, without flooding the log.
#pragma once

#include "nodes/access/job_retries.hpp"

#include <optional>
#include <string>

namespace touchline::nodes {

/// The log gets at most one line about an effect in this time, however many calls fail.
inline constexpr int64_t effect_log_interval_ms = 10'000;

class effect_failures {
public:
  /// `job` must outlive it.
  effect_failures(job_retries& job, const std::string& effect)
    : job_{job},
      work_{"the effect " + effect} {}

  /// `attempts` counts those of the call that failed.
  void fail(uint32_t attempts, const std::string& error, int64_t now_ms) {
    // A busy effect may always have some call that has failed once. That is not a failing job.
    if (error_ && attempts == 1)
      return;
    // The job logs an error whenever it differs from the previous one.
    if (error_ != error && now_ms >= next_line_ms_) {
      error_ = error;
      next_line_ms_ = now_ms + effect_log_interval_ms;
    }
    if (error_)
      job_.fail({}, work_, *error_);
  }

  /// No call is failing any more.
  void clear() {
    error_.reset();
    job_.clear();
  }

private:
  job_retries& job_;
  const std::string work_;
  std::optional<std::string> error_;
  int64_t next_line_ms_ = INT64_MIN;
};

} // namespace touchline::nodes
