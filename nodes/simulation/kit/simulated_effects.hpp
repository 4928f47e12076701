// Runs the fakes of effects in simulated time, for each node's real dispatcher.
#pragma once

#include "actors/runtime/effects/effect_executor.hpp"
#include "nodes/simulation/kit/planned_crashes.hpp"

#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>

namespace touchline::simulated {

/// Whether any effect of the application has a rate.
bool has_rated_effects();

class simulated_effects {
public:
  simulated_effects(simulated_cluster& cluster, planned_crashes& crashes, event_log& log);
  simulated_effects(const simulated_effects&) = delete;
  simulated_effects& operator=(const simulated_effects&) = delete;
  ~simulated_effects();

  void set_fake(uint32_t number, detail::effect_definition::function function,
                const testing::fake_options& options);
  void set_setting(const std::string& name, std::string value);

  /// Whether attempts get random faults.
  void set_faults(bool has_faults) noexcept { has_faults_ = has_faults; }

  /// Whether calls keep waiting for their rates, even when it is their turn.
  void hold_rates(bool is_held) noexcept { holds_rates_ = is_held; }

  /// The calendar has jumped, which the dispatchers' own timers do not notice.
  void time_skipped();

  void node_started(uint32_t node);
  void node_ended(uint32_t node);

  /// Whether a result is being recorded, or an attempt is about to start.
  bool is_busy() const;

  /// The next retry, timeout or end of an attempt, or turn of a rate, by the calendar.
  std::optional<int64_t> next_ms() const;

  /// When a call that waits for its rate may get further, by the calendar.
  std::optional<int64_t> next_rate_ms() const;

  /// The attempts that effects with a rate have started.
  uint64_t rated_attempts() const noexcept { return rated_attempts_; }

  /// The retries after all random faults so far are due by then.
  int64_t recovered_ms() const noexcept { return recovered_ms_; }

  /// Whether an attempt or retry is outstanding because of a random fault.
  bool is_recovering() const;

private:
  struct executor;

  struct fake {
    detail::effect_definition::function function;
    testing::fake_options options;
  };

  struct call_history {
    uint64_t attempts = 0;
    uint32_t faults = 0;
  };

  enum class acting : uint8_t { never, at_start, at_end };

  struct attempt {
    uint32_t node = 0;
    actors::effect_job job;
    std::shared_ptr<const fake> faked;
    std::shared_ptr<const executor> host;
    acting acts = acting::at_start;
    uint32_t repeats = 0;
    bool loses_result = false;
    bool has_fault = false;
    /// INT64_MAX if it runs into its timeout.
    int64_t end_ms = 0;
    actors::attempt_result result = try_again("The test kit failed this attempt before it acted.");
  };

  void start(uint32_t node, actors::effect_job job);
  void begin(attempt x);
  bool is_lost(const attempt& x) const;
  void refuse_unfaked(const actors::effect_job& job);
  void plan(attempt& x);
  void add_fault(attempt& x);
  void act(attempt& x);
  void end(attempt& x);
  void poll_later();
  void log(const attempt& x, const std::string& what);
  int64_t now_ms() const { return cluster_.calendar().now_ms(); }

  simulated_cluster& cluster_;
  planned_crashes& crashes_;
  event_log& log_;
  std::map<uint32_t, std::shared_ptr<const fake>> fakes_;
  std::set<uint32_t> reported_;
  std::shared_ptr<std::map<std::string, std::string>> settings_;
  /// Of the nodes that are up.
  std::map<uint32_t, std::shared_ptr<executor>> executors_;
  /// By effect, caller and idempotency key.
  std::map<std::tuple<uint32_t, std::string, std::string>, call_history> calls_;
  std::list<attempt> starting_;
  std::list<attempt> running_;
  uint64_t clients_ = 0;
  uint64_t rated_attempts_ = 0;
  int64_t recovered_ms_ = 0;
  bool holds_rates_ = false;
  bool has_faults_ = false;
  bool is_polling_ = false;
};

} // namespace touchline::simulated
