// One partition: the unit of order and of failover. It activates and supervises its entities, hands
// them their messages, sends their records to be committed, and lets nothing out before it is
// durable: answers, acknowledgements and the messages of the outbox wait for the commit.
//
// The state and the rules are in the classes of its members, which do not know the actor. The actor
// connects them, starts the entities' actors and sends messages.
#pragma once

#include "actors/runtime/entities/entity_actor.hpp"
#include "actors/runtime/local_messages.hpp"
#include "actors/runtime/partitions/archive_messages.hpp"
#include "actors/runtime/partitions/archive_runner.hpp"
#include "actors/runtime/partitions/awaited_flows.hpp"
#include "actors/runtime/partitions/deadline_notifier.hpp"
#include "actors/runtime/partitions/effect_reports.hpp"
#include "actors/runtime/partitions/entity_table.hpp"
#include "actors/runtime/partitions/open_commands.hpp"
#include "actors/runtime/partitions/outcome_queue.hpp"
#include "actors/runtime/partitions/side_read_table.hpp"
#include "actors/runtime/partitions/stream_redaction.hpp"
#include "actors/runtime/partitions/sweep_queue.hpp"
#include "actors/runtime/partitions/tenant_loads.hpp"
#include "actors/runtime/schedules/schedule_updater.hpp"
#include "actors/runtime/supervision/failure_history.hpp"

#include <caf/event_based_actor.hpp>

#include <array>
#include <deque>
#include <memory>
#include <string>
#include <vector>

namespace touchline::actors {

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
  // Opening and failing.
  void open();
  void fail_upward(ErrorCode code, const std::string& text);

  // From a message to its entity.
  void receive(caf::message content);
  /// Delivers a command that the node itself makes, and whose answer nobody waits for.
  void deliver_own(const caf::message& content,
                   std::shared_ptr<const acknowledgement> dropped_call = {});
  void deliver_to_entity(waiting_message&& message);
  bool is_taken_for_load(const header& head, waiting_message& message);
  bool is_taken_for_redaction(const header& head, waiting_message& message);
  void hand_over(entity_slot& to, const waiting_message& message);

  // From an outcome to its answer.
  void finish(entity_outcome& outcome);
  void commit_record(entity_slot& x, pending_outcome&& entry, entity_outcome& outcome);
  void committed(const commit_notice& notice);
  void note_applied();
  void release(pending_outcome&& entry, std::vector<acknowledgement>& entries);
  void release_record(pending_outcome& entry);
  void release_calls(pending_outcome& entry);
  void take_side_answer(side_answer& x);

  // Messages between entities.
  void send_again();
  void dispatch(std::vector<delivery> messages);
  void send_acknowledgements(std::vector<acknowledgement> entries);
  void take_acknowledgements(const acknowledgements& x);
  void take_dropped(acknowledgement entry);
  void update_marks();

  // The entities' actors.
  entity_slot& activate(const std::string& address, const entity_kind& kind,
                        bool must_rebuild = false);
  void start(entity_slot& x);
  void entity_ended(entity_failed failure);
  void fail_activation(entity_slot& x, const entity_failed& failure);
  void restart_when_possible(entity_slot& x);
  /// False when the entity is busy.
  bool passivate(entity_slot& x);
  void ask_to_leave(entity_slot& x);
  void passivate_idle();
  void passivated(entity_passivated& last);
  void take_snapshot(entity_snapshot& x);

  // Regular work.
  void tick();
  void report_overdue();
  void show_gauges(const std::array<int64_t, 4>& values);
  int64_t now_ms() const { return scope_.time.steady_ms(); }

  // Due timers and the recovery of timers and effects: partition_waking.cpp.
  /// Does one round of this work, unless a round is scheduled. Schedules another if any remains.
  void continue_waking();
  /// False if nothing remains to be read.
  bool recover_page();
  /// False if nothing remains that is due.
  bool wake_entities();
  void wake(const caf::message& content);
  bool has_room_to_wake() const;
  bool is_outbox_crowded() const;

  // Archiving, erasure, loading and rebuilding: partition_maintenance.cpp.
  void run_in_background(std::function<void()> job) const;
  void continue_archiving();
  void plan_archive_step(storage::archive_request request);
  void take_archive_step(archiving_planned& planned);
  void continue_redaction();
  void note_redaction_step(const archiving_planned& planned, uint64_t ticket);
  void end_redaction(const refusal& outcome);
  void finish_load();
  void continue_sweeps(bool may_scan);
  void start_rebuild(const std::string& address);
  void end_rebuild(const std::string& address, const std::string& error);

  // Operators' requests: partition_inspection.cpp.
  caf::result<entity_rows> rows(const entity_rows_query& query) const;
  caf::result<load_rows> loads(const load_query& query);
  void take_measurement(const entity_measured& measured);
  answer restart_entity_now(const restart_request& request);
  answer passivate_now(const std::string& address);
  uint64_t snapshot_entities();
  void inject_fault(const std::string& address);
  caf::response_promise drop_dead_letter(const std::string& id);
  activity current_activity(activity_query query);

  partition_environment environment_;
  partition_scope scope_;
  const runtime_options& options_ = scope_.options;
  runtime_metrics& metrics_ = *environment_.metrics;
  uint64_t incarnation_;
  bool open_ = false;
  bool failed_ = false;
  /// The next round of `continue_waking` is scheduled.
  bool is_waking_ = false;

  commit_queue commits_;
  entity_table entities_{options_, scope_.time, metrics_};
  outcome_queue outcomes_{commits_, metrics_};
  outbox outbox_{options_.delivery_window, options_.redelivery_ms};
  open_commands commands_{options_, outbox_, metrics_};
  side_read_table side_reads_{environment_.aside, scope_.routes, metrics_};
  letter_deadlines letters_;
  awaited_flows awaited_;
  deadline_notifier deadlines_{scope_};
  effect_reports effects_{scope_};
  schedule_updater schedules_{scope_};
  archive_runner archiving_{scope_, commits_, metrics_};
  tenant_loads loads_{scope_, commits_, entities_};
  stream_redaction redaction_{scope_, environment_.entities->node, commits_, archiving_.passes(),
                              loads_};
  sweep_queue sweeps_{scope_, commits_};

  /// The version of the routes at the last tick.
  uint64_t routes_version_ = 0;
  /// What the gauges show of this partition.
  std::array<int64_t, 4> shown_{};
  /// Messages that arrived before the partition was open.
  std::deque<waiting_message> early_;
};

} // namespace touchline::actors
