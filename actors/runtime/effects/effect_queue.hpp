// The pending calls of one effect on one node: which runs next, and what follows from an attempt.
#pragma once

#include "actors/runtime/effects/effect_messages.hpp"
#include "actors/runtime/effects/effect_surroundings.hpp"
#include "actors/runtime/effects/rate_queue.hpp"
#include "messages/runtime/effects.hpp"

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace touchline::actors {

/// An attempt that ignores its timeout keeps its thread. One call may hold so many.
inline constexpr size_t max_attempts_at_once = 2;

/// A call keeps its place in the queue of a rate for so many attempts. Then it goes to the back, so
/// that calls which keep failing cannot use up the rate.
inline constexpr uint32_t max_attempts_in_place = 3;

/// A call without a recorded result, or a standing effect.
struct pending_effect {
  /// Only a standing effect is `idle`, while it is not due. A `throttled` call waits for its rate.
  enum class phase : uint8_t { idle, held, waiting, throttled, running, recording };

  /// The caller's address, # and `number`.
  const std::string* id = nullptr;
  /// 0 for a standing effect.
  uint64_t number = 0;
  caf::actor partition;
  uint32_t partition_index = 0;
  uint32_t attempts = 0;
  /// The OpenCall, serialised because that takes less than half the memory.
  std::string call;
  /// Its first place in the queue of a rate.
  rate_queue::place called;
  uint64_t rate_key = 0;
  std::unique_ptr<standing_effect> standing;
  phase now = phase::idle;
  /// Its place in the queue of its phase: a time, and a number that keeps arrivals in order.
  std::pair<int64_t, uint64_t> place;
  /// The attempts that have not returned, oldest first.
  std::vector<uint64_t> unfinished;
  std::string error;
  caf::message result;

  std::string caller() const { return id->substr(0, id->rfind('#')); }
};

/// Belongs to the dispatcher's actor.
class effect_queue {
public:
  effect_queue(const detail::effect_definition& effect, const effect_surroundings& around);

  /// Takes the changes that concern this effect.
  void update(const effects_committed& report);

  /// Forgets the calls of a partition's actor that has ended.
  void forget(uint32_t index, const caf::actor_addr& partition);
  void forget_all();

  /// Gives up what depends on the previous executor's clock.
  void change_executor();

  /// Ends attempts that have timed out, repeats results and looks for due standing effects.
  void tick();

  /// Whether `start_attempts` would start one.
  bool is_ready();
  void start_attempts();
  void end_attempt(attempt_ended& ended);

  /// Whether calls wait for the rate.
  bool is_throttled() const noexcept { return throttled_ > 0; }
  /// Reports on used permits, and with `may_start` asks for more.
  void request_permits(bool may_start);
  bool is_requesting_permits() const noexcept { return rate_ && rate_->is_requesting(); }
  /// When `start_attempts` or `request_permits` has something to do because of the rate.
  std::optional<int64_t> next_rate_ms(bool may_start) const;

  /// Adds the calls of a partition to the summary, and those on the requested page to the report.
  void describe(uint32_t partition, const std::string& after, size_t limit,
                EffectsReport& out) const;

  /// Brings the calls of a partition, or the one with this id, forward. Returns their number.
  uint32_t retry(uint32_t partition, const std::string& id);

  bool is_empty() const noexcept { return size_ == 0; }
  bool is_recording() const noexcept { return !recording_.empty(); }
  /// The next retry or timeout.
  std::optional<int64_t> next_ms(bool is_paused) const;
  void show_metrics(bool is_paused);

private:
  using pending = pending_effect;
  using phase = pending::phase;

  struct partition_calls {
    /// By id, which is also the order of an operator's list.
    std::map<std::string, pending> calls;
    EffectsReport::Summary summary;
  };

  struct running_attempt {
    /// Null once the call has been forgotten.
    pending* call = nullptr;
    int64_t timeout_ms = 0;
    std::stop_source stop;
  };

  using timeline = std::map<std::pair<int64_t, uint64_t>, pending*>;

  pending* find(uint32_t index, const std::string& id);
  pending& add(const effects_committed& report, uint32_t index, uint64_t number);
  void add_call(const effects_committed& report, uint32_t index, const OpenCall& call);
  void update_standing(const effects_committed& report, uint32_t index);
  void set_rate_key(pending& x, const google::protobuf::Message* request);
  void remove(pending& x);
  /// Adds the call to its partition's summary, or with -1 takes it out.
  void count(const pending& x, int change);
  void enter(pending& x, phase next, int64_t at_ms = 0);
  /// The error is the text of an exception from the application's check.
  tl::expected<bool, std::string> is_due(const pending& x, int64_t later_by_ms = 0) const;
  /// 0 if it is due already, and INT64_MAX for never. Assumes that it stays due from then on.
  int64_t first_due_ms(const pending& x) const;
  void rest(pending& x);
  /// Null if no call may start now.
  pending* next_call();
  size_t free_threads() const { return effect_.options.concurrency - running_.size(); }
  void send_permit_request(std::shared_ptr<const EffectPermitsRequest> request, uint32_t skipped);
  void start(pending& x);
  void fail_attempt(pending& x, const std::string& error);
  void set_error(pending& x, std::string error);
  void finish(pending& x, attempt_result result);
  void send_result(pending& x);
  int64_t now_ms() const { return around_.now_ms(); }

  const detail::effect_definition& effect_;
  const effect_surroundings& around_;
  const std::string& name_;
  std::vector<partition_calls> partitions_;
  size_t size_ = 0;
  timeline idle_;
  timeline waiting_;
  timeline recording_;
  /// Nothing without a rate.
  std::optional<rate_queue> rate_;
  size_t throttled_ = 0;
  /// Counts the executors, so that a permit from an earlier one's time is ignored.
  uint64_t executors_ = 0;
  std::map<uint64_t, running_attempt> running_;
  uint64_t last_number_ = 0;
  size_t failing_ = 0;
  caf::telemetry::int_counter* attempts_metric_;
  caf::telemetry::int_counter* failures_metric_;
  caf::telemetry::int_counter* overloaded_metric_;
  caf::telemetry::int_gauge* pending_metric_;
  caf::telemetry::int_gauge* running_metric_;
  caf::telemetry::int_gauge* paused_metric_;
  caf::telemetry::int_gauge* throttled_metric_;
};

} // namespace touchline::actors
