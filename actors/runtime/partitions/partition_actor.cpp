#include "actors/runtime/partitions/partition_actor.hpp"

#include "actors/runtime/effects/effect_messages.hpp"
#include "actors/runtime/entities/command_check.hpp"
#include "actors/runtime/local_messages.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "actors/runtime/time/timer_flow.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/deletion.hpp"
#include "messages/runtime/effects.hpp"
#include "messages/runtime/log_context.hpp"
#include "messages/runtime/operations.hpp"
#include "messages/runtime/revision.hpp"
#include "messages/runtime/trace_context.hpp"

#include <caf/send.hpp>

#include <spdlog/spdlog.h>

#include <algorithm>
#include <iterator>
#include <ranges>

namespace touchline::actors {

namespace {

constexpr size_t outbox_page = 1'000;

/// A dead letter may have a mebibyte.
constexpr size_t letter_page = 64;

bool is_read(uint32_t number) {
  return catalogue_data::find(number)->mode == message_mode::read;
}

void pass_on(const caf::actor& to, caf::message content, caf::execution_unit* host) {
  caf::actor_cast<caf::abstract_actor*>(to)->enqueue(
    caf::make_mailbox_element(nullptr, caf::make_message_id(), {}, std::move(content)), host);
}

} // namespace

partition_actor::partition_actor(caf::actor_config& config, partition_environment environment,
                                 uint32_t index, uint64_t incarnation, uint64_t epoch)
  : event_based_actor{config},
    environment_{std::move(environment)},
    options_{environment_.entities->options},
    index_{index},
    incarnation_{incarnation},
    epoch_{epoch},
    outbox_{options_.delivery_window, options_.redelivery_ms},
    restarts_{options_.entities},
    archiver_{options_, index, now_ms()} {
  environment_.entities->running->fetch_add(1);
  started_ms_ = now_ms();
  interval_ = load_interval{started_ms_};
  set_default_handler([this](caf::message& content) -> caf::skippable_result {
    receive(content);
    return caf::delegated<caf::message>{};
  });
  set_down_handler([this](const caf::down_msg& down) {
    // An entity that is unloaded has said so itself. Searching for each would take quadratic time.
    if (!down.reason)
      return;
    for (auto& [id, x] : slots_)
      if (x.actor && x.actor.address() == down.source) {
        entity_ended({id, x.incarnation, UNAVAILABLE,
                      x.ended_by == forced_end::restart ? "restarted by an operator"
                      : x.ended_by == forced_end::fault ? "a fault was injected"
                                                        : to_string(down.reason),
                      false});
        return;
      }
  });
}

caf::behavior partition_actor::make_behavior() {
  return {[this](open_partition) { recover(); },
          [this](entity_outcome& x) { finish(x); },
          [this](const commit_notice& x) { committed(x); },
          [this](const acknowledgements& x) { take_acknowledgements(x); },
          [this](const entity_failed& x) { entity_ended(x); },
          [this](entity_passivated& x) { passivated(x); },
          [this](restart_entity x) { restarted(x.slot); },
          [this](partition_tick) { tick(); },
          [this](const effect_finished& x) { deliver_own(x.command); },
          [this](side_answer& x) { take_side_answer(x); },
          [this](archiving_planned& x) { take_archive_step(x); },
          [this](archive_all) { return archive_everything(); },
          [this](const resign& x) { fail_upward(x.why.code, x.why.text); },
          [this](const drop_request& x) { return drop_dead_letter(x.dead_letter); },
          [this](activity_query x) { return current_activity(x); },
          [this](const entity_rows_query& x) { return rows(x); },
          [this](census_query) { return take_census(); },
          [this](const load_query& x) { return loads(x); },
          [this](const entity_measured& x) { take_measurement(x); },
          [this](const restart_request& x) { return restart_entity_now(x); },
          [this](const passivate_entity& x) { return passivate_now(x.address); },
          [this](snapshot_all) { return snapshot_entities(); },
          [this](entity_snapshot& x) { take_snapshot(x); },
          [this](const rebuild_request& x) { return order_rebuild(x); },
          [this](sweep_page& x) { take_sweep_page(x); },
          [this](passivate_all) {
            for (auto& [id, x] : slots_)
              passivate(x);
          },
          [this](const fail_request& x) {
            if (x.address.empty())
              fail_upward(UNAVAILABLE, "Partition " + std::to_string(index_)
                                         + " failed because a fault was injected.");
            else if (auto at = slots_by_address_.find(x.address); at != slots_by_address_.end())
              send_exit(slots_.at(at->second).actor, caf::exit_reason::kill);
          }};
}

void partition_actor::on_exit() {
  for (auto& [id, x] : slots_)
    if (x.actor)
      send_exit(x.actor, caf::exit_reason::kill);
  environment_.metrics->active_entities->dec(static_cast<int64_t>(slots_.size()));
  environment_.metrics->commands_in_flight->dec(static_cast<int64_t>(commands_));
  show_gauges({});
  slots_.clear();
  environment_.entities->running->fetch_sub(1);
}

// -- beginning and end ----------------------------------------------------------------------------

/// Nothing is read before everything that an earlier life of this partition submitted is decided:
/// the first ticket is a barrier behind it.
void partition_actor::recover() {
  submit({});
}

tl::expected<void, storage::storage_error> partition_actor::recover_outbox() {
  std::string after;
  for (;;) {
    auto marks = environment_.entities->store->outbox(after, outbox_page);
    if (!marks)
      return tl::unexpected{marks.error()};
    for (auto& mark : *marks)
      if (environment_.routes->index_of(mark.address) == index_)
        if (auto recovered = recover_messages_of(mark); !recovered)
          return recovered;
    if (marks->size() < outbox_page)
      return {};
    after = marks->back().address;
  }
}

tl::expected<void, storage::storage_error> partition_actor::recover_messages_of(
  const storage::outbox_mark& mark) {
  auto next = mark.lowest_position;
  for (;;) {
    auto progress = environment_.entities->store->read_stream(
      mark.address, next, {}, [this, &mark](uint64_t position, std::string_view bytes) {
        Record record;
        if (!record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
          return true; // The entity itself reports it when it is activated.
        std::vector<delivery> messages;
        const auto& cause = record.cause();
        auto cause_id = to_header(cause, mark.address).message_id();
        for (int i = 0; i < record.outgoing_size(); ++i) {
          std::shared_ptr<const google::protobuf::Message> body
            = parse_message(record.outgoing(i).message(), record.outgoing(i).body());
          if (body)
            messages.push_back(make_delivery(record, static_cast<size_t>(i), mark.address, cause_id,
                                             std::move(body)));
        }
        if (!messages.empty()) {
          outbox_.reserve(mark.address, position, messages.size());
          outbox_.recover(std::move(messages), now_ms());
        }
        return true;
      });
    // The entity cannot come into memory either, and says why; the others go on.
    if (!progress && progress.error().code == storage::error_code::damaged) {
      spdlog::error("messages from {} cannot be delivered: {}", mark.address,
                    progress.error().text);
      return {};
    }
    if (!progress)
      return tl::unexpected{progress.error()};
    if (progress->at_end)
      return {};
    next = progress->next_position;
  }
}

void partition_actor::fail_upward(ErrorCode code, const std::string& text) {
  if (std::exchange(failed_, true))
    return;
  refusal why{code, text};
  for (auto& x : in_flight_)
    if (x.from_outside)
      x.from.refuse(x.reply.id, why);
  for (auto& [id, x] : slots_)
    for (auto& message : x.waiting)
      if (message.from_outside)
        message.from.refuse(message.content.get_as<header>(0).id, why);
  for (auto& [read, x] : aside_)
    x.from.refuse(x.reply.id, why);
  for (auto& x : early_)
    x.from.refuse(x.content.get_as<header>(0).id, why);
  for (auto& [id, from] : deferred_.take_all())
    from.refuse(id, why);
  for (auto& [id, x] : held_.take_all())
    x.from.answer_with(std::move(x.reply));
  if (load_)
    load_->from.refuse(load_->id, why);
  for (auto& waiting : archive_waiters_)
    waiting.deliver(answer{{}, code, text, {}, 0, false});
  send(environment_.supervisor, partition_failed{index_, incarnation_, code, text});
  quit(caf::make_error(caf::sec::runtime_error, text));
}

// -- messages in ----------------------------------------------------------------------------------

void partition_actor::receive(caf::message content) {
  caller from;
  auto number = number_of_message(content);
  if (number == 0) {
    from.promise = make_response_promise();
    from.refuse({}, {UNSUPPORTED, "The message is not in the catalogue."});
    return;
  }
  const auto& head = content.get_as<header>(0);
  from.request = head.request;
  // Messages between entities are acknowledged, not answered: a promise that is never kept would
  // come back to whoever passed the message on, as an error.
  if (head.from_outside()) {
    from.promise = make_response_promise();
    auto refused
      = check_command(*environment_.entities->kinds, head, number, *body_of_message(content));
    if (!refused)
      refused = check_suspension(*environment_.entities->routes, number);
    if (!refused && (number == number_of<EffectsList> || number == number_of<EffectsRetry>)) {
      from.promise.delegate(environment_.effects,
                            effects_question{content, index_, open_ && unreported_.empty()});
      return;
    }
    if (!refused)
      refused = check_room(number);
    if (refused) {
      if (refused->code == OVERLOADED) {
        environment_.metrics->overloaded->inc();
        passivate_idle();
      }
      environment_.metrics->refused[number - 1]->inc();
      from.refuse(head.id, *refused);
      return;
    }
    ++commands_;
    environment_.metrics->commands_in_flight->inc();
  }
  waiting_message message{content, std::move(from), head.from_outside(), 0, {}};
  if (open_)
    deliver_to_entity(head, std::move(message));
  else
    early_.push_back(std::move(message));
}

/// Why there is no room for a command or read, if so.
std::optional<refusal> partition_actor::check_room(uint32_t number) const {
  if (commands_ >= options_.max_in_flight_commands
      || slots_.size() >= size_t{2} * options_.max_active_entities)
    return refusal{OVERLOADED, "Too many commands are in progress. Retry in a few seconds."};
  if (!is_read(number) && outbox_.size() >= options_.max_outbox_messages)
    return refusal{OVERLOADED,
                   "Too many messages are waiting to be delivered. Retry in a few seconds."};
  return std::nullopt;
}

void partition_actor::deliver_to_entity(const header& head, waiting_message message) {
  const auto* kind = environment_.entities->kinds->find(kind_of(head.to));
  if (!kind || !kind->can_handle(number_of_message(message.content))) {
    const log_context flow{head};
    spdlog::error("{} sent a message to {}, which this version does not handle", head.from,
                  head.to);
    return;
  }
  if (const auto blocked = why_blocked(options_, head.to)) {
    // A message from an entity stays in its sender's outbox, and a timer stays due.
    if (message.from_outside)
      answer_one(message.from, {head.id, HANDLER_FAILED, *blocked, {}, 0, false});
    return;
  }
  if (is_taken_for_load(head, message) || is_taken_for_redaction(head, message))
    return;
  auto at = slots_by_address_.find(head.to);
  auto& x = at == slots_by_address_.end() ? activate(head.to, *kind) : slots_.at(at->second);
  if (x.waiting.size() >= options_.max_waiting_messages) {
    if (message.from_outside) {
      environment_.metrics->overloaded->inc();
      environment_.metrics->commands_in_flight->dec();
      --commands_;
      message.from.refuse(head.id, {OVERLOADED, "Too many messages are queued for " + x.address
                                                  + ". Retry in a few seconds."});
    }
    return;
  }
  ++waiting_;
  x.waiting.push_back(std::move(message));
  if (x.state == slot_state::running)
    hand_over(x, x.waiting.back());
}

void partition_actor::hand_over(slot& to, const waiting_message& message) {
  if (message.attempts >= options_.handler_attempts || message.is_hopeless)
    send(to.actor, set_aside_request{message.content, message.error, message.attempts});
  else
    pass_on(to.actor, message.content, context());
}

// -- outcomes -------------------------------------------------------------------------------------

void partition_actor::finish(entity_outcome& outcome) {
  auto* x = find_slot(outcome.slot);
  if (!x || x->incarnation != outcome.incarnation || x->waiting.empty())
    return;
  auto message = std::move(x->waiting.front());
  x->waiting.pop_front();
  --waiting_;
  ++handled_;
  x->failures_in_a_row = 0;
  ++x->handled;
  const auto number = number_of_message(message.content);
  // Nodes read the list of operators for every question, including those of `top`.
  if (number != number_of<AuditGet>)
    x->load.add(interval_, outcome.handler_time);
  x->has_stale_size = x->has_stale_size || outcome.kind == outcome_kind::recorded;
  x->position = std::max(x->position, outcome.position);
  touch(*x);
  if (outcome.is_deleted)
    expire(*x);
  if (outcome.kind == outcome_kind::out_of_order)
    return;
  const auto& head = message.content.get_as<header>(0);
  awaited_.note(head.time_ms, {handled_, last_ticket_ + 1});
  if (outcome.kind == outcome_kind::waiting) {
    keep_waiting(x->address, head.id, std::move(message.from));
    return;
  }
  in_flight entry;
  entry.slot = outcome.slot;
  entry.address = x->address;
  entry.flow_deadline_ms = head.deadline_ms;
  entry.position = outcome.position;
  entry.number = number;
  entry.is_record = outcome.kind == outcome_kind::recorded;
  entry.ends_entity = entry.is_record && outcome.is_deleted;
  entry.from_outside = message.from_outside;
  entry.from = std::move(message.from);
  entry.reply = std::move(outcome.reply);
  entry.reply.id = head.id;
  entry.deferred = outcome.deferred;
  entry.late_answers = std::move(outcome.late_answers);
  entry.deadline_ms = outcome.deadline_ms;
  entry.hold = outcome.hold;
  entry.effects = std::move(outcome.effects);
  entry.dropped_call = std::move(message.dropped_call);
  const auto is_dropped = outcome.kind == outcome_kind::dropped
                          && (head.call != 0 || has_runtime_0_4(environment_.routes->revisions()));
  entry.is_dropped_call = is_dropped && head.call != 0;
  if (!entry.from_outside)
    entry.acknowledge = acknowledgement{
      head.from, x->address, head.sequence | (is_dropped ? acknowledgement::dropped_bit : 0)};
  entry.arrived = message.arrived;
  if (entry.reply.ok() && catalogue_data::find(entry.number)->aside)
    entry.side_read = message.content;
  if (environment_.entities->spans && is_sampled(head.traceparent) && !entry.reply.repeated)
    entry.traced = begin_span(head, entry);
  note_letters(head, outcome, entry);
  if (entry.set_aside) {
    const log_context flow{head};
    spdlog::warn("{} from {} failed: {}", catalogue_data::find(entry.number)->name,
                 entry.from_outside ? "outside" : head.from, entry.reply.text);
  }
  if (entry.is_record) {
    ++x->unapplied;
    if (!outcome.messages.empty())
      if (auto mark = outbox_.reserve(x->address, outcome.position, outcome.messages.size()))
        outcome.batch.set_outbox(x->address, *mark);
    entry.messages = std::move(outcome.messages);
    entry.ticket = last_ticket_ + 1;
    auto awaited = is_read_at_once(entry);
    if (outcome.is_deleted && outbox_.has_mark(x->address))
      deleted_senders_.insert(x->address);
    in_flight_.push_back(std::move(entry));
    submit(std::move(outcome.batch));
    if (outcome.is_deleted)
      hurry_archiving();
    else if (awaited)
      submit({});
    return;
  }
  if (head.is_linearizable && entry.from_outside && is_read(entry.number)) {
    environment_.metrics->linearizable_reads->inc();
    if (environment_.log->is_shared(index_))
      return await_confirmation(std::move(entry));
  }
  if (needs_majority(entry)) {
    entry.ticket = last_ticket_ + 1;
    in_flight_.push_back(std::move(entry));
    submit({});
    return;
  }
  entry.ticket = x->committed_position >= outcome.position || x->unapplied == 0 ? 0 : last_ticket_;
  if (entry.ticket > durable_ticket_) {
    in_flight_.push_back(std::move(entry));
    return;
  }
  std::vector<acknowledgement> entries;
  release(std::move(entry), entries);
  send_acknowledgements(std::move(entries));
  // Its other timers may be overdue.
  if (outcome.hold && outcome.hold->plausible_ms != 0)
    tell_deadlines();
}

/// A leader that was replaced without knowing it would refuse a command, or find nothing to change,
/// by a state of the past; and its caller would believe it. An empty entry that is committed shows
/// that it still leads. Who guesses passwords is not worth one.
bool partition_actor::needs_majority(const in_flight& entry) const {
  return entry.from_outside && !entry.reply.repeated && entry.reply.code != TOO_MANY_ATTEMPTS
         && !is_read(entry.number) && environment_.log->is_shared(index_);
}

/// Holds a read until the next batch is committed. A majority accepts that batch after the read has
/// arrived, so no other leader can have committed anything before the read began. A batch that is
/// already under way would not show that.
void partition_actor::await_confirmation(in_flight entry) {
  entry.ticket = last_ticket_ + 1;
  in_flight_.push_back(std::move(entry));
  // Otherwise a commit notice is due, and all reads that arrive until then share one batch.
  if (durable_ticket_ == last_ticket_)
    request_confirmation();
}

void partition_actor::request_confirmation() {
  environment_.metrics->read_confirmations->inc();
  submit({});
}

void partition_actor::note_letters(const header& head, const entity_outcome& outcome,
                                   in_flight& entry) const {
  if (outcome.kind != outcome_kind::recorded)
    return;
  if (outcome.dead_letter.empty()) {
    entry.settled_letter = head.dead_letter;
    return;
  }
  entry.set_aside = overdue_flow{head.correlation, entry.number, head.to, outcome.dead_letter};
}

void partition_actor::submit(storage::write_batch batch) {
  ++last_ticket_;
  if (backlog_.empty()) {
    auto token = commit_ticket::make(index_, incarnation_, last_ticket_);
    switch (environment_.log->submit(epoch_, std::move(batch), token)) {
      case storage::submitted::queued:
        return;
      case storage::submitted::stopped:
        fail_upward(STORAGE_FAILED, "Storage has stopped: " + environment_.log->last_error());
        return;
      case storage::submitted::overloaded:
        break;
    }
  }
  backlog_.emplace_back(last_ticket_, std::move(batch));
}

void partition_actor::flush_backlog() {
  while (!backlog_.empty()) {
    auto& [ticket, batch] = backlog_.front();
    auto token = commit_ticket::make(index_, incarnation_, ticket);
    auto result = environment_.log->submit(epoch_, std::move(batch), token);
    if (result == storage::submitted::overloaded)
      return;
    if (result == storage::submitted::stopped) {
      fail_upward(STORAGE_FAILED, "Storage has stopped: " + environment_.log->last_error());
      return;
    }
    backlog_.pop_front();
  }
}

void partition_actor::committed(const commit_notice& notice) {
  if (notice.incarnation != (incarnation_ & 0xffff) || failed_)
    return;
  if (notice.error) {
    auto text = notice.error->text;
    if (notice.error->code == storage::error_code::disk_full)
      text += ". Unacknowledged commands were not recorded. Free some disk space, then retry with "
              "the same id";
    fail_upward(to_refusal(*notice.error).code, text + '.');
    return;
  }
  durable_ticket_ = std::max(durable_ticket_, notice.ticket);
  applied_ticket_ = std::max(applied_ticket_, notice.applied);
  std::vector<acknowledgement> entries;
  bool has_new_deadline = false;
  while (!failed_ && !in_flight_.empty() && may_be_released(in_flight_.front())) {
    auto entry = std::move(in_flight_.front());
    in_flight_.pop_front();
    has_new_deadline = has_new_deadline || entry.deadline_ms || entry.hold;
    release(std::move(entry), entries);
  }
  // Linearizable reads are waiting, and no command has supplied the next batch.
  if (!failed_ && !in_flight_.empty() && in_flight_.front().ticket > last_ticket_)
    request_confirmation();
  // Timers that are due together must not wait for a tick each.
  if (has_new_deadline)
    tell_deadlines();
  note_applied();
  finish_load();
  flush_backlog();
  if (!open_ && !failed_ && applied_ticket_ > 0)
    open();
  send_acknowledgements(std::move(entries));
  send_ready();
  continue_archiving();
}

/// Dead letters and tenants' markers are read from the store as soon as they are known, so they
/// must be there by then.
bool partition_actor::is_read_at_once(const in_flight& entry) {
  return entry.set_aside || !entry.settled_letter.empty() || entry.number == number_of<TenantMark>;
}

bool partition_actor::may_be_released(const in_flight& entry) const {
  return entry.ticket <= (is_read_at_once(entry) ? applied_ticket_ : durable_ticket_);
}

void partition_actor::note_applied() {
  while (!failed_ && !unapplied_.empty() && unapplied_.front().ticket <= applied_ticket_) {
    auto* x = find_slot(unapplied_.front().slot);
    unapplied_.pop_front();
    archiver_.note_record();
    if (!x || --x->unapplied > 0)
      continue;
    if (x->state == slot_state::waiting_for_commits)
      restart_when_possible(*x);
    else if (x->state == slot_state::rebuilding)
      start(*x);
  }
}

void partition_actor::open() {
  auto recovered = recover_outbox();
  if (recovered)
    recovered = recover_deadlines();
  if (recovered)
    recovered = recover_letters();
  if (recovered)
    recovered = recover_locks();
  if (!recovered) {
    fail_upward(to_refusal(recovered.error()).code, recovered.error().text);
    return;
  }
  open_ = true;
  opened_steady_ms_ = now_ms();
  // A clock that is behind may yet be set to the end of an outage.
  const auto now = environment_.entities->time->read();
  opened_ms_ = now.doubt.behind_ms == 0 ? now.now_ms : INT64_MAX;
  for (auto& x : std::exchange(early_, {})) {
    auto content = x.content;
    deliver_to_entity(content.get_as<header>(0), std::move(x));
  }
  tick();
}

/// Its times are known at its end.
std::optional<span> partition_actor::begin_span(const header& head, const in_flight& entry) const {
  auto from = read_traceparent(head.traceparent);
  if (!from)
    return std::nullopt;
  span out;
  auto id = head.message_id();
  out.trace_id = std::move(from->trace_id);
  out.parent_id = std::move(from->span_id);
  out.span_id = span_of(head.traceparent, id, head.to);
  out.name = catalogue_data::find(entry.number)->name;
  out.is_request = entry.from_outside;
  out.attributes = {{"messaging.system", "touchline"},
                    {"messaging.message.id", std::move(id)},
                    {"messaging.message.conversation_id", head.correlation},
                    {"messaging.destination.name", head.to},
                    {"touchline.partition", std::to_string(index_)}};
  return out;
}

/// What it rests on is durable now.
void partition_actor::measure(in_flight& entry) const {
  if (entry.number == 0 || entry.reply.repeated)
    return;
  auto elapsed = std::chrono::steady_clock::now() - entry.arrived;
  environment_.metrics->observe(entry.number, std::chrono::duration<double>{elapsed}.count());
  if (!entry.traced)
    return;
  entry.traced->end_ns = span_clock_ns();
  entry.traced->begin_ns
    = entry.traced->end_ns - std::chrono::duration_cast<std::chrono::nanoseconds>(elapsed).count();
  if (!entry.reply.ok())
    entry.traced->failure = entry.reply.text;
  environment_.entities->spans->take(std::move(*entry.traced));
}

void partition_actor::release(in_flight entry, std::vector<acknowledgement>& entries) {
  if (entry.side_read)
    return ask_aside(std::move(entry));
  measure(entry);
  if (entry.is_record) {
    environment_.metrics->records->inc();
    note_locks(entry);
    if (entry.set_aside) {
      environment_.metrics->dead_letters->inc();
      letters_.add(std::move(*entry.set_aside), entry.flow_deadline_ms);
    }
    if (auto* x = find_slot(entry.slot)) {
      x->committed_position = std::max(x->committed_position, entry.position);
      // An entity that comes back to memory reads the store: it must be there first.
      unapplied_.push_back({entry.ticket, entry.slot});
    }
    if (!entry.messages.empty())
      outbox_.add(std::move(entry.messages), now_ms());
    if (entry.deadline_ms)
      deadlines_.set(entry.address, *entry.deadline_ms);
  }
  if (entry.hold)
    deadlines_.hold(entry.address, entry.hold->plausible_ms, entry.hold->earliest_ms);
  if (!entry.settled_letter.empty())
    letters_.remove(entry.settled_letter);
  release_calls(entry);
  if (entry.number != 0)
    count(entry.number, entry.reply);
  if (entry.acknowledge)
    entries.push_back(std::move(*entry.acknowledge));
  if (entry.from_outside && entry.deferred)
    keep_waiting(entry.address, entry.reply.id, std::move(entry.from));
  else if (entry.from_outside)
    answer_when_told(entry.address, std::move(entry.from), std::move(entry.reply));
  for (auto& late : entry.late_answers)
    answer_late(entry.address, std::move(late));
  if (!entry.ends_entity)
    return;
  const auto why = entity_deleted(entry.address);
  for (auto& [id, from] : deferred_.take_of(entry.address))
    answer_one(from, {id, why.code, why.text, {}, entry.position, false});
}

// -- answers that come later, deadlines -----------------------------------------------------------

void partition_actor::answer_one(caller& from, answer reply) {
  --commands_;
  environment_.metrics->commands_in_flight->dec();
  from.answer_with(std::move(reply));
}

/// Clients of a front read at once what they wrote, and often at another entity: a result goes to
/// the fixture manager, and the table is the stats manager's.
void partition_actor::answer_when_told(const std::string& address, caller from, answer reply) {
  if (!outbox_.is_telling(address, reply.id))
    return answer_one(from, std::move(reply));
  const auto id = reply.id;
  const auto ticks = static_cast<uint64_t>(max_held_answer_ms / options_.tick_ms) + 1;
  held_.keep(address, id, {std::move(from), std::move(reply)}, ticks_ + ticks);
}

void partition_actor::keep_waiting(const std::string& address, const std::string& id, caller from) {
  constexpr int64_t longest_ms = 60'000;
  auto ticks = static_cast<uint64_t>(longest_ms / options_.tick_ms) + 1;
  deferred_.keep(address, id, std::move(from), ticks_ + ticks);
}

void partition_actor::answer_late(const std::string& address, answer reply) {
  for (auto& from : deferred_.take(address, reply.id))
    answer_when_told(address, std::move(from), reply);
}

void partition_actor::give_up_waiting() {
  for (auto& [id, x] : held_.take_late(ticks_)) {
    environment_.metrics->early_answers->inc();
    answer_one(x.from, std::move(x.reply));
  }
  // The command stays open: who sends it again waits for its answer once more.
  for (auto& [id, from] : deferred_.take_late(ticks_))
    answer_one(from,
               {id,
                UNAVAILABLE,
                "The command " + id
                  + " is still in progress. Send it again with the same id to wait for the result.",
                {},
                0,
                false});
}

void partition_actor::ask_aside(in_flight entry) {
  const auto read = ++side_reads_;
  auto content = std::exchange(entry.side_read, {});
  const auto share = share_of_side_read(entry.address);
  const bool has_room = aside_shares_.has_room(share, max_side_reads);
  aside_shares_.add(share);
  aside_.emplace(read, std::move(entry));
  auto done = [self = caf::actor{this}, read](side_result result) {
    caf::anon_send(self, side_answer{read, std::move(result)});
  };
  if (!environment_.aside) {
    done(refuse(UNSUPPORTED, "This node has no workers for long-running reads."));
  } else if (!has_room) {
    environment_.metrics->overloaded->inc();
    done(tl::unexpected{too_many_side_reads()});
  } else {
    environment_.aside->take({std::move(content), environment_.routes, std::move(done)});
  }
}

void partition_actor::take_side_answer(side_answer& x) {
  auto found = aside_.extract(x.read);
  if (!found || failed_)
    return;
  aside_shares_.remove(share_of_side_read(found.mapped().address));
  auto& reply = found.mapped().reply;
  if (x.result) {
    reply.body = std::move(*x.result);
  } else {
    reply.code = x.result.error().code;
    reply.text = std::move(x.result.error().text);
  }
  std::vector<acknowledgement> none;
  release(std::move(found.mapped()), none);
}

/// Again and again, until the entity has moved its deadline.
void partition_actor::tell_deadlines() {
  const auto now = environment_.entities->time->read();
  deadlines_.release(now.earliest_ms());
  // Records that release 0.3.0 must read cannot mark a timer as irreversible.
  const auto reached_ms
    = has_runtime_0_4(environment_.routes->revisions()) ? now.plausible_ms() : now.earliest_ms();
  while (!failed_ && has_room_for_own()) {
    auto due = deadlines_.take_due(reached_ms, options_.redelivery_ms);
    if (!due)
      return;
    const auto& address = due->address;
    DeadlinePassed body;
    body.set_key(address.substr(address.find('/') + 1));
    body.set_deadline_ms(due->deadline_ms);
    header head;
    head.to = address;
    const auto* kind = environment_.entities->kinds->find(kind_of(address));
    head.id = kind && kind->has_timers ? timer_id(due->deadline_ms, address)
                                       : deadline_id(due->deadline_ms);
    head.correlation = head.id;
    head.time_ms = now.now_ms;
    head.resumed_ms = std::min(opened_ms_, now.now_ms - (now_ms() - opened_steady_ms_));
    environment_.metrics->deadlines->inc();
    deliver_own(to_caf_message(std::move(head), number_of<DeadlinePassed>, body));
  }
}

tl::expected<void, storage::storage_error> partition_actor::recover_deadlines() {
  std::string after;
  for (;;) {
    auto page = environment_.entities->store->deadlines(after, outbox_page);
    if (!page)
      return tl::unexpected{page.error()};
    for (auto& x : *page)
      if (environment_.routes->index_of(x.address) == index_)
        take_stored_deadline(x);
    if (page->size() < outbox_page)
      return {};
    after = page->back().address;
  }
}

tl::expected<void, storage::storage_error> partition_actor::recover_letters() {
  std::string after;
  for (;;) {
    auto page = environment_.entities->store->dead_letters(after, letter_page);
    if (!page)
      return tl::unexpected{page.error()};
    for (auto& x : *page) {
      DeadLetter letter;
      if (!letter.ParseFromString(x.bytes) || environment_.routes->index_of(letter.to()) != index_)
        continue;
      const auto& cause = letter.cause();
      letters_.add({cause.correlation(), cause.message(), letter.to(), letter.id()},
                   cause.deadline_ms());
    }
    if (page->size() < letter_page)
      return {};
    after = page->back().id;
  }
}

void partition_actor::report_overdue() {
  auto time_ms = environment_.entities->time->read().earliest_ms();
  auto late = outbox_.take_newly_overdue(time_ms, now_ms());
  std::ranges::move(letters_.take_newly_overdue(time_ms), std::back_inserter(late));
  std::erase_if(late, [this](auto& x) { return !environment_.reported->note(x.correlation); });
  environment_.metrics->overdue_flows->inc(static_cast<int64_t>(late.size()));
  for (auto& x : late | std::views::take(max_overdue_lines)) {
    const auto* message = catalogue_data::find(x.number);
    log_context flow{x.correlation};
    spdlog::warn("flow {} is overdue: waiting for {} to {}{}", x.correlation,
                 message ? message->name : "a message", x.to,
                 x.dead_letter.empty() ? "" : ", dead letter " + x.dead_letter);
  }
  if (late.size() > max_overdue_lines)
    spdlog::warn("{} more flows are overdue; `touchline flows --state overdue` lists them",
                 late.size() - max_overdue_lines);
}

caf::response_promise partition_actor::drop_dead_letter(const std::string& id) {
  auto promise = make_response_promise();
  // The rewritten letter would come back after it was dropped.
  if (redaction_ && id.starts_with(redaction_->rewrite.address)) {
    promise.deliver(
      answer{id, UNAVAILABLE, "The dead letter is being rewritten. Retry shortly.", {}, 0, false});
    return promise;
  }
  auto found = environment_.entities->store->read_dead_letter(id);
  if (!found || !*found) {
    auto why = found ? refusal{NOT_FOUND, "There is no dead letter " + id + "."}
                     : to_refusal(found.error());
    promise.deliver(answer{id, why.code, why.text, {}, 0, false});
    return promise;
  }
  storage::write_batch batch;
  batch.erase_dead_letter(id);
  in_flight entry;
  entry.ticket = last_ticket_ + 1;
  entry.from_outside = true;
  entry.reply.id = id;
  entry.settled_letter = id;
  entry.from.promise = promise;
  in_flight_.push_back(std::move(entry));
  ++commands_;
  environment_.metrics->commands_in_flight->inc();
  spdlog::info("dead letter {} was dropped", id);
  submit(std::move(batch));
  return promise;
}

void partition_actor::count(uint32_t number, const answer& reply) {
  auto& metrics = *environment_.metrics;
  if (reply.repeated)
    metrics.duplicates->inc();
  else if (reply.ok())
    metrics.handled[number - 1]->inc();
  else
    metrics.refused[number - 1]->inc();
}

void partition_actor::send_ready() {
  dispatch(outbox_.take_ready());
}

void partition_actor::send_again() {
  if (const auto version = environment_.routes->version();
      std::exchange(routes_version_, version) != version)
    outbox_.hasten(now_ms(), options_.tick_ms / 2);
  auto overdue = outbox_.take_overdue(now_ms());
  environment_.metrics->redeliveries->inc(static_cast<int64_t>(overdue.size()));
  dispatch(std::move(overdue));
}

void partition_actor::dispatch(std::vector<delivery> messages) {
  for (auto& x : messages) {
    auto target = environment_.routes->index_of(x.head.to);
    auto content = to_caf_message(std::move(x.head), x.number, *x.body);
    if (target == index_)
      deliver_to_entity(content.get_as<header>(0), {content, {}, false, 0, {}});
    else if (auto other = environment_.routes->at(target))
      pass_on(other, std::move(content), context());
  }
}

void partition_actor::send_acknowledgements(std::vector<acknowledgement> entries) {
  if (entries.empty())
    return;
  std::unordered_map<uint32_t, acknowledgements> by_partition;
  for (auto& x : entries)
    by_partition[environment_.routes->index_of(x.from)].entries.push_back(std::move(x));
  for (auto& [target, x] : by_partition) {
    if (target == index_)
      take_acknowledgements(x);
    else if (auto other = environment_.routes->at(target))
      send(other, std::move(x));
  }
}

void partition_actor::take_acknowledgements(const acknowledgements& x) {
  for (auto& entry : x.entries)
    if ((entry.sequence & acknowledgement::dropped_bit) != 0)
      take_dropped(entry);
    else
      outbox_.acknowledge(entry.from, entry.to, entry.sequence, now_ms());
  for (auto& [address, flow] : outbox_.take_told())
    for (auto& held : held_.take(address, flow))
      answer_one(held.from, std::move(held.reply));
  send_ready();
}

// -- entities -------------------------------------------------------------------------------------

partition_actor::slot* partition_actor::find_slot(uint64_t id) {
  auto at = slots_.find(id);
  return at == slots_.end() ? nullptr : &at->second;
}

partition_actor::slot& partition_actor::activate(const std::string& address,
                                                 const entity_kind& kind, bool must_rebuild) {
  auto id = next_slot_++;
  auto& x = slots_[id];
  x.id = id;
  x.address = address;
  x.kind = &kind;
  x.must_rebuild = must_rebuild;
  x.age = ages_.insert(ages_.end(), id);
  slots_by_address_.emplace(address, id);
  environment_.metrics->activations->inc();
  environment_.metrics->active_entities->inc();
  touch(x);
  start(x);
  // In steps, so that not every activation walks over all entities.
  constexpr size_t step = 64;
  if (slots_.size() > options_.max_active_entities && id % step == 0)
    passivate_idle();
  return x;
}

void partition_actor::start(slot& x) {
  x.state = slot_state::running;
  x.incarnation = next_incarnation_++;
  x.is_rebuilding = std::exchange(x.must_rebuild, false) || x.is_rebuilding;
  x.actor = spawn<entity_actor>(environment_.entities, *x.kind, x.address, x.id, x.incarnation,
                                caf::actor{this}, x.is_rebuilding);
  monitor(x.actor);
  x.ended_by = forced_end::none;
  x.has_stale_size = true;
  if (x.is_restarting)
    send(x.actor, measure_request{});
  for (auto& message : x.waiting)
    hand_over(x, message);
}

void partition_actor::touch(slot& x) {
  x.last_active_ms = now_ms();
  ages_.splice(ages_.end(), ages_, x.age);
}

void partition_actor::expire(slot& x) {
  x.last_active_ms -= options_.idle_ms;
  ages_.splice(ages_.begin(), ages_, x.age);
}

void partition_actor::entity_ended(const entity_failed& failure) {
  auto* x = find_slot(failure.slot);
  if (!x || x->incarnation != failure.incarnation || !x->actor || failed_)
    return;
  demonitor(x->actor);
  x->actor = nullptr;
  // A handler that fails just before an operator's restart is still a failure.
  if (failure.code != UNAVAILABLE)
    x->ended_by = forced_end::none;
  const auto is_ordered = x->ended_by == forced_end::restart;
  environment_.failures->note(
    {environment_.entities->time->now_ms(), index_, x->address, failure.text, is_ordered});
  if (failure.while_activating) {
    fail_activation(*x, failure);
    return;
  }
  caf::message cause;
  std::optional<log_context> flow;
  if (failure.code == HANDLER_FAILED && !x->waiting.empty()) {
    auto& blamed = x->waiting.front();
    cause = blamed.content;
    flow.emplace(cause.get_as<header>(0));
    ++blamed.attempts;
    blamed.is_hopeless = failure.is_final;
    blamed.error = failure.text;
  }
  if (!is_ordered)
    ++x->failures_in_a_row;
  ++x->restarts;
  environment_.metrics->entity_restarts->inc();
  spdlog::warn("{} failed and will be restarted: {}", x->address, failure.text);
  flow.reset();
  x->state = slot_state::waiting_for_commits;
  if (x->unapplied == 0)
    restart_when_possible(*x);
  else
    submit({});
}

void partition_actor::restart_when_possible(slot& x) {
  x.is_restarting = true;
  // An operator may restart more entities than may fail.
  if (x.ended_by == forced_end::restart)
    return start(x);
  auto delay = restarts_.note_failure(now_ms(), x.failures_in_a_row);
  if (!delay) {
    fail_upward(UNAVAILABLE,
                "The entities of partition " + std::to_string(index_) + " failed more than "
                  + std::to_string(options_.entities.intensity) + " times in "
                  + std::to_string(options_.entities.period_ms)
                  + " ms, so the partition is restarting. Retry the command with the same id.");
    return;
  }
  x.state = slot_state::backing_off;
  delayed_send(caf::actor{this}, std::chrono::milliseconds{*delay}, restart_entity{x.id});
}

void partition_actor::restarted(uint64_t slot_id) {
  if (auto* x = find_slot(slot_id); x && x->state == slot_state::backing_off)
    start(*x);
}

void partition_actor::fail_activation(slot& x, const entity_failed& failure) {
  spdlog::error("{} cannot be activated: {}", x.address, failure.text);
  for (auto& message : std::exchange(x.waiting, {})) {
    --waiting_;
    if (!message.from_outside)
      continue; // Its sender keeps it and delivers it again.
    --commands_;
    environment_.metrics->commands_in_flight->dec();
    environment_.metrics->refused[number_of_message(message.content) - 1]->inc();
    message.from.refuse(message.content.get_as<header>(0).id, {failure.code, failure.text});
  }
  const auto address = x.address;
  forget(x);
  end_rebuild(address, failure.text);
}

bool partition_actor::passivate(slot& x) {
  if (x.state == slot_state::passivating)
    return true;
  if (x.state != slot_state::running || !x.waiting.empty() || x.unapplied > 0 || x.is_rebuilding)
    return false;
  x.state = slot_state::passivating;
  send(x.actor, passivate_request{});
  return true;
}

void partition_actor::passivated(entity_passivated& last) {
  auto* x = find_slot(last.slot);
  if (!x || x->incarnation != last.incarnation || !x->actor)
    return;
  demonitor(x->actor);
  x->actor = nullptr;
  if (!last.batch.empty())
    submit(std::move(last.batch));
  if (x->must_rebuild && x->unapplied > 0) {
    x->state = slot_state::rebuilding;
    submit({});
  } else if (x->waiting.empty() && !x->must_rebuild) {
    environment_.metrics->passivations->inc();
    forget(*x);
    continue_redaction();
  } else {
    start(*x);
  }
}

void partition_actor::take_snapshot(entity_snapshot& x) {
  auto* from = find_slot(x.slot);
  if (!from || from->incarnation != x.incarnation || failed_)
    return;
  const auto writes = !x.batch.empty();
  if (writes)
    submit(std::move(x.batch));
  if (!x.is_rebuilt)
    return;
  // Until the new snapshot is in the store, loading the entity again would use the old one.
  if (writes && from->is_rebuilding) {
    ++from->unapplied;
    unapplied_.push_back({last_ticket_, from->id});
  }
  if (x.deadline_ms)
    deadlines_.set(from->address, *x.deadline_ms);
  if (std::exchange(from->is_rebuilding, false) && !from->must_rebuild)
    end_rebuild(std::string{from->address}, {});
}

/// Entities that handled nothing for long leave memory, and the longest idle ones while there are
/// too many.
void partition_actor::passivate_idle() {
  auto now = now_ms();
  auto excess = slots_.size() - std::min<size_t>(slots_.size(), options_.max_active_entities);
  for (auto id : ages_) {
    auto& x = slots_.at(id);
    if (excess == 0 && now - x.last_active_ms < options_.idle_ms)
      return;
    if (passivate(x) && excess > 0)
      --excess;
  }
  // The rest cannot leave before the store has their records, which a busy replica delays.
  if (excess > 0 && !unapplied_.empty() && barrier_ticket_ <= applied_ticket_) {
    submit({});
    barrier_ticket_ = last_ticket_;
  }
}

void partition_actor::forget(slot& x) {
  slots_by_address_.erase(x.address);
  ages_.erase(x.age);
  environment_.metrics->active_entities->dec();
  slots_.erase(x.id);
}

// -- upkeep ---------------------------------------------------------------------------------------

void partition_actor::tick() {
  passivate_idle();
  flush_backlog();
  update_marks();
  send_again();
  find_standing_effects();
  request_effects();
  update_schedules();
  tell_deadlines();
  ++ticks_;
  interval_.advance(now_ms());
  give_up_waiting();
  report_overdue();
  continue_archiving();
  tick_sweeps();
  show_gauges({static_cast<int64_t>(waiting_), static_cast<int64_t>(outbox_.size()),
               outbox_.oldest_wait_ms(now_ms()) / 1'000});
  if (!failed_)
    delayed_send(caf::actor{this}, std::chrono::milliseconds{options_.tick_ms}, partition_tick{});
}

void partition_actor::run_in_background(std::function<void()> job) const {
  if (environment_.background)
    environment_.background(std::move(job));
  else
    job();
}

/// Gauges are the sums over all partitions: each adds what changed since it last did.
void partition_actor::show_gauges(const std::array<int64_t, 3>& values) {
  auto& metrics = *environment_.metrics;
  std::array<caf::telemetry::int_gauge*, 3> gauges{
    metrics.waiting_messages, metrics.outbox_messages, metrics.oldest_outbox_wait_seconds};
  for (size_t i = 0; i < gauges.size(); ++i)
    gauges[i]->inc(values[i] - std::exchange(shown_[i], values[i]));
}

void partition_actor::update_marks() {
  auto changes = outbox_.take_mark_changes();
  if (changes.empty())
    return;
  storage::write_batch batch;
  size_t erasable = 0;
  for (auto& change : changes) {
    if (change.lowest_position) {
      batch.set_outbox(change.from, *change.lowest_position);
    } else {
      batch.clear_outbox(change.from);
      erasable += deleted_senders_.erase(change.from);
    }
  }
  submit(std::move(batch));
  if (erasable > 0)
    hurry_archiving();
}

activity partition_actor::current_activity(activity_query query) {
  const auto begun_until_ms = query.begun_until_ms;
  awaited_flows::progress last{handled_, last_ticket_};
  const auto is_through
    = [&last](const auto& queue) { return queue.empty() || queue.front().ticket > last.ticket; };
  auto quiet
    = open_ && waiting_ == 0 && in_flight_.empty() && backlog_.empty() && outbox_.size() == 0;
  if (begun_until_ms != 0) {
    last = awaited_.last_of(begun_until_ms, last);
    // What waits here for its entity is still in the outbox of its sender.
    quiet = open_ && is_through(in_flight_) && !outbox_.has_flow_until(begun_until_ms);
  }
  if (!query.waits_for_store)
    return {quiet, last.handled, slots_.size()};
  // Who asks wants to read what was done: it is put where it can be read.
  if (quiet && !is_through(unapplied_)
      && std::min(unapplied_.back().ticket, last.ticket) > barrier_ticket_) {
    submit({});
    barrier_ticket_ = last_ticket_;
  }
  return {quiet && is_through(unapplied_), last.handled, slots_.size()};
}

int64_t partition_actor::now_ms() const {
  return environment_.entities->time->steady_ms();
}

} // namespace touchline::actors
