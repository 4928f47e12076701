// One partition: the unit of order and of failover. It activates and supervises its entities, hands
// them their messages, sends their records to be committed, and lets nothing out before it is
// durable: answers, acknowledgements and the messages of the outbox wait for the commit. Its log is
// behind commit_log: the writer of a node, or a replicated one.
#pragma once

#include "actors/runtime/entities/deferred_callers.hpp"
#include "actors/runtime/entities/entity_actor.hpp"
#include "actors/runtime/entities/tenant_loader.hpp"
#include "actors/runtime/fairness/share_counts.hpp"
#include "actors/runtime/local_messages.hpp"
#include "actors/runtime/partitions/archive_messages.hpp"
#include "actors/runtime/partitions/archiver.hpp"
#include "actors/runtime/partitions/awaited_flows.hpp"
#include "actors/runtime/partitions/commit_log.hpp"
#include "actors/runtime/partitions/inspection.hpp"
#include "actors/runtime/partitions/load_meter.hpp"
#include "actors/runtime/partitions/outbox.hpp"
#include "actors/runtime/partitions/router.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "actors/runtime/supervision/failure_history.hpp"
#include "actors/runtime/time/deadline_table.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/response_promise.hpp>

#include <array>
#include <chrono>
#include <deque>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace touchline::actors {

/// How long the answer to a command from a front waits for the entities that the command tells.
inline constexpr int64_t max_held_answer_ms = 1'000;

/// What every partition of a node is given.
struct partition_environment {
  std::shared_ptr<const entity_environment> entities;
  commit_log* log = nullptr;
  router* routes = nullptr;
  runtime_metrics* metrics = nullptr;
  /// Hears of a partition's failure before its end.
  caf::actor supervisor;
  std::shared_ptr<reported_flows> reported = std::make_shared<reported_flows>();
  std::shared_ptr<failure_history> failures = std::make_shared<failure_history>();
  /// Null when nobody makes such answers.
  side_reads* aside = nullptr;
  /// See runtime_setup.
  background_runner background = {};
  /// The node's effect_dispatcher, and whether it has an executor.
  caf::actor effects = {};
  std::shared_ptr<std::atomic<bool>> runs_effects = std::make_shared<std::atomic<bool>>(false);
};

/// The actor of one partition. See the head of this file.
class partition_actor : public caf::event_based_actor {
public:
  partition_actor(caf::actor_config& config, partition_environment environment, uint32_t index,
                  uint64_t incarnation, uint64_t epoch);

  caf::behavior make_behavior() override;
  void on_exit() override;

  const char* name() const override { return "touchline.partition"; }

private:
  // -- types --------------------------------------------------------------------------------------

  /// Somebody outside who waits for an answer.
  struct caller {
    caf::response_promise promise;
    /// Of the header; repeated in the answer.
    uint64_t request = 0;

    void answer_with(answer reply) {
      reply.request = request;
      promise.deliver(std::move(reply));
    }
    void refuse(const std::string& id, const refusal& why) {
      answer_with({id, why.code, why.text, {}, 0, false});
    }
  };

  /// An answer that is committed, and waits until the command's messages are handled.
  struct held_answer {
    caller from;
    answer reply;
  };

  /// A message that its entity has not finished.
  struct waiting_message {
    caf::message content;
    /// Pending when somebody outside waits for the answer.
    caller from;
    bool from_outside = false;
    uint32_t attempts = 0;
    /// Why the last attempt failed.
    std::string error;
    std::chrono::steady_clock::time_point arrived = std::chrono::steady_clock::now();
    /// It is set aside without another attempt.
    bool is_hopeless = false;
    /// The call in the outbox that this message ends, because its receiver is deleted.
    std::shared_ptr<const acknowledgement> dropped_call = {};
  };

  enum class slot_state : uint8_t {
    running,
    passivating,
    waiting_for_commits,
    backing_off,
    rebuilding
  };

  enum class forced_end : uint8_t { none, restart, fault };

