// The entities that a partition has in memory, with their unfinished messages. It decides which of
// them leave memory and when a failed one restarts. It does not start actors or send them messages.
#pragma once

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/options.hpp"
#include "actors/runtime/partitions/load_meter.hpp"
#include "actors/runtime/partitions/waiting_message.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "actors/runtime/time/clock.hpp"

#include <caf/actor.hpp>

#include <deque>
#include <list>
#include <optional>
#include <unordered_map>
#include <vector>

namespace touchline::actors {

enum class slot_state : uint8_t {
  running,
  passivating,
  waiting_for_commits,
  backing_off,
  rebuilding
};

/// Whether an operator has ended an entity's actor, and how.
enum class forced_end : uint8_t { none, restart, fault };

/// An entity that is in memory, or is entering or leaving it.
struct entity_slot {
  uint64_t id = 0;
  std::string address;
  const entity_kind* kind = nullptr;
  slot_state state = slot_state::running;
  caf::actor actor;
  /// Changes with every start, so that late messages from an earlier actor are ignored.
  uint64_t incarnation = 0;
  std::deque<waiting_message> waiting;
  /// Records that cannot be read from the store yet.
  size_t unapplied = 0;
  uint64_t committed_position = 0;
  unsigned failures_in_a_row = 0;
  int64_t last_active_ms = 0;
  /// For operators, counted since it came into memory.
  uint64_t handled = 0;
  uint32_t restarts = 0;
  load_meter load;
  /// Its state's size when it was last measured, and the interval in which that was last asked.
  std::optional<uint64_t> state_bytes;
  uint64_t measured_in = 0;
  /// The state may have changed since then.
  bool has_stale_size = true;
  /// It has not yet reported what it was loaded from after a failure.
  bool is_restarting = false;
  forced_end ended_by = forced_end::none;
  /// Its next actor ignores the snapshot's state.
  bool must_rebuild = false;
  /// Its present actor ignores the snapshot's state, and has not finished loading.
  bool is_rebuilding = false;
  /// See `entity_table::note_woken`.
  bool is_woken = false;
  uint64_t position = 0;
  std::list<uint64_t>::iterator age;

  /// Whether it is running and can leave memory without losing anything.
  bool is_idle() const noexcept {
    return state == slot_state::running && waiting.empty() && unapplied == 0 && !is_rebuilding;
  }
};

/// The entities that should leave memory now.
struct eviction_plan {
  std::vector<entity_slot*> leaving;
  /// Too many entities remain, because the others are busy.
  bool is_over_limit = false;
};

/// A reference to a slot stays valid until the slot is removed.
class entity_table {
public:
  entity_table(const runtime_options& options, const clock& time, runtime_metrics& metrics);

  /// These return null if there is no such entity.
  entity_slot* find(uint64_t id);
  entity_slot* find(uint64_t id, uint64_t incarnation);
  entity_slot* find(const std::string& address);
  bool contains(const std::string& address) const { return by_address_.contains(address); }

  /// All slots, by id.
  std::unordered_map<uint64_t, entity_slot>& slots() noexcept { return slots_; }
  size_t size() const noexcept { return slots_.size(); }

  /// Messages that are waiting in all slots, and messages that have been finished.
  size_t waiting() const noexcept { return waiting_; }
  uint64_t handled() const noexcept { return handled_; }

  entity_slot& add(const std::string& address, const entity_kind& kind, bool must_rebuild);
  void remove(entity_slot& x);
  void clear();

  /// Prepares the slot for a new actor.
  void begin_incarnation(entity_slot& x);

  void enqueue(entity_slot& x, waiting_message&& message);

  /// Removes the oldest waiting message, to which the outcome belongs.
  waiting_message finish_message(entity_slot& x, const entity_outcome& outcome);

  /// The partition has given the entity a due timer or asked for its effects. It counts as woken
  /// until it has handled a message and the store has the record, if there is one.
  void note_woken(entity_slot& x);
  void end_wake(entity_slot& x);
  size_t woken() const noexcept { return woken_; }

  /// Removes all waiting messages.
  std::deque<waiting_message> take_messages(entity_slot& x);

  /// Answers every waiting caller, because the partition has failed.
  void refuse_all(const refusal& why);

  /// Makes the entity leave memory at the next tick at which it is idle.
  void expire(entity_slot& x);

  /// Chooses the entities that have been idle for long, and the least recently used ones while
  /// there are too many.
  eviction_plan plan_evictions();

  /// Counts a failure. If a handler failed, its message has used one attempt.
  void note_failure(entity_slot& x, const entity_failed& failure);

  /// Returns the delay before the entity restarts, or nothing if too many have failed recently.
  std::optional<int64_t> back_off(entity_slot& x);

  /// Starts the next interval of the load meters, if it is due.
  void tick() { interval_.advance(time_.steady_ms()); }

  /// The load of all entities since the last call.
  int64_t take_load() { return load_.take(); }

  /// The answers to an operator's questions; see inspection.hpp.
  entity_rows rows(const entity_rows_query& query) const;
  census take_census() const;

  /// Adds the actors that should measure their states to `to_measure`.
  load_rows loads(const load_query& query, std::vector<caf::actor>& to_measure);

private:
  void touch(entity_slot& x);
  entity_row row_of(const entity_slot& x) const;

  const runtime_options& options_;
  const clock& time_;
  runtime_metrics& metrics_;
  std::unordered_map<uint64_t, entity_slot> slots_;
  std::unordered_map<std::string, uint64_t> by_address_;
  /// Slots by their last activity, oldest first.
  std::list<uint64_t> ages_;
  uint64_t next_slot_ = 1;
  uint64_t next_incarnation_ = 1;
  size_t waiting_ = 0;
  size_t woken_ = 0;
  uint64_t handled_ = 0;
  restart_tracker restarts_;
  int64_t started_ms_;
  load_interval interval_;
  load_total load_;
};

} // namespace touchline::actors
