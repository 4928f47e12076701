// The actor of one entity: rebuilds it from snapshot and stream, lets it decide about one message
// after the other, and hands each outcome to its partition. It never waits for the disk.
#pragma once

#include "actors/runtime/calls/call_table.hpp"
#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/entities/handler_mistakes.hpp"
#include "actors/runtime/entities/read_cache.hpp"
#include "actors/runtime/entities/revision_gate.hpp"
#include "actors/runtime/local_messages.hpp"
#include "actors/runtime/options.hpp"
#include "actors/runtime/partitions/outbox.hpp"
#include "actors/runtime/partitions/router.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "actors/runtime/span.hpp"
#include "actors/runtime/supervision/handler_guard.hpp"
#include "actors/runtime/time/clock.hpp"
#include "actors/runtime/time/deadline_table.hpp"
#include "actors/runtime/time/timer_table.hpp"
#include "messages/runtime/calls.hpp"
#include "messages/runtime/operations.hpp"
#include "storage/store.hpp"

#include <caf/actor.hpp>
#include <caf/event_based_actor.hpp>

#include <atomic>
#include <chrono>
#include <deque>
#include <map>
#include <memory>
#include <string>
#include <unordered_map>

namespace touchline::actors {

/// What every entity of a node is given.
struct entity_environment {
  storage::store* store = nullptr;
  const entity_kinds* kinds = nullptr;
  const clock* time = nullptr;
  const router* routes = nullptr;
  runtime_metrics* metrics = nullptr;
  runtime_options options;
  /// Called before each decision; a test makes it throw, as a defect in a handler would.
  std::function<void(const header&, uint32_t number)> before_decision;
  /// Who handled a record, for people.
  std::string node;
  /// Where the spans of handled messages go; null for nowhere.
  span_sink* spans = nullptr;
  /// Null in a simulation.
  std::shared_ptr<handler_guard> guard;
  std::shared_ptr<mistake_log> mistakes = std::make_shared<mistake_log>();
  /// Entities and partitions that still run: what they were given outlives the last of them.
  std::shared_ptr<std::atomic<int64_t>> running = std::make_shared<std::atomic<int64_t>>(0);
};

/// The refusal of a command to a deleted entity.
refusal entity_deleted(const std::string& address);

/// The actor of one entity. Lives within one partition, knows nothing of the others.
class entity_actor : public caf::event_based_actor, public runs_handlers {
public:
  /// With `must_rebuild`, the state comes from the events even if the snapshot is current.
  entity_actor(caf::actor_config& config, std::shared_ptr<const entity_environment> environment,
               const entity_kind& kind, std::string address, uint64_t slot, uint64_t incarnation,
               caf::actor partition, bool must_rebuild);

  caf::behavior make_behavior() override;
  void on_exit() override;
  void handler_timed_out(const std::string& why, bool while_loading) override;

  const char* name() const override { return "touchline.entity"; }

private:
  /// A command that was answered, until its record can be found on disk.
  struct answered_command {
    uint64_t position = 0;
    uint64_t hash = 0;
    answer reply;
    /// The answer was deferred and has not come.
    bool open = false;
    /// Who sent it; empty for nobody that is known.
    std::string account = {};
    /// Its number in the catalogue, while it is open.
    uint32_t message = 0;
  };

  // -- coming into memory and leaving it ----------------------------------------------------------

  tl::expected<void, refusal> begin_load();
  void take_marks_and_timers(const EntitySnapshot& snapshot);
  /// True when the entity is loaded.
  tl::expected<bool, refusal> load_step();
  tl::expected<void, refusal> end_load();
  tl::unexpected<refusal> missing_record(uint64_t position) const;
  void report_rebuild();
  void continue_load();
  template <class Request>
  void when_loaded(Request request);
  void put_idle_snapshot(storage::write_batch& batch, const std::string& bytes) const;
  void passivate();
  void write_snapshot();
  void report_size();
  /// Nothing if the state is too large to store; the entity is then loaded from its records.
  std::optional<std::string> take_snapshot();
  void fail(ErrorCode code, std::string text, bool while_activating);

  // -- handling -----------------------------------------------------------------------------------

