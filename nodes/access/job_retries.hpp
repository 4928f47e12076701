// When a background job tries failed work again, and when it counts as failing. Every job uses
// this, so that all of them show in `nodes`, the metrics and the alerts in the same way.
#pragma once

#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/error.hpp"
#include "touchline/retry_policy.hpp"

#include <caf/fwd.hpp>
#include <caf/telemetry/counter.hpp>
#include <caf/telemetry/int_gauge.hpp>
#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <string>

namespace touchline::cluster {
class job_board;
} // namespace touchline::cluster

namespace touchline::nodes {

/// A job is failing once the same work has failed this often in a row, over at least this time. A
/// change of leader therefore does not count.
inline constexpr uint32_t failing_job_attempts = 3;
inline constexpr int64_t failing_job_ms = 5'000;

struct job_options {
  /// The job's name in `nodes` and in the metrics' label `name`.
  std::string name;
  retry_policy retries{.first_delay_ms = 1'000, .longest_delay_ms = 5'000};
  /// The job's own counter of failures, if it has one.
  caf::telemetry::int_counter* failures = nullptr;
};

/// The failed work of one job. A subject, such as a league, has its own delay, so that it holds up
/// no other; a job without subjects uses the empty one. Delays use the steady clock. Thread safe.
class job_retries {
public:
  /// The arguments must outlive it. Without a `board`, only the log and the metrics show failures.
  job_retries(caf::actor_system& system, cluster::job_board* board, job_options options,
              const actors::clock& time = actors::system_clock());
  job_retries(const job_retries&) = delete;
  job_retries& operator=(const job_retries&) = delete;
  ~job_retries();

  /// False during the delay after a failure.
  bool may_try(const std::string& subject = {}) const;

  /// Counts a failure and starts the delay. Logs "WORK failed and will be retried: REASON", unless
  /// the previous attempt failed in the same way.
  void fail(const std::string& subject, const std::string& work, const std::string& reason);

  /// The work has succeeded or is no longer needed. Returns whether it had failed before.
  bool clear(const std::string& subject = {});

  /// Clears the subjects that `is_gone` selects, such as those that another node leads now.
  void clear_if(const std::function<bool(const std::string& subject)>& is_gone);

  /// Calls `fail` or `clear`.
  template <class T>
  void record(const std::string& subject, const std::string& work,
              const tl::expected<T, refusal>& outcome) {
    if (outcome)
      clear(subject);
    else
      fail(subject, work, outcome.error().text.text());
  }

private:
  struct failed_work {
    uint64_t attempts = 0;
    int64_t first_ms = 0;
    int64_t retry_ms = 0;
    bool keeps_failing = false;
    std::string problem;
  };

  /// The caller holds the lock.
  void publish();

  cluster::job_board* const board_;
  const job_options options_;
  const actors::clock& time_;
  caf::telemetry::int_counter* const failures_;
  caf::telemetry::int_gauge* const failing_;
  mutable std::mutex mutex_;
  /// By subject.
  std::map<std::string, failed_work> failed_;
};

} // namespace touchline::nodes
