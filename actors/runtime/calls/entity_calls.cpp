// The part of an entity's actor that makes calls, answers them and takes their results.
#include "actors/runtime/calls/call_retries.hpp"
#include "actors/runtime/calls/failed_by_operator.hpp"
#include "actors/runtime/effects/effect_key.hpp"
#include "actors/runtime/entities/command_check.hpp"
#include "actors/runtime/entities/entity_actor.hpp"
#include "actors/runtime/entities/inbox.hpp"
#include "actors/runtime/workflows/workflow_check.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/effects.hpp"
#include "messages/runtime/payload.hpp"
#include "messages/runtime/revision.hpp"
#include "messages/runtime/text.hpp"
#include "messages/runtime/workflows.hpp"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <set>

namespace touchline::actors {

namespace {

bool opens_call(const outgoing_message& message) {
  return message.call || catalogue_data::find(message.number)->is_effect;
}

std::string name_of_call(const OpenCall& call) {
  const auto* info = catalogue_data::find(call.request().number());
  return (info ? info->name : "an unknown message") + (is_effect(call) ? "" : " to " + call.to());
}

refusal unknown_outcome(const OpenCall& call, std::string_view what) {
  return {DEADLINE_EXCEEDED, fmt::format("The call of {} {}. It may or may not have taken effect.",
                                         name_of_call(call), what)};
}

outgoing_message outgoing_reply(const IncomingCall& call, refusal outcome, std::string reply) {
  return {number_of<EntityReply>,
          std::make_shared<const EntityReply>(reply_message(
            call.from(), call.id(), {call.message(), {}, std::move(outcome), std::move(reply)}))};
}

/// What the programmer must change about a call, if anything.
std::string_view find_call_mistake(const entity_kind& kind, const outgoing_message& message,
                                   bool ends_entity) {
  if (ends_entity)
    return "Its entity is deleted in the same decision. Delete it when the result has arrived.";
  if (!message.call)
    return {};
  if (!kind.workflow && std::ranges::count(kind.calls, message.number) == 0)
    return "Give the entity type a `decide` for `replied<Message>`. In the long form, also add "
           "the message to its `calls`.";
  if (kind.workflow && !may_workflow_call(kind, message.number))
    return "Add the workflow's context to the read's `sender` options.";
  if (catalogue_data::find(message.number)->aside)
    return "A read that is computed in the background cannot be called.";
  if (!kind.has_timers && message.call->timeout.value_or(no_timeout) != no_timeout)
    return "An entity type with `deadline_ms` cannot set a timeout. Use timers instead.";
  if (message.call->tag.size() > max_call_tag_bytes || !count_code_points(message.call->tag))
    return "Its tag must be UTF-8 of at most `max_call_tag_bytes` bytes.";
  return {};
}

/// The receiver of a call, or an empty address for an effect. Keys and bodies often come from a
/// client, so the caller gets the refusal that the client would get.
tl::expected<std::string, refusal> receiver_of_call(const entity_kinds& kinds,
                                                    const outgoing_message& message) {
  const auto& info = *catalogue_data::find(message.number);
  if (auto wrong = check_content(message.number, *message.body))
    return tl::unexpected{std::move(*wrong)};
  if (info.is_effect)
    return std::string{};
  auto to = catalogue_data::first_address_of(info, *message.body);
  if (auto wrong = to ? check_address(*to, kinds) : std::nullopt)
    return tl::unexpected{std::move(*wrong)};
  if (to && !kinds.find(kind_of(*to))->can_handle(message.number))
    return refuse(UNSUPPORTED, info.name + " is not supported by " + *to + '.');
  return to;
}

} // namespace

// -- what a message means -------------------------------------------------------------------------

bool entity_actor::find_call(const header& head, uint32_t number,
                             const google::protobuf::Message& body) {
  caller_.reset();
  result_.reset();
  has_no_room_ = false;
  if (head.call != 0 || !head.dead_letter.empty())
    find_caller(head, number);
  if (number == number_of<EntityReply>)
    return find_result(head, dynamic_cast<const EntityReply&>(body));
  const auto end_with = [this](const OpenCall& call, const refusal& why) {
    take_result(call, reply_message(address_, call.id(), {call.request().number(), {}, why}));
  };
  if (number == number_of<EffectsFail>) {
    const auto& order = dynamic_cast<const EffectsFail&>(body);
    if (const auto* call = calls_.find(order.call()))
      end_with(*call, failed_by_operator(name_of_call(*call), order.reason()));
  } else if (number == number_of<WorkflowAbandon>) {
    if (const auto* call = find_abandoned(head, body))
      end_with(*call, unknown_outcome(*call, "was abandoned"));
  } else if (fired_ && !is_wait_step(number, body)) {
    if (const auto* call = calls_.find(call_of_timer(*fired_)))
      end_with(*call, unknown_outcome(*call, "timed out"));
  }
  return true;
}

const OpenCall* entity_actor::find_abandoned(const header& head,
                                             const google::protobuf::Message& body) const {
  if (head.from != address_)
    return nullptr;
  const auto& tag = dynamic_cast<const WorkflowAbandon&>(body).tag();
  for (const auto& call : std::views::values(calls_.open()))
    if (call.has_tag() && call.tag() == tag)
      return &call;
  return nullptr;
}

/// The retry of a dead letter comes from outside, and answers the call that was set aside.
void entity_actor::find_caller(const header& head, uint32_t number) {
  const auto letter = earlier_letter(head);
  const auto id = head.call != 0 ? head.call : letter.cause().call();
  const auto& from = head.call != 0 ? head.from : letter.cause().from();
  if (id == 0 || from.empty())
    return;
  caller_ = std::make_unique<IncomingCall>();
  caller_->set_from(from);
  caller_->set_id(id);
  caller_->set_message(number);
}

bool entity_actor::find_result(const header& head, const EntityReply& reply) {
  const auto* call = calls_.find(reply.call());
  if (!head.dead_letter.empty())
    result_ = std::make_unique<EntityReply>(reply);
  else if (call && call->request().number() == reply.outcome().reply().number()
           && (head.from_outside()
               || (head.from == call->to() && !(reply.has_overload() && may_wait(*call)))))
    take_result(*call, reply);
  if (result_ || !head.from_outside())
    return true;
  auto changes = effect_report();
  if (reply.call() != 0)
    changes->ended = reply.call();
  for (const auto& [id, open] : calls_.open())
    if (reply.call() == 0 && is_effect(open))
      changes->opened.push_back(open);
  changes->is_complete = reply.call() == 0;
  respond(outcome_kind::answered, {{}, OK, {}, {}, position_, true}, std::move(changes));
  return false;
}

void entity_actor::take_result(const OpenCall& call, EntityReply reply) {
  result_ = std::make_unique<EntityReply>(std::move(reply));
  result_->clear_tag();
  result_->clear_overload();
  if (call.has_tag())
    result_->set_tag(call.tag());
}

// -- deciding -------------------------------------------------------------------------------------

header entity_actor::header_for_handler(header head) const {
  // A sleep must not count from the beginning of a flow that has waited for days.
  if (kind_.workflow)
    head.time_ms = environment_->time->now_ms();
  if (caller_) {
    head.id = id_of(*caller_);
    head.call = caller_->id();
  }
  return head;
}

tl::expected<encoded_decision, refusal> entity_actor::decide_result(const header& head,
                                                                    uint32_t number) {
  if (!result_ && number == number_of<EffectsFail>)
    return refuse(NOT_FOUND, address_ + " has no pending call with this number.");
  if (!result_ || !result_->has_tag())
    return encoded_decision{};
  auto result = to_result(result_->outcome());
  result.tag = result_->tag();
  auto decided = entity_->take_reply(head, result);
  // Nobody waits for an answer to a result.
  if (decided)
    decided->deferred = false;
  return decided;
}

std::optional<refusal> entity_actor::check_calls(const encoded_decision& decided) const {
  size_t opened = 0;
  for (const auto& message : decided.messages) {
    if (!opens_call(message))
      continue;
    ++opened;
    if (const auto mistake = find_call_mistake(kind_, message, decided.ends_entity);
        !mistake.empty())
      return refusal{HANDLER_FAILED,
                     fmt::format("The entity type {} cannot call {}. {}", kind_.name,
                                 catalogue_data::find(message.number)->name, mistake)};
  }
  // A call or a result proves that the upgrade is finished, even if this node has not heard yet.
  if ((opened > 0 || (kind_.workflow && !decided.events.empty())) && !caller_ && !result_
      && !has_runtime_0_4(environment_->routes->revisions()))
    return needs_finished_upgrade("calls, effects and workflows");
  if (opened > 0 && calls_.open().size() + opened > max_open_calls + (result_ ? 1 : 0))
    return refusal{TOO_LARGE, fmt::format("An entity can wait for at most {} calls and effects. "
                                          "Wait until some of those of {} have ended.",
                                          max_open_calls, address_)};
  if (caller_ && decided.deferred && calls_.deferred().size() >= max_open_calls)
    return refusal{OVERLOADED, fmt::format("{} has {} unanswered calls. Call it again later.",
                                           address_, max_open_calls)};
  return std::nullopt;
}

// -- recording ------------------------------------------------------------------------------------

void entity_actor::add_replies(encoded_decision& decided, Record& record) const {
  if (caller_ && decided.deferred && !decided.ends_entity)
    *record.mutable_calls()->add_deferred() = *caller_;
  else if (caller_ && decided.deferred)
    decided.messages.push_back(outgoing_reply(*caller_, entity_deleted(address_), {}));
  else if (caller_)
    decided.messages.push_back(decided.refused ? outgoing_reply(*caller_, *decided.refused, {})
                                               : outgoing_reply(*caller_, {OK, {}}, decided.reply));
  decided.deferred = decided.deferred && !caller_;
  if (calls_.deferred().empty())
    return;
  std::set<const IncomingCall*> answered;
  for (const auto& late : decided.late_answers) {
    const auto* call = calls_.find_deferred(late.command);
    if (!call || !answered.insert(call).second)
      continue;
    decided.messages.push_back(outgoing_reply(*call, late.outcome, late.reply));
    *record.mutable_calls()->add_answered() = *call;
  }
  if (!decided.ends_entity)
    return;
  for (const auto& [id, call] : calls_.deferred())
    if (!answered.contains(&call))
      decided.messages.push_back(outgoing_reply(call, entity_deleted(address_), {}));
}

bool entity_actor::open_call(const header& head, const outgoing_message& message, Record& record,
                             std::vector<delivery>& out) const {
  if (!opens_call(message))
    return false;
  auto& call = *record.mutable_calls()->add_opened();
  call.set_id(calls_.last_id() + static_cast<uint64_t>(record.calls().opened_size()));
  call.mutable_request()->set_number(message.number);
  if (message.call)
    call.set_tag(message.call->tag);
  const auto to = receiver_of_call(*environment_->kinds, message);
  call.set_to(to.value_or(address_));
  if (!to) {
    const auto reply = reply_message(address_, call.id(), {message.number, {}, to.error()});
    add_outgoing(head, {number_of<EntityReply>, std::make_shared<const EntityReply>(reply)},
                 address_, 0, record, out);
    return true;
  }
  const auto now = environment_->time->read();
  if (is_effect(call)) {
    *call.mutable_request() = message_payload(message.number, *message.body);
    *call.mutable_flow() = message.flow ? *message.flow : flow_after(head);
    call.mutable_flow()->set_time_ms(now.now_ms);
    call.set_idempotency_key(idempotency_key(kind_, address_, call, *message.body));
  } else {
    add_outgoing(head, message, *to, call.id(), record, out);
  }
  if (!message.call || !kind_.has_timers)
    return true;
  const auto timeout = message.call->timeout;
  start_call_timer(timeout_timer(call.id()),
                   timeout.value_or(is_effect(call) ? no_timeout : default_call_timeout), now,
                   record);
  // An empty flow tells the default timeout from a chosen one; see `may_wait`.
  if (!timeout && !is_effect(call) && has_call_waits(environment_->routes->revisions()))
    call.mutable_flow();
  return true;
}

/// The call of a dead letter ended when it was set aside.
void entity_actor::end_call(const header& head, Record& record) const {
  const auto* call = result_ && head.dead_letter.empty() ? calls_.find(result_->call()) : nullptr;
  if (!call)
    return;
  auto& ended = *record.mutable_calls()->mutable_ended();
  ended.set_id(call->id());
  ended.set_code(result_->outcome().code());
  if (auto timer = timeout_timer(call->id());
      timers_.contains(timer) && record.used_deadline_ms() == 0)
    record.add_timer()->set_name(std::move(timer));
  if (ended.code() != OK && !call->has_tag())
    spdlog::warn("{} sent {}, which was refused: {}", address_, name_of_call(*call),
                 result_->outcome().text());
}

std::shared_ptr<effect_changes> entity_actor::apply_calls(const Record& record) {
  if (!record.has_calls() && !record.ends_entity() && !kind_.has_standing_effect)
    return nullptr;
  const auto had_effects = calls_.has_effects();
  calls_.apply(record.calls());
  if (!had_effects && !calls_.has_effects() && !kind_.has_standing_effect)
    return nullptr;
  if (record.ends_entity()) {
    auto none = std::make_shared<effect_changes>();
    none->is_complete = true;
    return none;
  }
  auto changes = effect_report();
  changes->ended = record.calls().ended().id();
  std::ranges::copy_if(record.calls().opened(), std::back_inserter(changes->opened), is_effect);
  return changes;
}

std::shared_ptr<effect_changes> entity_actor::effect_report() const {
  auto changes = std::make_shared<effect_changes>();
  changes->has_calls = calls_.has_effects();
  if (!ending_)
    changes->standing = standing_;
  return changes;
}

} // namespace touchline::actors