  void handle(const header& sent, uint32_t number, const google::protobuf::Message& body);
  tl::expected<encoded_decision, refusal> decide_cached(const header& head, uint32_t number,
                                                        const google::protobuf::Message& body);
  tl::expected<encoded_decision, refusal> decide(const header& sent, uint32_t number,
                                                 const google::protobuf::Message& body);
  template <class Decide>
  tl::expected<encoded_decision, refusal> decide_guarded(const header& head, uint32_t number,
                                                         const Decide& decide);
  std::optional<refusal> check_decision(const header& head, uint32_t number,
                                        const encoded_decision& decided);
  void derive_from_state();
  void apply_guarded(const header& head);
  void report_mistake(const std::string& mistake) const;
  void give_up(const header& head, uint32_t number, const google::protobuf::Message& body,
               const std::string& error, uint32_t attempts);
  void set_aside(const set_aside_request& request);
  bool is_known(const header& head, uint32_t number, const google::protobuf::Message& body);
  tl::expected<bool, refusal> has_handled(const std::string& from, uint64_t sequence);
  std::optional<refusal> check_reply_types(const encoded_decision& decided, uint32_t number);
  bool is_known_command(const header& head, uint32_t number, const google::protobuf::Message& body);
  tl::expected<std::optional<answered_command>, refusal> find_command(const std::string& id);

  void record(const header& head, uint32_t number, const google::protobuf::Message& body,
              encoded_decision decided);
  void record_dead_letter(const header& head, uint32_t number,
                          const google::protobuf::Message& body, const refusal& why,
                          uint32_t attempts);
  DeadLetter earlier_letter(const header& head) const;
  void add_late_answers(std::vector<deferred_answer> late, Record& record, entity_outcome& outcome);
  stored_deadline next_deadline() const;
  void note_deadline(bool has_changed_timers, entity_outcome& outcome);
  void commit(const header& head, Record record, entity_outcome outcome);
  /// False if a message has no receiver because a key is empty.
  bool address_messages(const header& head, const std::vector<outgoing_message>& messages,
                        Record& record, std::vector<delivery>& out) const;
  void add_outgoing(const header& head, const outgoing_message& message, const std::string& to,
                    uint64_t call, Record& record, std::vector<delivery>& out) const;
  void respond(outcome_kind kind, answer reply, std::shared_ptr<effect_changes> effects = {});
  void send_outcome(entity_outcome outcome);
  void remember(const std::string& id, answered_command command);
  void forget_oldest();
  void forget_stored();
  static std::optional<answered_command> command_in(const Record& record, const std::string& id);

  // -- timers -------------------------------------------------------------------------------------

  bool is_for_timers(const header& head, uint32_t number,
                     const google::protobuf::Message& body) const;
  const DeadlinePassed* as_timer(uint32_t number, const google::protobuf::Message& body) const;
  /// The header with a new id, if it delivers a timer's deadline whose id has been used. A deadline
  /// can come again after a wrong clock, and only the timers tell whether one has fired.
  std::optional<header> with_unused_id(const header& head, uint32_t number,
                                       const google::protobuf::Message& body);
  /// Sets `fired_`. Responds, and returns false, if it is a deadline at which no timer is due.
  bool find_timer(const header& head, uint32_t number, const google::protobuf::Message& body);
  void note_fired(const DeadlinePassed& passed, Record& record) const;
  tl::expected<encoded_decision, refusal> decide_timer(const header& head, const clock_doubt& doubt,
                                                       const decider& decide);
  bool would_delete(const header& head, const decider& decide);
  /// Responds, and returns true, if an uncertain deadline has led to the entity's deletion.
  bool holds_deletion(const header& head, uint32_t number, const encoded_decision& decided);
  void respond_held(const deadline_hold& hold);

  // -- calls --------------------------------------------------------------------------------------

  /// Sets `caller_` and `result_`. Responds, and returns false, if there is nothing to decide.
  bool find_call(const header& head, uint32_t number, const google::protobuf::Message& body);
  const OpenCall* find_abandoned(const header& head, const google::protobuf::Message& body) const;
  void find_caller(const header& head, uint32_t number);
  bool find_result(const header& head, const EntityReply& reply);
  void take_result(const OpenCall& call, EntityReply reply);
  header header_for_handler(header head) const;
  tl::expected<encoded_decision, refusal> decide_result(const header& head, uint32_t number);
  std::optional<refusal> check_calls(const encoded_decision& decided) const;
  /// Turns the decision's answers to calls into messages.
  void add_replies(encoded_decision& decided, Record& record) const;
  /// False if the message is neither a call nor an effect.
  bool open_call(const header& head, const outgoing_message& message, Record& record,
                 std::vector<delivery>& out) const;
  void end_call(const header& head, Record& record) const;
  /// Null if the record concerns no effect.
  std::shared_ptr<effect_changes> apply_calls(const Record& record);
  std::shared_ptr<effect_changes> effect_report() const;

