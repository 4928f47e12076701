#include "actors/runtime/partitions/partition_actor.hpp"

#include "actors/runtime/effects/effect_messages.hpp"
#include "actors/runtime/entities/command_check.hpp"
#include "actors/runtime/partitions/partition_recovery.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/effects.hpp"
#include "messages/runtime/log_context.hpp"
#include "messages/runtime/payload.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <array>
#include <iterator>

namespace touchline::actors {

namespace {

constexpr std::array questions_about_effects{number_of<EffectsList>, number_of<EffectsRetry>,
                                             number_of<EffectPermitsRequest>};

void pass_on(const caf::actor& to, caf::message content, caf::execution_unit* host) {
  caf::actor_cast<caf::abstract_actor*>(to)->enqueue(
    caf::make_mailbox_element(nullptr, caf::make_message_id(), {}, std::move(content)), host);
}

/// Reports an actor's failure with its slot. A monitor would name only the actor, and would also
/// send a message for every entity that leaves memory.
void report_failure_to(caf::actor_addr partition, const entity_slot& x) {
  x.actor->attach_functor(
    [partition = std::move(partition), slot = x.id,
     incarnation = x.incarnation](const caf::error& reason, caf::execution_unit* host) {
      if (const auto to = reason ? caf::actor_cast<caf::actor>(partition) : caf::actor{})
        pass_on(to,
                caf::make_message(entity_failed{slot, incarnation, UNAVAILABLE, to_string(reason)}),
                host);
    });
}

} // namespace

partition_actor::partition_actor(caf::actor_config& config, partition_environment environment,
                                 uint32_t index, uint64_t incarnation, uint64_t epoch)
  : event_based_actor{config},
    environment_{std::move(environment)},
    scope_{*environment_.entities->store, *environment_.entities->kinds,  *environment_.routes,
           *environment_.entities->time,  environment_.entities->options, index},
    incarnation_{incarnation},
    commits_{*environment_.log, index, incarnation, epoch,
             [this](const std::string& why) { fail_upward(STORAGE_FAILED, why); }} {
  environment_.entities->running->fetch_add(1);
  set_default_handler([this](caf::message& content) -> caf::skippable_result {
    receive(content);
    return caf::delegated<caf::message>{};
  });
}

caf::behavior partition_actor::make_behavior() {
  // The first ticket is a barrier. The partition opens when that is applied, so it reads nothing
  // before everything that an earlier incarnation submitted is decided.
  return {[this](open_partition) { commits_.submit_barrier(); },
          [this](entity_outcome& x) { finish(x); },
          [this](const commit_notice& x) { committed(x); },
          [this](const acknowledgements& x) { take_acknowledgements(x); },
          [this](entity_failed& x) { entity_ended(std::move(x)); },
          [this](entity_passivated& x) { passivated(x); },
          [this](restart_entity due) {
            if (auto* x = entities_.find(due.slot); x && x->state == slot_state::backing_off)
              start(*x);
          },
          [this](partition_tick) { tick(); },
          [this](caf::tick_atom) {
            is_waking_ = false;
            continue_waking();
          },
          [this](const effect_finished& x) { deliver_own(x.command); },
          [this](side_answer& x) { take_side_answer(x); },
          [this](archiving_planned& x) { take_archive_step(x); },
          [this](archive_all) {
            auto promise = make_response_promise();
            archiving_.archive_everything(promise);
            return promise;
          },
          [this](const resign& x) { fail_upward(x.why.code, x.why.text); },
          [this](const drop_request& x) { return drop_dead_letter(x.dead_letter); },
          [this](activity_query x) { return current_activity(x); },
          [this](const entity_rows_query& x) { return rows(x); },
          [this](census_query) { return entities_.take_census(); },
          [this](const load_query& x) { return loads(x); },
          [this](const entity_measured& x) { take_measurement(x); },
          [this](const restart_request& x) { return restart_entity_now(x); },
          [this](const passivate_entity& x) { return passivate_now(x.address); },
          [this](snapshot_all) { return snapshot_entities(); },
          [this](entity_snapshot& x) { take_snapshot(x); },
          [this](const rebuild_request& x) { return sweeps_.order(x, open_); },
          [this](sweep_page& x) {
            if (sweeps_.take_page(x))
              continue_sweeps(false);
          },
          [this](passivate_all) {
            for (auto& [id, x] : entities_.slots())
              passivate(x);
          },
          [this](const fail_request& x) { inject_fault(x.address); }};
}

void partition_actor::on_exit() {
  for (auto& [id, x] : entities_.slots())
    if (x.actor)
      send_exit(x.actor, caf::exit_reason::kill);
  metrics_.commands_in_flight->dec(static_cast<int64_t>(commands_.size()));
  show_gauges({});
  entities_.clear();
  // Freeing a million deadlines would hold up the election that has often caused this exit.
  run_in_background([tables = std::make_shared<std::pair<deadline_notifier, effect_reports>>(
                       std::move(deadlines_), std::move(effects_))]() mutable { tables.reset(); });
  environment_.entities->running->fetch_sub(1);
}

// -- opening and failing --------------------------------------------------------------------------

void partition_actor::open() {
  auto recovered = recover_outbox(scope_, outbox_);
  if (recovered)
    recovered = recover_letters(scope_, letters_);
  if (recovered)
    recovered = loads_.recover();
  if (!recovered)
    return fail_upward(to_refusal(recovered.error()).code, recovered.error().text);
  open_ = true;
  deadlines_.note_opened();
  for (auto& x : std::exchange(early_, {}))
    deliver_to_entity(std::move(x));
  tick();
}

void partition_actor::fail_upward(ErrorCode code, const std::string& text) {
  if (std::exchange(failed_, true))
    return;
  const refusal why{code, text};
  outcomes_.refuse_all(why);
  entities_.refuse_all(why);
  side_reads_.refuse_all(why);
  for (auto& x : early_)
    x.from.refuse(x.head().id, why);
  commands_.refuse_all(why);
  loads_.refuse_all(why);
  archiving_.answer_all(why);
  send(environment_.supervisor, partition_failed{scope_.index, incarnation_, code, text});
  quit(caf::make_error(caf::sec::runtime_error, text));
}

// -- from a message to its entity -----------------------------------------------------------------

void partition_actor::receive(caf::message content) {
  outside_caller from;
  const auto number = number_of_message(content);
  if (number == 0) {
    from.promise = make_response_promise();
    return from.refuse({}, {UNSUPPORTED, "The message is not in the catalogue."});
  }
  const auto& head = content.get_as<header>(0);
  from.request = head.request;
  // Messages between entities are acknowledged, not answered: a promise that is never kept would
  // come back to whoever passed the message on, as an error.
  if (head.from_outside()) {
    from.promise = make_response_promise();
    auto refused = check_command(scope_.kinds, head, number, *body_of_message(content));
    if (!refused)
      refused = check_suspension(scope_.routes, number);
    if (!refused && std::ranges::contains(questions_about_effects, number)) {
      const auto is_complete = open_ && !deadlines_.unread_after() && effects_.is_complete();
      from.promise.delegate(environment_.effects,
                            effects_question{content, scope_.index, is_complete});
      return;
    }
    if (!refused)
      refused = commands_.check_room(number, entities_.size() - entities_.woken());
    if (refused) {
      if (refused->code == OVERLOADED) {
        metrics_.overloaded->inc();
        passivate_idle();
      }
      metrics_.refused[number - 1]->inc();
      return from.refuse(head.id, *refused);
    }
    commands_.accept();
  }
  waiting_message message{content, std::move(from), head.from_outside(), 0, {}};
  if (open_)
    deliver_to_entity(std::move(message));
  else
    early_.push_back(std::move(message));
}

void partition_actor::deliver_own(const caf::message& content,
                                  std::shared_ptr<const acknowledgement> dropped_call) {
  commands_.accept();
  waiting_message message{content, {}, true, 0, {}};
  message.dropped_call = std::move(dropped_call);
  deliver_to_entity(std::move(message));
}

void partition_actor::deliver_to_entity(waiting_message&& message) {
  const auto& head = message.head();
  const auto* kind = scope_.kinds.find(kind_of(head.to));
  if (!kind || !kind->can_handle(number_of_message(message.content))) {
    const log_context flow{head};
    spdlog::error("{} sent a message to {}, which this version does not handle", head.from,
                  head.to);
    // The partition's own messages, such as a deadline, hold a place among the open commands.
    return commands_.refuse(message, {UNSUPPORTED, "This version does not handle the message."});
  }
  // A message from an entity stays in its sender's outbox, and a timer stays due.
  if (const auto blocked = why_blocked(options_, head.to))
    return commands_.refuse(message, {HANDLER_FAILED, *blocked});
  if (is_taken_for_load(head, message) || is_taken_for_redaction(head, message))
    return;
  auto* found = entities_.find(head.to);
  auto& x = found ? *found : activate(head.to, *kind);
  if (x.waiting.size() >= options_.max_waiting_messages) {
    if (!message.from_outside)
      return;
    metrics_.overloaded->inc();
    return commands_.refuse(message, {OVERLOADED, "Too many messages are queued for " + x.address
                                                    + ". Retry in a few seconds."});
  }
  entities_.enqueue(x, std::move(message));
  if (x.state == slot_state::running)
    hand_over(x, x.waiting.back());
}

bool partition_actor::is_taken_for_load(const header& head, waiting_message& message) {
  const auto verdict = loads_.screen(head, message);
  for (const auto& address : verdict.to_unload)
    passivate(*entities_.find(address));
  if (verdict.refused)
    commands_.refuse(message, *verdict.refused);
  return verdict.is_taken;
}

bool partition_actor::is_taken_for_redaction(const header& head, waiting_message& message) {
  const auto verdict = redaction_.screen(head, message);
  if (verdict.has_begun)
    continue_redaction();
  if (verdict.refused)
    commands_.refuse(message, *verdict.refused);
  return verdict.is_taken;
}

void partition_actor::hand_over(entity_slot& to, const waiting_message& message) {
  if (message.attempts >= options_.handler_attempts || message.is_hopeless)
    send(to.actor, set_aside_request{message.content, message.error, message.attempts});
  else
    pass_on(to.actor, message.content, context());
}

// -- from an outcome to its answer ----------------------------------------------------------------

void partition_actor::finish(entity_outcome& outcome) {
  auto* x = entities_.find(outcome.slot, outcome.incarnation);
  if (!x || x->waiting.empty())
    return;
  auto message = entities_.finish_message(*x, outcome);
  if (outcome.kind == outcome_kind::out_of_order)
    return;
  const auto& head = message.head();
  awaited_.note(head.time_ms, {entities_.handled(), commits_.next()});
  if (outcome.kind == outcome_kind::waiting)
    return commands_.defer(x->address, head.id, std::move(message.from));
  auto entry = make_pending_outcome(x->address, message, outcome, scope_.routes);
  if (environment_.entities->spans)
    begin_trace(entry, head, scope_.index);
  if (entry.is_record)
    return commit_record(*x, std::move(entry), outcome);
  const auto is_state_durable = x->committed_position >= outcome.position || x->unapplied == 0;
  if (outcomes_.hold_if_needed(entry, head.is_linearizable, is_state_durable))
    return;
  std::vector<acknowledgement> entries;
  release(std::move(entry), entries);
  send_acknowledgements(std::move(entries));
  // Its other timers may be overdue.
  if (outcome.hold && outcome.hold->plausible_ms != 0)
    continue_waking();
}

void partition_actor::commit_record(entity_slot& x, pending_outcome&& entry,
                                    entity_outcome& outcome) {
  ++x.unapplied;
  if (!outcome.messages.empty())
    if (const auto mark = outbox_.reserve(x.address, outcome.position, outcome.messages.size()))
      outcome.batch.set_outbox(x.address, *mark);
  entry.messages = std::move(outcome.messages);
  const auto is_read_at_once = entry.is_read_at_once();
  if (outcome.is_deleted && outbox_.has_mark(x.address))
    archiving_.keep_deleted_sender(x.address);
  outcomes_.add(std::move(entry), std::move(outcome.batch));
  if (outcome.is_deleted)
    archiving_.hurry();
  else if (is_read_at_once)
    commits_.submit_barrier();
}

void partition_actor::committed(const commit_notice& notice) {
  if (!commits_.is_own(notice) || failed_)
    return;
  if (notice.error) {
    auto text = notice.error->text;
    if (notice.error->code == storage::error_code::disk_full)
      text += ". Unacknowledged commands were not recorded. Free some disk space, then retry with "
              "the same id";
    return fail_upward(to_refusal(*notice.error).code, text + '.');
  }
  commits_.advance(notice);
  std::vector<acknowledgement> entries;
  bool has_new_deadline = false;
  while (!failed_ && outcomes_.has_ready()) {
    auto entry = outcomes_.take();
    has_new_deadline = has_new_deadline || entry.deadline_ms || entry.hold;
    release(std::move(entry), entries);
  }
  if (!failed_)
    outcomes_.confirm_waiting_reads();
  // Timers that are due together must not wait for a tick each.
  if (has_new_deadline)
    continue_waking();
  note_applied();
  finish_load();
  commits_.flush_backlog();
  if (!open_ && !failed_ && commits_.applied() > 0)
    open();
  send_acknowledgements(std::move(entries));
  dispatch(outbox_.take_ready());
  continue_archiving();
}

void partition_actor::note_applied() {
  while (!failed_) {
    const auto slot = commits_.take_applied_record();
    if (!slot)
      return;
    archiving_.passes().note_record();
    auto* x = entities_.find(*slot);
    if (!x)
      continue;
    entities_.end_wake(*x);
    if (--x->unapplied > 0)
      continue;
    if (x->state == slot_state::waiting_for_commits)
      restart_when_possible(*x);
    else if (x->state == slot_state::rebuilding)
      start(*x);
  }
}

void partition_actor::release(pending_outcome&& entry, std::vector<acknowledgement>& entries) {
  if (entry.side_read)
    return side_reads_.begin(std::move(entry), caf::actor{this});
  record_duration(entry, metrics_, environment_.entities->spans);
  if (entry.is_record)
    release_record(entry);
  if (entry.hold)
    deadlines_.hold(entry.address, entry.hold->plausible_ms, entry.hold->earliest_ms);
  if (!entry.settled_letter.empty())
    letters_.remove(entry.settled_letter);
  release_calls(entry);
  if (entry.acknowledge)
    entries.push_back(std::move(*entry.acknowledge));
  commands_.release(entry);
}

void partition_actor::release_record(pending_outcome& entry) {
  metrics_.records->inc();
  metrics_.partition_records[scope_.index]->inc();
  loads_.note_record(entry);
  if (entry.set_aside) {
    metrics_.dead_letters->inc();
    letters_.add(std::move(*entry.set_aside), entry.flow_deadline_ms);
  }
  if (auto* x = entities_.find(entry.slot)) {
    x->committed_position = std::max(x->committed_position, entry.position);
    commits_.watch_record(entry.ticket, entry.slot);
  }
  if (!entry.messages.empty())
    outbox_.add(std::move(entry.messages), now_ms());
  if (entry.deadline_ms)
    deadlines_.set(entry.address, *entry.deadline_ms);
}

void partition_actor::release_calls(pending_outcome& entry) {
  // The entity may have answered the call before it was deleted. That reply must arrive first.
  if (entry.is_dropped_call && entry.acknowledge
      && outbox_.has_message(entry.address, entry.acknowledge->from, number_of<EntityReply>))
    entry.acknowledge.reset();
  if (const auto& call = entry.dropped_call) {
    outbox_.drop(call->from, call->to, call->sequence, true, now_ms());
    take_acknowledgements({});
  }
  if (!entry.effects)
    return;
  if (!entry.is_record)
    entry.number = 0;
  effects_.note_committed(entry.address, *entry.effects);
  send(environment_.effects,
       effects_committed{caf::actor{this}, entry.address, std::move(entry.effects)});
}

void partition_actor::take_side_answer(side_answer& x) {
  std::vector<acknowledgement> none;
  if (auto entry = side_reads_.finish(x); entry && !failed_)
    release(std::move(*entry), none);
}

// -- messages between entities --------------------------------------------------------------------

void partition_actor::send_again() {
  if (const auto version = scope_.routes.version();
      std::exchange(routes_version_, version) != version)
    outbox_.hasten(now_ms(), options_.tick_ms / 2);
  auto overdue = outbox_.take_overdue(now_ms());
  metrics_.redeliveries->inc(static_cast<int64_t>(overdue.size()));
  dispatch(std::move(overdue));
}

void partition_actor::dispatch(std::vector<delivery> messages) {
  for (auto& x : messages) {
    const auto target = scope_.routes.index_of(x.head.to);
    auto content = to_caf_message(std::move(x.head), x.number, *x.body);
    if (target == scope_.index)
      deliver_to_entity({content, {}, false, 0, {}});
    else if (const auto other = scope_.routes.at(target))
      pass_on(other, std::move(content), context());
  }
}

void partition_actor::send_acknowledgements(std::vector<acknowledgement> entries) {
  if (entries.empty())
    return;
  std::unordered_map<uint32_t, acknowledgements> by_partition;
  for (auto& x : entries)
    by_partition[scope_.routes.index_of(x.from)].entries.push_back(std::move(x));
  for (auto& [target, x] : by_partition) {
    if (target == scope_.index)
      take_acknowledgements(x);
    else if (const auto other = scope_.routes.at(target))
      send(other, std::move(x));
  }
}

void partition_actor::take_acknowledgements(const acknowledgements& x) {
  for (const auto& entry : x.entries)
    if ((entry.sequence & acknowledgement::dropped_bit) != 0)
      take_dropped(entry);
    else
      outbox_.acknowledge(entry.from, entry.to, entry.sequence, now_ms());
  for (const auto& [address, flow] : outbox_.take_told())
    commands_.release_held(address, flow);
  dispatch(outbox_.take_ready());
}

/// A deleted entity cannot record a reply. The call stays in the outbox until its caller has
/// recorded the refusal, so that a failover cannot lose it.
void partition_actor::take_dropped(acknowledgement entry) {
  entry.sequence &= ~acknowledgement::dropped_bit;
  const auto call = outbox_.drop(entry.from, entry.to, entry.sequence, false, now_ms());
  if (!call)
    return;
  auto flow = flow_after(call->head);
  flow.set_causation(call->head.causation);
  const auto content = result_command(entry.from, call->head.call, flow, call->head.time_ms,
                                      {call->number, {}, entity_deleted(entry.to)});
  deliver_own(content, std::make_shared<const acknowledgement>(std::move(entry)));
}

void partition_actor::update_marks() {
  const auto changes = outbox_.take_mark_changes();
  if (changes.empty())
    return;
  storage::write_batch batch;
  bool has_erasable = false;
  for (const auto& change : changes) {
    if (change.lowest_position) {
      batch.set_outbox(change.from, *change.lowest_position);
    } else {
      batch.clear_outbox(change.from);
      has_erasable = archiving_.release_sender(change.from) || has_erasable;
    }
  }
  commits_.submit(std::move(batch));
  if (has_erasable)
    archiving_.hurry();
}

// -- the entities' actors -------------------------------------------------------------------------

entity_slot& partition_actor::activate(const std::string& address, const entity_kind& kind,
                                       bool must_rebuild) {
  auto& x = entities_.add(address, kind, must_rebuild);
  start(x);
  // In steps, so that not every activation walks over all entities.
  constexpr size_t step = 64;
  if (entities_.size() > options_.max_active_entities && x.id % step == 0)
    passivate_idle();
  return x;
}

void partition_actor::start(entity_slot& x) {
  entities_.begin_incarnation(x);
  x.actor = spawn<entity_actor>(environment_.entities, *x.kind, x.address, x.id, x.incarnation,
                                caf::actor{this}, x.is_rebuilding);
  report_failure_to(address(), x);
  if (x.is_restarting)
    send(x.actor, measure_request{});
  for (const auto& message : x.waiting)
    hand_over(x, message);
}

void partition_actor::entity_ended(entity_failed failure) {
  auto* x = entities_.find(failure.slot, failure.incarnation);
  if (!x || !x->actor || failed_)
    return;
  x->actor = nullptr;
  // A handler that fails just before an operator's restart is still a failure.
  if (failure.code != UNAVAILABLE)
    x->ended_by = forced_end::none;
  if (x->ended_by != forced_end::none)
    failure.text
      = x->ended_by == forced_end::restart ? "restarted by an operator" : "a fault was injected";
  environment_.failures->note({scope_.time.now_ms(), scope_.index, x->address, failure.text,
                               x->ended_by == forced_end::restart});
  if (failure.while_activating)
    return fail_activation(*x, failure);
  entities_.note_failure(*x, failure);
  if (x->unapplied == 0)
    restart_when_possible(*x);
  else
    commits_.submit_barrier();
}

void partition_actor::restart_when_possible(entity_slot& x) {
  x.is_restarting = true;
  // An operator may restart more entities than may fail.
  if (x.ended_by == forced_end::restart)
    return start(x);
  if (const auto delay = entities_.back_off(x))
    delayed_send(caf::actor{this}, std::chrono::milliseconds{*delay}, restart_entity{x.id});
  else
    fail_upward(UNAVAILABLE,
                "The entities of partition " + std::to_string(scope_.index) + " failed more than "
                  + std::to_string(options_.entities.intensity) + " times in "
                  + std::to_string(options_.entities.period_ms)
                  + " ms, so the partition is restarting. Retry the command with the same id.");
}

void partition_actor::fail_activation(entity_slot& x, const entity_failed& failure) {
  spdlog::error("{} cannot be activated: {}", x.address, failure.text);
  for (auto& message : entities_.take_messages(x)) {
    if (message.from_outside)
      metrics_.refused[number_of_message(message.content) - 1]->inc();
    commands_.refuse(message, {failure.code, failure.text});
  }
  const auto address = x.address;
  entities_.remove(x);
  end_rebuild(address, failure.text);
}

bool partition_actor::passivate(entity_slot& x) {
  if (x.is_idle())
    ask_to_leave(x);
  return x.state == slot_state::passivating;
}

void partition_actor::ask_to_leave(entity_slot& x) {
  x.state = slot_state::passivating;
  send(x.actor, passivate_request{});
}

void partition_actor::passivate_idle() {
  const auto plan = entities_.plan_evictions();
  for (auto* x : plan.leaving)
    ask_to_leave(*x);
  // The rest cannot leave before the store has their records, which a busy replica delays.
  if (plan.is_over_limit)
    commits_.hurry_records();
}

void partition_actor::passivated(entity_passivated& last) {
  auto* x = entities_.find(last.slot, last.incarnation);
  if (!x || !x->actor)
    return;
  x->actor = nullptr;
  if (!last.batch.empty())
    commits_.submit(std::move(last.batch));
  if (x->must_rebuild && x->unapplied > 0) {
    x->state = slot_state::rebuilding;
    commits_.submit_barrier();
  } else if (x->waiting.empty() && !x->must_rebuild) {
    metrics_.passivations->inc();
    entities_.remove(*x);
    continue_redaction();
  } else {
    start(*x);
  }
}

void partition_actor::take_snapshot(entity_snapshot& x) {
  auto* from = entities_.find(x.slot, x.incarnation);
  if (!from || failed_)
    return;
  const auto writes = !x.batch.empty();
  if (writes)
    commits_.submit(std::move(x.batch));
  if (!x.is_rebuilt)
    return;
  // Until the new snapshot is in the store, loading the entity again would use the old one.
  if (writes && from->is_rebuilding) {
    ++from->unapplied;
    commits_.watch_record(commits_.last(), from->id);
  }
  if (x.deadline_ms)
    deadlines_.set(from->address, *x.deadline_ms);
  if (std::exchange(from->is_rebuilding, false) && !from->must_rebuild)
    end_rebuild(std::string{from->address}, {});
}

// -- regular work ---------------------------------------------------------------------------------

void partition_actor::tick() {
  passivate_idle();
  commits_.flush_backlog();
  update_marks();
  send_again();
  if (!failed_)
    if (const auto update = schedules_.take_update())
      deliver_own(*update);
  // Timers slow down while their messages pile up, but a receiver that is stuck must not stop them.
  if (is_outbox_crowded())
    wake_entities();
  continue_waking();
  entities_.tick();
  metrics_.partition_load[scope_.index]->inc(entities_.take_load());
  commands_.tick();
  report_overdue();
  continue_archiving();
  sweeps_.tick();
  continue_sweeps(true);
  show_gauges({static_cast<int64_t>(entities_.waiting()), static_cast<int64_t>(outbox_.size()),
               outbox_.oldest_wait_ms(now_ms()) / 1'000,
               deadlines_.overdue_ms(deadlines_.begin_round()).value_or(0) / 1'000});
  if (!failed_)
    delayed_send(caf::actor{this}, std::chrono::milliseconds{options_.tick_ms}, partition_tick{});
}

void partition_actor::report_overdue() {
  const auto time_ms = scope_.time.read().earliest_ms();
  auto late = outbox_.take_newly_overdue(time_ms, now_ms());
  std::ranges::move(letters_.take_newly_overdue(time_ms), std::back_inserter(late));
  std::erase_if(late, [this](auto& x) { return !environment_.reported->note(x.correlation); });
  metrics_.overdue_flows->inc(static_cast<int64_t>(late.size()));
  log_overdue_flows(late);
}

/// Gauges are the sums over all partitions: each adds what changed since it last did.
void partition_actor::show_gauges(const std::array<int64_t, 4>& values) {
  const std::array gauges{metrics_.waiting_messages, metrics_.outbox_messages,
                          metrics_.oldest_outbox_wait_seconds, metrics_.oldest_timer_wait_seconds};
  for (size_t i = 0; i < gauges.size(); ++i)
    gauges[i]->inc(values[i] - std::exchange(shown_[i], values[i]));
}

} // namespace touchline::actors
