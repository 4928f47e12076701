// The pending calls of one effect on one node: which runs next, and what follows from an attempt.
#pragma once

#include "actors/runtime/effects/effect_messages.hpp"
#include "actors/runtime/entities/entity_actor.hpp"
#include "messages/runtime/effects.hpp"

#include <map>
#include <set>
#include <string>
#include <utility>

namespace touchline::actors {

/// An attempt that ignores its timeout keeps its thread. One call may hold so many.
inline constexpr size_t max_attempts_at_once = 2;

/// What all queues of a node share.
struct effect_surroundings {
  std::shared_ptr<const entity_environment> node;
  /// Null while the node runs no effects.
  std::shared_ptr<effect_executor> executor = {};
  caf::event_based_actor* dispatcher = nullptr;
};

/// Belongs to the dispatcher's actor.
class effect_queue {
public:
  effect_queue(const detail::effect_definition& effect, const effect_surroundings& around);

  /// Takes the changes that concern this effect.
  void update(const effects_committed& report);

  /// Forgets the calls of a partition that has ended, or with null all calls.
  void forget(const caf::actor_addr& partition);

  /// Ends attempts that have timed out, repeats results and looks for due standing effects.
  void tick();

  /// Whether `start_attempts` would start one.
  bool is_ready() const;
  void start_attempts();
  void end_attempt(attempt_ended& ended);

  /// Adds the calls of a partition to the summary, and those on the requested page to the report.
  void describe(uint32_t partition, const std::string& after, size_t limit,
                EffectsReport& out) const;

  /// Brings the calls of a partition, or the one with this id, forward. Returns their number.
  uint32_t retry(uint32_t partition, const std::string& id);

  bool is_empty() const noexcept { return calls_.empty(); }
  bool is_recording() const noexcept { return !recording_.empty(); }
  /// The next retry or timeout.
  std::optional<int64_t> next_ms(bool is_paused) const;
  void show_metrics(bool is_paused);

private:
  /// The caller's address and the call's id, which is 0 for a standing effect.
  using call_id = std::pair<std::string, uint64_t>;

  /// Only a standing effect is `idle`, while it is not due.
  enum class phase : uint8_t { idle, held, waiting, running, recording };

  struct pending {
    const call_id* id = nullptr;
    caf::actor partition;
    OpenCall call;
    std::optional<standing_effect> standing;
    phase now = phase::idle;
    /// Its place in `waiting_` or `recording_`: a time, and a number that keeps arrivals in order.
    std::pair<int64_t, uint64_t> place;
    uint32_t attempts = 0;
    /// The attempts that have not returned, oldest first.
    std::vector<uint64_t> unfinished;
    std::string error;
    caf::message result;
  };

  struct running_attempt {
    /// Null once the call has been forgotten.
    pending* call = nullptr;
    int64_t timeout_ms = 0;
    std::stop_source stop;
  };

  using timeline = std::map<std::pair<int64_t, uint64_t>, pending*>;

  pending& add(const effects_committed& report, uint64_t id);
  void add_call(const effects_committed& report, const OpenCall& call);
  void update_standing(const effects_committed& report);
  void remove(pending& x);
  void enter(pending& x, phase next, int64_t at_ms = 0);
  /// The error is the text of an exception from the application's check.
  tl::expected<bool, std::string> is_due(const pending& x, int64_t later_by_ms = 0) const;
  /// 0 if it is due already, and INT64_MAX for never. Assumes that it stays due from then on.
  int64_t first_due_ms(const pending& x) const;
  void rest(pending& x);
  void start(pending& x);
  void fail_attempt(pending& x, const std::string& error);
  void clear_error(pending& x);
  void finish(pending& x, attempt_result result);
  void send_result(pending& x);
  int64_t now_ms() const;

  const detail::effect_definition& effect_;
  const effect_surroundings& around_;
  const std::string& name_;
  std::map<call_id, pending> calls_;
  timeline idle_;
  timeline waiting_;
  timeline recording_;
  std::map<uint64_t, running_attempt> running_;
  uint64_t last_number_ = 0;
  size_t failing_ = 0;
  caf::telemetry::int_counter* attempts_metric_;
  caf::telemetry::int_counter* failures_metric_;
  caf::telemetry::int_counter* overloaded_metric_;
  caf::telemetry::int_gauge* pending_metric_;
  caf::telemetry::int_gauge* running_metric_;
  caf::telemetry::int_gauge* paused_metric_;
};

} // namespace touchline::actors