  // -- calls that wait for an overloaded receiver -------------------------------------------------

  /// Whether the message only moves a waiting call on, so that no handler sees it.
  bool is_wait_step(uint32_t number, const google::protobuf::Message& body) const;
  bool may_wait(const OpenCall& call) const;
  /// As the caller: starts a wait, sends a waiting call again, or withdraws one that ends.
  void update_own_waits(const header& head, const google::protobuf::Message& body, Record& record,
                        std::vector<delivery>& out) const;
  void begin_wait(const header& head, const OpenCall& call, const CallOverload& overload,
                  Record& record) const;
  void send_again(const header& head, uint64_t id, Record& record,
                  std::vector<delivery>& out) const;
  void withdraw(const header& head, const std::string& to, uint64_t id, Record& record,
                std::vector<delivery>& out) const;
  /// As the receiver: whether `caller_` may wait after this refusal.
  bool lets_caller_wait(uint32_t number, const refusal& why) const;
  /// Records the refusal of `caller_`, and puts it on the waiting list.
  void turn_away(const header& head, uint32_t number, const google::protobuf::Message& body,
                 const refusal& why);
  /// Takes calls off the waiting list: one that came or was withdrawn, and those that it invites.
  void update_waiting_list(const header& head, const google::protobuf::Message& body,
                           Record& record, std::vector<delivery>& out);
  size_t count_invitations(const Record& record) const;

  // -- deletion -----------------------------------------------------------------------------------

  tl::expected<encoded_decision, refusal> decide_deletion(const header& head,
                                                          const google::protobuf::Message& body);
  void become_deleted(Record ending);
  void forget_history(Record ending);
  tl::expected<void, refusal> apply_tombstone();
  tl::expected<void, refusal> reactivate_if_loaded();
  tl::expected<std::optional<refusal>, refusal> deletion_refusal(uint32_t number) const;
  /// Responds, and returns true, if the entity or its tenant is deleted and this is not a read.
  bool is_gone(const header& head, uint32_t number);

  std::shared_ptr<const entity_environment> environment_;
  const entity_kind& kind_;
  std::string address_;
  uint64_t slot_;
  uint64_t incarnation_;
  caf::actor partition_;

  call_key key_;
  /// Of the message that is being handled, and the trial run that it has passed.
  call_key message_key_;
  trial_kind trial_ = trial_kind::none;
  bool must_rebuild_;
  bool is_loading_ = true;
  bool has_failed_ = false;
  load_source loaded_from_;
  /// When the actor took the message that is being handled.
  std::chrono::steady_clock::time_point handling_since_;
  /// What arrived while the entity was loading. The partition limits its number.
  std::vector<std::function<void()>> held_;
  /// While the state is being rebuilt: the stored snapshot, without its state.
  std::unique_ptr<EntitySnapshot> outdated_;

  std::unique_ptr<entity> entity_;
  /// The deadline that the state asks for, in an entity without timers.
  int64_t state_deadline_ms_ = 0;
  std::optional<standing_effect> standing_;
  timer_table timers_;
  /// Set if the message that is being handled fires a timer: its name.
  std::optional<std::string> fired_;
  call_table calls_;
  /// Set if the message that is being handled is a call, or ends one.
  std::unique_ptr<IncomingCall> caller_;
  std::unique_ptr<EntityReply> result_;
  /// The message was refused because too many calls are deferred.
  bool has_no_room_ = false;
  /// Set if the message that is being handled joins the waiting list.
  std::unique_ptr<IncomingCall> to_list_;
  /// Invited calls that have not come yet. It is an estimate, and only avoids vain invitations.
  size_t invited_ = 0;
  read_cache cached_;
  uint64_t position_ = 0;
  uint64_t snapshot_position_ = 0;
  size_t snapshot_bytes_ = 0;
  /// The record that deleted the entity, without its events and messages.
  std::optional<Record> ending_;
  /// The deadline that is on disk.
  stored_deadline deadline_;
  std::map<std::string, uint64_t> inbox_;
  std::unordered_map<std::string, answered_command> recent_;
  /// Keys of `recent_`, oldest first.
  std::deque<const std::string*> recent_order_;
};

} // namespace touchline::actors
