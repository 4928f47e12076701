// Acts on the targets of a batch, and keeps the outcome of each.
#pragma once

#include "actors/runtime/message_sender.hpp"
#include "actors/runtime/supervision/restart_policy.hpp"
#include "messages/runtime/error.hpp"
#include "nodes/shell/command.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace touchline::shell {

/// A batch stops once this many targets in a row get no answer or are not permitted.
inline constexpr size_t max_batch_outages = 3;

/// `skipped` no longer needed the action. `unknown` was sent, but Ctrl-C came before its reply.
enum class target_state : uint8_t { succeeded, failed, skipped, unknown, not_attempted };

struct target_outcome {
  std::string name;
  target_state state = target_state::not_attempted;
  std::string error = {};
};

/// One pass over the targets, which are numbered from 0.
class batch_run {
public:
  /// With `skips_missing`, a target that is NOT_FOUND is skipped instead of failed.
  batch_run(session& with, const text_table& targets, bool skips_missing);

  const std::vector<target_outcome>& outcomes() const noexcept { return outcomes_; }
  size_t size() const noexcept { return outcomes_.size(); }
  const std::string& name(size_t target) const { return outcomes_[target].name; }
  size_t count(target_state state) const;

  /// Whether to start no further target: after Ctrl-C, or `max_batch_outages`.
  bool is_over() const;

  /// Records a target's outcome, which has the code OK if it succeeded.
  void finish(size_t target, const refusal& outcome);

  /// Keeps up to `window` messages of the session's client in flight.
  void in_parallel(size_t window, const std::function<void(size_t, actors::answer_callback)>& post);

  /// Removes the count that an interactive shell shows during a long run.
  void clear_progress() const;

private:
  void show_progress();

  session& with_;
  bool skips_missing_;
  std::vector<target_outcome> outcomes_;
  size_t finished_ = 0;
  size_t outages_ = 0;
  std::chrono::steady_clock::time_point next_progress_;
  bool has_shown_progress_ = false;
};

/// Slows down a batch that makes entities fail, so that it uses only half of the restarts that a
/// partition's supervisor allows by default.
class restart_pacer {
public:
  explicit restart_pacer(session& with) : with_{with} {}

  /// Waits until the entity's partition has restarts to spare; false after Ctrl-C.
  bool wait_for(const std::string& address);

  void note(const std::string& address, unsigned restarts);

private:
  actors::restart_tracker& tracker_of(const std::string& address);

  session& with_;
  std::map<uint32_t, actors::restart_tracker> partitions_;
};

} // namespace touchline::shell