  /// An entity that is in memory, or on its way there or back.
  struct slot {
    uint64_t id = 0;
    std::string address;
    const entity_kind* kind = nullptr;
    slot_state state = slot_state::running;
    caf::actor actor;
    uint64_t incarnation = 0;
    std::deque<waiting_message> waiting;
    /// Records that cannot be read from the store yet.
    size_t unapplied = 0;
    uint64_t committed_position = 0;
    unsigned failures_in_a_row = 0;
    int64_t last_active_ms = 0;
    /// For people: since it came into memory.
    uint64_t handled = 0;
    uint32_t restarts = 0;
    load_meter load;
    /// Its state's size when it was last measured, and the interval in which that was last asked.
    std::optional<uint64_t> state_bytes;
    uint64_t measured_in = 0;
    /// It may have changed since then.
    bool has_stale_size = true;
    /// It has not yet reported what it was loaded from after a failure.
    bool is_restarting = false;
    /// Whether an operator has ended its actor, and how.
    forced_end ended_by = forced_end::none;
    /// Its next actor ignores the snapshot's state.
    bool must_rebuild = false;
    /// Its present actor does, and has not finished loading.
    bool is_rebuilding = false;
    uint64_t position = 0;
    std::list<uint64_t>::iterator age;
  };

  /// Something that waits for its ticket to be durable.
  struct in_flight {
    uint64_t ticket = 0;
    uint64_t slot = 0;
    std::string address;
    uint64_t position = 0;
    uint32_t number = 0;
    bool is_record = false;
    bool ends_entity = false;
    /// What a flow waits for when the message was set aside.
    std::optional<overdue_flow> set_aside;
    int64_t flow_deadline_ms = 0;
    /// Id of the dead letter that is one no more: it was handled, or dropped.
    std::string settled_letter;
    caller from;
    bool from_outside = false;
    answer reply;
    std::optional<acknowledgement> acknowledge;
    std::vector<delivery> messages;
    bool deferred = false;
    std::vector<answer> late_answers;
    std::optional<int64_t> deadline_ms;
    std::optional<deadline_hold> hold;
    std::chrono::steady_clock::time_point arrived;
    /// Ends when this is released.
    std::optional<span> traced;
    /// A read whose answer is still to be made beside the actors.
    caf::message side_read;
    std::shared_ptr<effect_changes> effects;
    /// See waiting_message.
    std::shared_ptr<const acknowledgement> dropped_call;
    /// It is a call, and its receiver is deleted.
    bool is_dropped_call = false;
  };

  /// A record that is committed and cannot be read from the store yet.
  struct unapplied_record {
    uint64_t ticket = 0;
    uint64_t slot = 0;
  };

  /// A batch of loaded records that is not in the store yet.
  struct pending_load {
    std::string id;
    caller from;
    uint64_t ticket = 0;
    std::vector<storage::outbox_mark> marks = {};
    std::vector<storage::entity_deadline> deadlines = {};
    /// The entities that are complete with this batch.
    std::vector<std::string> entities = {};
  };

  /// An entity whose stored records are being rewritten.
  struct pending_redaction {
    std::string id;
    caller from;
    storage::stream_rewrite rewrite;
    int64_t drain_until_ms = 0;
    /// Nothing more is done until this is in the store.
    uint64_t ticket = 0;
    /// The entity is out of memory, and its messages are acknowledged.
    bool is_drained = false;
    bool is_planning = false;
    bool is_finished = false;
    std::deque<waiting_message> held = {};
  };

  // -- beginning and end --------------------------------------------------------------------------

  void recover();
  tl::expected<void, storage::storage_error> recover_outbox();
  tl::expected<void, storage::storage_error> recover_messages_of(const storage::outbox_mark& mark);
  tl::expected<void, storage::storage_error> recover_deadlines();
  tl::expected<void, storage::storage_error> recover_letters();
  void fail_upward(ErrorCode code, const std::string& text);

  // -- messages in --------------------------------------------------------------------------------

  void receive(caf::message content);
  std::optional<refusal> check_room(uint32_t number) const;
  void deliver_to_entity(const header& head, waiting_message message);
  void hand_over(slot& to, const waiting_message& message);

  // -- outcomes -----------------------------------------------------------------------------------

