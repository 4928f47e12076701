#include "actors/runtime/entities/entity_actor.hpp"

#include "actors/runtime/calls/call_retries.hpp"
#include "actors/runtime/entities/command_check.hpp"
#include "actors/runtime/entities/inbox.hpp"
#include "actors/runtime/entities/revision_gate.hpp"
#include "actors/runtime/local_messages.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "actors/runtime/time/relative_timers.hpp"
#include "actors/runtime/workflows/workflow_history.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/deletion.hpp"
#include "messages/runtime/effects.hpp"
#include "messages/runtime/log_context.hpp"
#include "messages/runtime/redact.hpp"
#include "messages/runtime/revision.hpp"

#include <caf/send.hpp>

#include <google/protobuf/util/message_differencer.h>

namespace touchline::actors {

namespace {

/// Answers are remembered until the store has them, so the unapplied log bounds their number. After
/// so many more, the store is asked which of them it has.
constexpr size_t answers_between_checks = 16;

/// Messages that one decision may send, all receivers counted: their place in the record has 16
/// bits.
constexpr size_t max_messages_per_record = 65'535;

/// A large state is stored less often, so that snapshots add no more than this to each record.
constexpr size_t snapshot_bytes_per_record = 1'024;

StoredAnswer to_stored(const answer& x) {
  StoredAnswer result;
  result.set_code(static_cast<uint32_t>(x.code));
  result.set_text(x.text);
  result.set_body(body_with_phrase(x));
  return result;
}

answer to_answer(const StoredAnswer& x, uint64_t position) {
  answer out{{}, static_cast<ErrorCode>(x.code()), x.text(), x.body(), position, false};
  take_phrase_from_body(out);
  return out;
}

/// Whether the id of a command only repeats it for the account that sent it. Where there are
/// members, `decide` may answer each account differently.
bool keeps_accounts_apart() {
  return policy().find_role(MEMBER) != nullptr;
}

/// Who sent the command that a record answers late. Where that is not stored, it is taken to be the
/// account that began the record's flow.
const std::string& sender_of(const LateAnswer& late, const Record& record) {
  return late.has_account() ? late.account() : record.cause().by().account();
}

answer refused(const refusal& why, uint64_t position) {
  return {{}, why.code, why.text, {}, position, false};
}

/// Whether a release after 0.4.0 added the message to the runtime, and the cluster lacks it.
bool is_newer_than(revision_pair in_use, const google::protobuf::Message& body) {
  return in_use.runtime < current_runtime_revision
         && added_in(*body.GetDescriptor()).runtime
              > std::max<uint32_t>(in_use.runtime, touchline_0_4);
}

encoded_decision answer_only(tl::expected<encoded_decision, refusal> decided) {
  encoded_decision out;
  if (decided)
    out.reply = std::move(decided->reply);
  else
    out.refused = std::move(decided.error());
  return out;
}

/// Protobuf would read the bytes of another type without complaint, as wrong values.
std::optional<refusal> check_reply_type(const google::protobuf::Descriptor* type, uint32_t number) {
  const auto& info = *catalogue_data::find(number);
  if (!type || !info.reply_descriptor || type == info.reply_descriptor)
    return std::nullopt;
  return refusal{HANDLER_FAILED, "The handler of " + info.name + " answers with "
                                   + std::string{type->name()} + ", but the message's `reply` is "
                                   + info.reply + ". Change one of them."};
}

/// Why a message is not the dead letter that it says it is; nothing for one that is none. Whoever
/// retries one may send what is otherwise between entities alone: it has to be that very message.
std::optional<refusal> check_letter(const storage::store& store, const header& head,
                                    uint32_t number, const google::protobuf::Message& body) {
  const auto& id = head.dead_letter;
  if (id.empty())
    return std::nullopt;
  auto stored = store.read_dead_letter(id);
  if (!stored)
    return to_refusal(stored.error());
  if (!*stored)
    return refusal{NOT_FOUND, "The dead letter " + id + " no longer exists."};
  DeadLetter letter;
  if (!letter.ParseFromString(**stored))
    return refusal{DAMAGED, "The dead letter " + id + " cannot be read."};
  auto kept = parse_message(letter.cause().message(), letter.body());
  if (letter.to() != head.to || letter.cause().message() != number || !kept
      || !google::protobuf::util::MessageDifferencer::Equals(*kept, body))
    return refusal{INVALID_ARGUMENT, "The message does not match the dead letter " + id + '.'};
  return std::nullopt;
}

} // namespace

entity_actor::entity_actor(caf::actor_config& config,
                           std::shared_ptr<const entity_environment> environment,
                           const entity_kind& kind, std::string address, uint64_t slot,
                           uint64_t incarnation, caf::actor partition, bool must_rebuild)
  : event_based_actor{config},
    environment_{std::move(environment)},
    kind_{kind},
    address_{std::move(address)},
    slot_{slot},
    incarnation_{incarnation},
    partition_{std::move(partition)},
    key_{load_key(address_)},
    must_rebuild_{must_rebuild},
    entity_{kind_.create()} {
  environment_->running->fetch_add(1);
  set_exception_handler([this](std::exception_ptr& failure) -> caf::error {
    std::string what = "an unknown exception";
    try {
      std::rethrow_exception(failure);
    } catch (const std::exception& x) {
      what = x.what();
    } catch (...) {
    }
    send(partition_, entity_failed{slot_, incarnation_, HANDLER_FAILED, what, is_loading_});
    return caf::make_error(caf::sec::runtime_error, what);
  });
}

template <class Request>
void entity_actor::when_loaded(Request request) {
  if (is_loading_)
    held_.emplace_back(std::move(request));
  else
    request();
}

caf::behavior entity_actor::make_behavior() {
  if (auto begun = begin_load(); !begun)
    fail(begun.error().code, begun.error().text.text(), true);
  else
    continue_load();
  if (has_failed_)
    return {};
  // Its partition passes on nothing but `(header, M)` for an M that its kind handles.
  set_default_handler([this](caf::message& content) -> caf::skippable_result {
    const auto take = [this](const caf::message& x) {
      handle(x.get_as<header>(0), number_of_message(x), *body_of_message(x));
    };
    if (is_loading_)
      held_.emplace_back([take, content] { take(content); });
    else
      take(content);
    return caf::delegated<caf::message>{};
  });
  return {[this](load_request) { continue_load(); },
          [this](passivate_request) { when_loaded([this] { passivate(); }); },
          [this](snapshot_request) { when_loaded([this] { write_snapshot(); }); },
          [this](measure_request) { when_loaded([this] { report_size(); }); },
          [this](const set_aside_request& x) { when_loaded([this, x] { set_aside(x); }); }};
}

void entity_actor::on_exit() {
  environment_->running->fetch_sub(1);
}

void entity_actor::fail(ErrorCode code, std::string text, bool while_activating) {
  has_failed_ = true;
  send(partition_, entity_failed{slot_, incarnation_, code, text, while_activating});
  quit(caf::make_error(caf::sec::runtime_error, std::move(text)));
}

void entity_actor::handler_timed_out(const std::string& why, bool while_loading) {
  caf::anon_send(partition_,
                 entity_failed{slot_, incarnation_, HANDLER_FAILED, why, while_loading, true});
}

// -- handling -------------------------------------------------------------------------------------

void entity_actor::handle(const header& sent, uint32_t number,
                          const google::protobuf::Message& body) {
  handling_since_ = std::chrono::steady_clock::now();
  const auto renamed = with_unused_id(sent, number, body);
  const auto& head = renamed ? *renamed : sent;
  const log_context flow{head};
  if (auto current = ending_ ? reactivate_if_loaded() : tl::expected<void, refusal>{}; !current)
    return fail(current.error().code, current.error().text.text(), true);
  if (is_known(head, number, body) || !find_timer(head, number, body)
      || !find_call(head, number, body))
    return;
  if (auto dropped = check_letter(*environment_->store, head, number, body)) {
    respond(outcome_kind::answered, refused(*dropped, position_));
    return;
  }
  if (is_wait_step(number, body))
    return record(head, number, body, {});
  if (environment_->before_decision)
    environment_->before_decision(head, number);
  const auto is_cached = std::ranges::find(kind_.cached_reads, number) != kind_.cached_reads.end();
  tl::expected<encoded_decision, refusal> decided;
  try {
    decided = is_cached ? decide_cached(head, number, body) : decide(head, number, body);
  } catch (const handler_stopped& stopped) {
    if (stopped.why == handler_stopped::reason::abandoned)
      throw;
    return give_up(head, number, body, stopped.what(), 2);
  }
  if (decided && holds_deletion(head, number, *decided))
    return;
  if (!decided && lets_caller_wait(number, decided.error()))
    return turn_away(head, number, body, decided.error());
  const auto is_read = catalogue_data::find(number)->mode == message_mode::read;
  // A faulty handler leaves its caller waiting, so that the dead letter's retry can still answer.
  if (caller_ && (decided ? is_read : decided.error().code != HANDLER_FAILED))
    record(head, number, body, answer_only(std::move(decided)));
  else if (!decided && head.from_outside() && head.dead_letter.empty() && !result_
           && !as_timer(number, body))
    respond(outcome_kind::answered, refused(decided.error(), position_));
  else if (!decided)
    record_dead_letter(head, number, body, decided.error(), 1);
  else if (is_read)
    respond(outcome_kind::answered, {{}, OK, {}, std::move(decided->reply), position_, false});
  else
    record(head, number, body, std::move(*decided));
}

tl::expected<encoded_decision, refusal> entity_actor::decide_cached(
  const header& head, uint32_t number, const google::protobuf::Message& body) {
  read_key key{number, stable_bytes(body), position_,
               environment_->routes->revisions().application};
  if (const auto* reply = cached_.find(key)) {
    environment_->metrics->cached_reads->inc();
    encoded_decision repeated;
    repeated.reply = *reply;
    return repeated;
  }
  auto decided = decide(head, number, body);
  if (decided)
    cached_.put(std::move(key), decided->reply);
  return decided;
}

template <class Decide>
tl::expected<encoded_decision, refusal> entity_actor::decide_guarded(const header& head,
                                                                     uint32_t number,
                                                                     const Decide& decide) {
  auto* guard = environment_->guard.get();
  message_key_ = message_key(key_, head, number);
  handler_call call{address_, message_key_, &head, this};
  if (guard && guard->is_suspect(call.key))
    guard->try_first(call, [&] {
      if (decide() && catalogue_data::find(number)->mode != message_mode::read)
        entity_->apply_decided();
      derive_from_state();
    });
  trial_ = call.trial;
  tl::expected<encoded_decision, refusal> decided;
  handler_guard::run(guard, call, [&] { decided = decide(); });
  return decided;
}

void entity_actor::derive_from_state() {
  state_deadline_ms_ = entity_->deadline_ms();
  if (kind_.has_standing_effect)
    standing_ = entity_->wanted_effect(address_.substr(kind_.name.size() + 1));
}

void entity_actor::apply_guarded(const header& head) {
  const handler_call call{address_, message_key_, &head, this, false, trial_};
  handler_guard::run(environment_->guard.get(), call, [this] {
    entity_->apply_decided();
    derive_from_state();
  });
}

void entity_actor::report_mistake(const std::string& mistake) const {
  environment_->metrics->handler_mistakes->inc();
  environment_->mistakes->warn(address_, mistake);
}

tl::expected<encoded_decision, refusal> entity_actor::decide(
  const header& sent, uint32_t number, const google::protobuf::Message& body) {
  std::optional<header> amended;
  const auto& head = caller_ || kind_.workflow ? amended.emplace(header_for_handler(sent)) : sent;
  const auto doubt
    = environment_->time->doubt_about(head.time_ms, head.from_outside() || kind_.workflow);
  std::optional<WorkflowRerun> rerun;
  if (kind_.workflow && number == number_of<WorkflowRerun>) {
    auto filled = with_last_journal(dynamic_cast<const WorkflowRerun&>(body), *environment_->store,
                                    address_, position_, entity_->state_message());
    if (!filled)
      return tl::unexpected{std::move(filled.error())};
    rerun = std::move(*filled);
  }
  const google::protobuf::Message& content = rerun ? *rerun : body;
  const auto handle = [&](const header& with) {
    return decide_guarded(with, number, [&] {
      if (number == number_of<EntityDelete>)
        return decide_deletion(with, body);
      if (result_ || number == number_of<EntityReply> || number == number_of<EffectsFail>)
        return decide_result(with, number);
      return fired_ ? entity_->fire(with, {*fired_}) : entity_->decide(with, number, content);
    });
  };
  const auto in_use = environment_->routes->revisions();
  const auto handle_at_revision = [&](const header& with) {
    return in_use.includes(current_revisions())
             ? handle(with)
             : decide_at_revision(*entity_, in_use, with, number, body, handle);
  };
  auto decided = fired_ && head.dead_letter.empty() ? decide_timer(head, doubt, handle_at_revision)
                 : doubt.is_doubted() ? decide_with_doubt(head, doubt, handle_at_revision)
                                      : handle_at_revision(head);
  if (auto wrong = decided ? check_decision(head, number, *decided) : std::nullopt)
    return tl::unexpected{std::move(*wrong)};
  return decided;
}

std::optional<refusal> entity_actor::check_decision(const header& head, uint32_t number,
                                                    const encoded_decision& decided) {
  if (auto mistake = check_reply_types(decided, number))
    return mistake;
  if (const auto mistake = find_answer_mistake(head, number, decided))
    report_mistake(*mistake);
  const auto is_mark = number == number_of<TenantMark>;
  if ((decided.ends_entity || is_mark) && !environment_->routes->uses_archive())
    return needs_finished_upgrade("deletion");
  if (auto wrong = check_calls(decided)) {
    has_no_room_ = wrong->code == OVERLOADED;
    return wrong;
  }
  if (decided.timers.empty() || decided.ends_entity)
    return std::nullopt;
  if (!kind_.has_timers || kind_.times_only_calls)
    return refusal{HANDLER_FAILED, "The entity type " + kind_.name
                                     + " sets a timer but has no `decide` for timer_fired."};
  return timers_.check(decided.timers, head.dead_letter.empty() ? fired_ : std::nullopt);
}

std::optional<refusal> entity_actor::check_reply_types(const encoded_decision& decided,
                                                       uint32_t number) {
  for (const auto& late : decided.late_answers) {
    if (late.command.starts_with(runtime_id_prefix)) {
      const auto* call = calls_.find_deferred(late.command);
      if (auto mistake = call ? check_reply_type(late.reply_type, call->message()) : std::nullopt)
        return mistake;
      continue;
    }
    // A store that cannot be read is left to add_late_answers.
    const auto command = find_command(late.command).value_or(std::nullopt);
    if (!command || !command->open)
      continue;
    if (auto mistake = check_reply_type(late.reply_type, command->message))
      return mistake;
  }
  return check_reply_type(decided.reply_type, number);
}

void entity_actor::set_aside(const set_aside_request& request) {
  handling_since_ = std::chrono::steady_clock::now();
  auto number = number_of_message(request.content);
  const auto& sent = request.content.get_as<header>(0);
  const auto& body = *body_of_message(request.content);
  const auto renamed = with_unused_id(sent, number, body);
  const auto& head = renamed ? *renamed : sent;
  if (is_known(head, number, body) || !find_timer(head, number, body)
      || !find_call(head, number, body))
    return;
  if (is_wait_step(number, body))
    record(head, number, body, {});
  else
    give_up(head, number, body, request.error, request.attempts);
}

/// A failed read has no effect that an operator could retry.
void entity_actor::give_up(const header& head, uint32_t number,
                           const google::protobuf::Message& body, const std::string& error,
                           uint32_t attempts) {
  const refusal why{HANDLER_FAILED, error};
  if (head.from_outside() && head.dead_letter.empty()
      && catalogue_data::find(number)->mode == message_mode::read)
    respond(outcome_kind::answered, refused(why, position_));
  else
    record_dead_letter(head, number, body, why, attempts);
}

bool entity_actor::is_known(const header& head, uint32_t number,
                            const google::protobuf::Message& body) {
  // The open calls tell whether a result from the partition is new.
  if (head.from_outside() && number == number_of<EntityReply> && head.dead_letter.empty())
    return false;
  if (head.from_outside())
    return is_known_command(head, number, body) || is_gone(head, number);
  if (is_gone(head, number))
    return true;
  // The sender knows that the upgrade is finished. Its message comes again when this node does too.
  const auto in_use = environment_->routes->revisions();
  const auto needs_0_4 = head.call != 0 || kind_.workflow || number == number_of<EntityReply>;
  const auto is_early = (needs_0_4 && !has_runtime_0_4(in_use)) || is_newer_than(in_use, body);
  const auto is_duplicate = has_handled(head.from, head.sequence);
  if (is_duplicate.value_or(false))
    respond(outcome_kind::duplicate, {{}, OK, {}, {}, position_, true});
  else if (is_early || !is_duplicate || !has_handled(head.from, head.previous).value_or(false))
    respond(outcome_kind::out_of_order, {{}, OK, {}, {}, position_, false});
  else
    return false;
  return true;
}

tl::expected<bool, refusal> entity_actor::has_handled(const std::string& from, uint64_t sequence) {
  if (sequence == 0)
    return true;
  if (const auto mark = inbox_.find(from); mark != inbox_.end())
    return sequence <= mark->second;
  if (!is_indexed_sender(from))
    return false;
  return find_command(indexed_message_id(from, sequence)).map([](const auto& found) {
    return found.has_value();
  });
}

bool entity_actor::is_known_command(const header& head, uint32_t number,
                                    const google::protobuf::Message& body) {
  if (catalogue_data::find(number)->mode == message_mode::read)
    return false;
  auto found = find_command(head.id);
  if (!found) {
    respond(outcome_kind::answered, refused(found.error(), position_));
    return true;
  }
  if (!*found)
    return false;
  auto& first = **found;
  if (!head.by.account.empty() && first.account != head.by.account && keeps_accounts_apart()) {
    respond(outcome_kind::answered, id_of_another_account(head.id, first.position));
    return true;
  }
  if (first.hash != content_hash(number, body)) {
    if (!first.account.empty() && !head.by.account.empty() && first.account != head.by.account) {
      respond(outcome_kind::answered, id_of_another_account(head.id, first.position));
      return true;
    }
    respond(outcome_kind::answered,
            refused({CONFLICT, phrase("runtime.command-id-reused",
                                      "The command id \"{id}\" has already been used for a "
                                      "different command. Send this command with a new id.",
                                      {{"id", head.id}})},
                    first.position));
    return true;
  }
  auto reply = first.reply;
  reply.repeated = true;
  respond(first.open ? outcome_kind::waiting : outcome_kind::answered, std::move(reply));
  return true;
}

tl::expected<std::optional<entity_actor::answered_command>, refusal> entity_actor::find_command(
  const std::string& id) {
  using found_t = std::optional<answered_command>;
  if (ending_)
    return command_in(*ending_, id);
  if (auto at = recent_.find(id); at != recent_.end())
    return found_t{at->second};
  auto position = environment_->store->find_command(address_, id);
  if (!position)
    return tl::unexpected<refusal>{to_refusal(position.error())};
  if (!*position)
    return found_t{};
  auto bytes = environment_->store->read_record(address_, **position);
  if (!bytes)
    return tl::unexpected<refusal>{to_refusal(bytes.error())};
  Record x;
  if (!*bytes || !x.ParseFromString(**bytes))
    return missing_record(**position);
  return command_in(x, id);
}

std::optional<entity_actor::answered_command> entity_actor::command_in(const Record& x,
                                                                       const std::string& id) {
  for (const auto& late : x.late_answer())
    if (late.id() == id)
      return answered_command{x.position(), late.command_hash(),
                              to_answer(late.answer(), x.position()), false, sender_of(late, x)};
  if (x.cause().id() != id)
    return std::nullopt;
  return answered_command{
    x.position(), x.command_hash(),         to_answer(x.answer(), x.position()),
    x.deferred(), x.cause().by().account(), x.cause().message()};
}

void entity_actor::record(const header& head, uint32_t number,
                          const google::protobuf::Message& body, encoded_decision decided) {
  Record x;
  x.set_position(position_ + 1);
  *x.mutable_cause() = to_cause(head, number);
  for (auto& event : decided.events)
    x.add_event(std::move(event));
  if (const auto* passed = as_timer(number, body))
    note_fired(*passed, x);
  for (auto& change : decided.timers) {
    auto& timer = *x.add_timer();
    timer.set_name(std::move(change.name));
    timer.set_due_ms(change.due_ms);
    if (change.is_irreversible && has_runtime_0_4(environment_->routes->revisions()))
      mark_irreversible(timer);
  }
  for (const auto& [index, delay] : decided.timer_delays) {
    auto& timer
      = *x.mutable_timer(x.timer_size() - static_cast<int>(decided.timers.size() - index));
    // Release 0.3.0 would report the fields about a doubted time as unreadable.
    if (!has_runtime_0_4(environment_->routes->revisions())) {
      timer.set_due_ms(delay.latest_due_ms);
      continue;
    }
    timer.set_latest_due_ms(delay.latest_due_ms);
    timer.set_delay_ms(delay.delay_ms);
    if (decided.timers[index].is_irreversible)
      mark_irreversible(timer);
  }
  add_replies(decided, x);
  entity_outcome outcome;
  outcome.reply = {{}, OK, {}, std::move(decided.reply), position_ + 1, false};
  // A call's refusal goes to its caller. For an operator who retries it, it has been handled.
  if (decided.refused && !caller_)
    outcome.reply = refused(*decided.refused, position_ + 1);
  x.set_ends_entity(decided.ends_entity);
  // A deleted entity cannot answer later.
  decided.deferred = decided.deferred && !decided.ends_entity;
  if (head.from_outside()) {
    outcome.deferred = decided.deferred;
    x.set_deferred(decided.deferred);
    if (!decided.deferred)
      *x.mutable_answer() = to_stored(outcome.reply);
    x.set_command_hash(content_hash(number, body));
  }
  add_late_answers(std::move(decided.late_answers), x, outcome);
  if (!address_messages(head, decided.messages, x, outcome.messages)) {
    const auto mistake = find_lost_message(number, decided).value_or("");
    report_mistake(mistake);
    // The caller would wait for an answer that depends on the lost message.
    if (outcome.deferred && head.dead_letter.empty())
      return respond(outcome_kind::answered, refused({HANDLER_FAILED, mistake}, position_));
  }
  update_own_waits(head, body, x, outcome.messages);
  update_waiting_list(head, body, x, outcome.messages);
  if (outcome.messages.size() > max_messages_per_record
      || x.ByteSizeLong() > storage::max_value_bytes) {
    record_dead_letter(
      head, number, body,
      {TOO_LARGE, phrase("runtime.change-too-large",
                         "This change is too large to save in one step (the limit is 16 MiB and "
                         "65,535 messages). Split it into smaller changes.")},
      1);
    return;
  }
  if (x.event_size() > 0)
    apply_guarded(head);
  for (auto& late : x.late_answer()) {
    outcome.batch.put_command(address_, late.id(), x.position());
    remember(late.id(), {x.position(), late.command_hash(), to_answer(late.answer(), x.position()),
                         false, sender_of(late, x)});
  }
  commit(head, std::move(x), std::move(outcome));
}

void entity_actor::add_late_answers(std::vector<deferred_answer> late, Record& record,
                                    entity_outcome& outcome) {
  for (auto& x : late) {
    if (x.command.starts_with(runtime_id_prefix))
      continue;
    auto command = find_command(x.command);
    if (!command)
      throw std::runtime_error{command.error().text};
    if (!*command || !(*command)->open)
      continue;
    answer reply{x.command,          x.outcome.code,    std::move(x.outcome.text),
                 std::move(x.reply), record.position(), false};
    auto& stored = *record.add_late_answer();
    stored.set_id(x.command);
    stored.set_command_hash((*command)->hash);
    if (keeps_accounts_apart())
      stored.set_account((*command)->account);
    *stored.mutable_answer() = to_stored(reply);
    outcome.late_answers.push_back(std::move(reply));
  }
}

stored_deadline entity_actor::next_deadline() const {
  if (ending_)
    return {};
  return {next_deadline_ms(kind_, state_deadline_ms_, timers_, calls_), calls_.has_effects()};
}

/// After a change of timers, the partition must hear even of the same deadline, which it may hold.
void entity_actor::note_deadline(bool has_changed_timers, entity_outcome& outcome) {
  const auto deadline = next_deadline();
  if (deadline == deadline_ && !has_changed_timers)
    return;
  deadline_ = deadline;
  outcome.deadline_ms = deadline.deadline_ms;
  deadline_.put(address_, outcome.batch);
}

DeadLetter entity_actor::earlier_letter(const header& head) const {
  DeadLetter result;
  if (head.dead_letter.empty())
    return result;
  auto stored = environment_->store->read_dead_letter(head.dead_letter);
  if (!stored || !*stored || !result.ParseFromString(**stored))
    result.Clear();
  return result;
}

void entity_actor::record_dead_letter(const header& head, uint32_t number,
                                      const google::protobuf::Message& body, const refusal& why,
                                      uint32_t attempts) {
  entity_outcome outcome;
  // One that failed again stays the letter that it is.
  auto again = !head.dead_letter.empty();
  outcome.dead_letter = again ? head.dead_letter : address_ + '@' + std::to_string(position_ + 1);
  outcome.reply = {{},
                   why.code,
                   phrase::restored(why.text + " The message was set aside as dead letter "
                                      + outcome.dead_letter + ".",
                                    why.text.json()),
                   {},
                   position_ + 1,
                   false};
  const auto* passed = as_timer(number, body);
  auto letter = earlier_letter(head);
  if (letter.id().empty()) {
    letter.set_id(outcome.dead_letter);
    letter.set_to(address_);
    *letter.mutable_cause() = to_cause(head, result_ ? number_of<EntityReply> : number);
    // A result keeps its secrets, because nobody can send it again. They are never shown.
    auto kept
      = result_ ? redaction{std::make_unique<EntityReply>(*result_), false} : redacted(body);
    if (fired_ && !result_)
      dynamic_cast<DeadlinePassed&>(*kept.message).set_timer(*fired_);
    letter.set_body(kept.message->SerializeAsString());
    letter.set_redacted(kept.had_secrets);
  }
  letter.set_error(why.text);
  letter.set_attempts(letter.attempts() + attempts);
  outcome.batch.put_dead_letter(letter.id(), letter.SerializeAsString());
  Record x;
  x.set_position(position_ + 1);
  *x.mutable_cause() = to_cause(head, number);
  x.set_dead_letter(letter.id());
  // The letter cannot be retried, so its caller must not wait for that.
  if (caller_ && letter.redacted()) {
    auto reply = answer_only(tl::unexpected{why});
    add_replies(reply, x);
    address_messages(head, reply.messages, x, outcome.messages);
  }
  if (passed)
    note_fired(*passed, x);
  update_own_waits(head, body, x, outcome.messages);
  update_waiting_list(head, body, x, outcome.messages);
  if (head.from_outside()) {
    *x.mutable_answer() = to_stored(outcome.reply);
    x.set_command_hash(content_hash(number, body));
  }
  commit(head, std::move(x), std::move(outcome));
}

void entity_actor::commit(const header& head, Record x, entity_outcome outcome) {
  position_ = x.position();
  end_call(head, x);
  outcome.effects = apply_calls(x);
  timers_.apply(x);
  const auto has_changed_timers = x.timer_size() > 0;
  const auto now = environment_->time->read();
  x.set_handled_ms(now.now_ms);
  if (now.doubt.is_doubted() && has_runtime_0_4(environment_->routes->revisions())) {
    x.set_ahead_ms(now.doubt.ahead_ms);
    x.set_behind_ms(now.doubt.behind_ms);
  }
  x.set_node(environment_->node);
  if (!head.dead_letter.empty() && outcome.dead_letter.empty())
    outcome.batch.erase_dead_letter(head.dead_letter);
  if (head.from_outside()) {
    outcome.batch.put_command(address_, head.id, position_);
    remember(head.id, {position_, x.command_hash(), outcome.reply, outcome.deferred,
                       head.by.account, x.cause().message()});
  } else if (const auto mark = inbox_.find(head.from); mark != inbox_.end()) {
    mark->second = head.sequence;
  } else if (is_indexed_sender(head.from)) {
    x.mutable_cause()->set_id(indexed_message_id(head.from, head.sequence));
    outcome.batch.put_command(address_, x.cause().id(), position_);
    remember(x.cause().id(), {position_, 0, {}});
  } else {
    inbox_.emplace(head.from, head.sequence);
  }
  outcome.batch.append(address_, position_, x.SerializeAsString());
  const auto interval = std::max<uint64_t>(environment_->options.snapshot_every,
                                           snapshot_bytes_ / snapshot_bytes_per_record);
  if (x.ends_entity()) {
    become_deleted(std::move(x));
  } else if (position_ - snapshot_position_ >= interval) {
    if (const auto bytes = take_snapshot())
      outcome.batch.put_snapshot(address_, position_, *bytes);
  }
  note_deadline(has_changed_timers, outcome);
  outcome.is_deleted = ending_.has_value();
  outcome.kind = outcome_kind::recorded;
  outcome.position = position_;
  send_outcome(std::move(outcome));
}

bool entity_actor::address_messages(const header& head,
                                    const std::vector<outgoing_message>& messages, Record& record,
                                    std::vector<delivery>& out) const {
  auto all_have_receivers = true;
  for (const auto& message : messages) {
    if (open_call(head, message, record, out))
      continue;
    const auto& info = *catalogue_data::find(message.number);
    const auto addresses = catalogue_data::addresses_of(info, *message.body);
    if (out.empty())
      out.reserve(addresses.size() + messages.size() - 1);
    all_have_receivers = all_have_receivers && (!addresses.empty() || info.receivers.empty());
    for (const auto& to : addresses) {
      const auto* receiver = environment_->kinds->find(kind_of(to));
      if (receiver && receiver->can_handle(message.number))
        add_outgoing(head, message, to, 0, record, out);
    }
  }
  return all_have_receivers;
}

void entity_actor::add_outgoing(const header& head, const outgoing_message& message,
                                const std::string& to, uint64_t call, Record& record,
                                std::vector<delivery>& out) const {
  // A message with several receivers is serialized once.
  auto bytes = !out.empty() && out.back().body == message.body ? record.outgoing().rbegin()->body()
                                                               : message.body->SerializeAsString();
  auto* stored = record.add_outgoing();
  stored->set_to(to);
  stored->set_message(message.number);
  stored->set_body(std::move(bytes));
  stored->set_call(call);
  if (message.flow)
    *stored->mutable_flow() = *message.flow;
  out.push_back(make_delivery(record, static_cast<size_t>(record.outgoing_size()) - 1, address_,
                              head.message_id(), message.body));
}

void entity_actor::respond(outcome_kind kind, answer reply,
                           std::shared_ptr<effect_changes> effects) {
  entity_outcome outcome;
  outcome.effects = std::move(effects);
  outcome.kind = kind;
  outcome.position = reply.position;
  outcome.is_deleted = ending_.has_value();
  outcome.reply = std::move(reply);
  send_outcome(std::move(outcome));
}

void entity_actor::send_outcome(entity_outcome outcome) {
  outcome.slot = slot_;
  outcome.incarnation = incarnation_;
  outcome.handler_time = std::chrono::steady_clock::now() - handling_since_;
  send(partition_, std::move(outcome));
}

void entity_actor::remember(const std::string& id, answered_command command) {
  if (!recent_order_.empty() && recent_order_.size() % answers_between_checks == 0)
    forget_stored();
  auto [at, added] = recent_.insert_or_assign(id, std::move(command));
  if (added)
    recent_order_.push_back(&at->first);
}

void entity_actor::forget_oldest() {
  recent_.erase(recent_.find(*recent_order_.front()));
  recent_order_.pop_front();
}

/// A record is stored together with its command ids, and after the records before it.
void entity_actor::forget_stored() {
  const auto position = recent_.at(*recent_order_[recent_order_.size() / 2]).position;
  if (const auto record = environment_->store->read_record(address_, position); !record || !*record)
    return;
  while (!recent_order_.empty() && recent_.at(*recent_order_.front()).position <= position)
    forget_oldest();
}

} // namespace touchline::actors