  void finish(entity_outcome& outcome);
  void submit(storage::write_batch batch);
  void flush_backlog();
  void committed(const commit_notice& notice);
  static bool is_read_at_once(const in_flight& entry);
  bool may_be_released(const in_flight& entry) const;
  void note_applied();
  void open();
  bool needs_majority(const in_flight& entry) const;
  void await_confirmation(in_flight entry);
  void request_confirmation();
  void note_letters(const header& head, const entity_outcome& outcome, in_flight& entry) const;
  std::optional<span> begin_span(const header& head, const in_flight& entry) const;
  void measure(in_flight& entry) const;
  void release(in_flight entry, std::vector<acknowledgement>& acknowledgements);
  void send_ready();
  void send_again();
  void dispatch(std::vector<delivery> messages);
  void send_acknowledgements(std::vector<acknowledgement> entries);
  void take_acknowledgements(const acknowledgements& x);
  void count(uint32_t number, const answer& reply);

  // -- answers that come later, deadlines ---------------------------------------------------------

  void answer_one(caller& from, answer reply);
  void answer_when_told(const std::string& address, caller from, answer reply);
  void keep_waiting(const std::string& address, const std::string& id, caller from);
  void answer_late(const std::string& address, answer reply);
  void give_up_waiting();
  void ask_aside(in_flight entry);
  void take_side_answer(side_answer& x);
  void tell_deadlines();
  void report_overdue();
  caf::response_promise drop_dead_letter(const std::string& id);

  // -- calls and effects --------------------------------------------------------------------------

  /// Delivers a command that the node itself makes, and whose answer nobody waits for.
  void deliver_own(const caf::message& content,
                   std::shared_ptr<const acknowledgement> dropped_call = {});
  /// Whether timers and requests for effects may load more entities now.
  bool has_room_for_own() const;
  void take_dropped(acknowledgement entry);
  void release_calls(in_flight& entry);
  void take_stored_deadline(const storage::entity_deadline& row);
  /// Has the entity report its effects again, if it can have any.
  void refresh_effects(const std::string& address);
  void find_standing_effects();
  void request_effects();

  // -- entities -----------------------------------------------------------------------------------

  slot* find_slot(uint64_t id);
  slot* find_slot(const std::string& address);
  slot& activate(const std::string& address, const entity_kind& kind, bool must_rebuild = false);
  void start(slot& x);
  void touch(slot& x);
  /// Makes it leave memory at the next tick at which it is idle.
  void expire(slot& x);
  void entity_ended(const entity_failed& failure);
  void fail_activation(slot& x, const entity_failed& failure);
  void restart_when_possible(slot& x);
  void restarted(uint64_t slot_id);
  /// False when the entity is busy.
  bool passivate(slot& x);
  void passivate_idle();
  void passivated(entity_passivated& last);
  void forget(slot& x);
  void take_snapshot(entity_snapshot& x);

  // -- for operators ------------------------------------------------------------------------------

  entity_row row_of(const slot& x) const;
  caf::result<entity_rows> rows(const entity_rows_query& query) const;
  census take_census() const;
  caf::result<load_rows> loads(const load_query& query);
  void take_measurement(const entity_measured& measured);
  answer restart_entity_now(const restart_request& request);
  answer passivate_now(const std::string& address);
  uint64_t snapshot_entities();

  // -- rebuilding states --------------------------------------------------------------------------

  sweep_source sweep_from() const;
  void tick_sweeps();
  rebuild_status order_rebuild(const rebuild_request& request);
  void continue_sweeps(bool may_scan);
  void take_sweep_page(sweep_page& page);
  void start_rebuild(snapshot_sweep& sweep, const std::string& address);
  /// `error` is empty after a success.
  void end_rebuild(const std::string& address, const std::string& error);
  void end_sweep(snapshot_sweep& sweep);

  // -- archiving ----------------------------------------------------------------------------------

  void continue_archiving();
  void plan_archive_step(storage::archive_request request);
  void hurry_archiving();
  void take_archive_step(archiving_planned& planned);
  caf::response_promise archive_everything();

  // -- loading ------------------------------------------------------------------------------------

  /// Handles a batch of loaded records, and turns away messages to a locked tenant.
  bool is_taken_for_load(const header& head, waiting_message& message);
  std::optional<refusal> begin_load(const std::string& id, const TenantLoad& message, caller& from);
  tl::expected<bool, refusal> check_load(const storage::write_batch& batch, const std::string& job);
  void finish_load();
  void note_locks(const in_flight& entry);
  tl::expected<void, storage::storage_error> recover_locks();

  // -- erasure ------------------------------------------------------------------------------------

  /// Handles entity.redact, and holds back the messages to its entity.
  bool is_taken_for_redaction(const header& head, waiting_message& message);
  std::optional<refusal> begin_redaction(const header& head, waiting_message& request);
  void continue_redaction();
  void drain_for_redaction(pending_redaction& job);
  void note_redaction_step(const archiving_planned& planned, uint64_t ticket);
  void end_redaction(const refusal& outcome);

  // -- upkeep -------------------------------------------------------------------------------------

  void tick();
  void update_schedules();
  void run_in_background(std::function<void()> job) const;
  void update_marks();
  void show_gauges(const std::array<int64_t, 3>& values);
  activity current_activity(activity_query query);
  int64_t now_ms() const;

  partition_environment environment_;
  const runtime_options& options_;
  uint32_t index_;
  uint64_t incarnation_;
  /// The leadership in which this life began.
  uint64_t epoch_;
  bool open_ = false;
  bool failed_ = false;

  std::unordered_map<uint64_t, slot> slots_;
  std::unordered_map<std::string, uint64_t> slots_by_address_;
  /// Slots by their last activity, oldest first.
  std::list<uint64_t> ages_;
  uint64_t next_slot_ = 1;
  uint64_t next_incarnation_ = 1;

  uint64_t last_ticket_ = 0;
  uint64_t durable_ticket_ = 0;
  uint64_t applied_ticket_ = 0;
  /// The last barrier that was set for somebody who asked.
  uint64_t barrier_ticket_ = 0;
  std::deque<in_flight> in_flight_;
  std::deque<unapplied_record> unapplied_;
  /// Batches that the log had no room for.
  std::deque<std::pair<uint64_t, storage::write_batch>> backlog_;
  outbox outbox_;
  /// Of the routes at the last upkeep.
  uint64_t routes_version_ = 0;
  letter_deadlines letters_;
  deferred_callers<caller> deferred_;
  deferred_callers<held_answer> held_;
  /// Reads whose answers are being made beside the actors. They count as commands under way.
  std::unordered_map<uint64_t, in_flight> aside_;
  share_counts aside_shares_;
  uint64_t side_reads_ = 0;
  deadline_table deadlines_;
  /// Entities with pending effects, and those that have yet to report theirs.
  std::unordered_set<std::string> effect_callers_;
  deadline_table unreported_;
  bool has_found_standing_ = false;
  /// When the schedules are next updated, and whether the last update was during an upgrade.
  int64_t schedules_due_ms_ = 0;
  bool was_upgrading_ = false;
  /// When it opened: by the steady clock, and the latest time that this may have been.
  int64_t opened_steady_ms_ = 0;
  int64_t opened_ms_ = 0;
  restart_tracker restarts_;
  awaited_flows awaited_;
  archiver archiver_;
  /// Deleted entities that cannot be erased until their messages are acknowledged.
  std::unordered_set<std::string> deleted_senders_;
  std::vector<caf::response_promise> archive_waiters_;
  std::string loader_address_;
  /// The committed state of this partition's loader.
  TenantLocks locks_;
  std::optional<pending_load> load_;
  std::optional<pending_redaction> redaction_;
  std::deque<snapshot_sweep> sweeps_;
  bool has_begun_sweep_ = false;
  size_t rebuild_budget_ = 0;
  uint64_t scan_after_ticket_ = 0;

  size_t commands_ = 0;
  size_t waiting_ = 0;
  uint64_t handled_ = 0;
  uint64_t ticks_ = 0;
  load_interval interval_;
  int64_t started_ms_ = 0;
  /// What the gauges show of this partition.
  std::array<int64_t, 3> shown_{};
  /// Messages that arrived before the partition was open.
  std::deque<waiting_message> early_;
};

} // namespace touchline::actors
