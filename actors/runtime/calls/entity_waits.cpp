// The part of an entity's actor that lets calls wait for an overloaded receiver, as the caller and
// as the receiver. See docs/adr/0144-calls-wait-for-overloaded-receivers.md.
#include "actors/runtime/calls/call_retries.hpp"
#include "actors/runtime/entities/entity_actor.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/payload.hpp"
#include "touchline/detail/workflow_context.hpp"

#include <xxhash.h>

#include <algorithm>

namespace touchline::actors {

namespace {

/// Null unless the body is such a message. It is faster than a failing `dynamic_cast`.
template <class Message>
const Message* body_as(const Record& record, const google::protobuf::Message& body) {
  return record.cause().message() == number_of<Message> ? dynamic_cast<const Message*>(&body)
                                                        : nullptr;
}

template <class Message>
outgoing_message about_call(const std::string& to, uint64_t call) {
  auto message = addressed_to<Message>(to);
  message.set_call(call);
  return {number_of<Message>, std::make_shared<const Message>(std::move(message))};
}

bool is_retry_timer(const std::string& name) {
  return name == retry_timer(call_of_timer(name));
}

} // namespace

bool entity_actor::is_wait_step(uint32_t number, const google::protobuf::Message& body) const {
  if (number == number_of<EntityReply>)
    return !result_ && dynamic_cast<const EntityReply&>(body).has_overload();
  if (fired_)
    return is_retry_timer(*fired_);
  return number == number_of<CallInvite> || number == number_of<CallWithdraw>;
}

// -- the caller -----------------------------------------------------------------------------------

/// Of the calls with a timer, only those with the default timeout have a flow.
bool entity_actor::may_wait(const OpenCall& call) const {
  return call.has_flow() || !timers_.contains(timeout_timer(call.id()));
}

void entity_actor::update_own_waits(const header& head, const google::protobuf::Message& body,
                                    Record& record, std::vector<delivery>& out) const {
  const auto* ended = result_ && head.dead_letter.empty() ? calls_.find(result_->call()) : nullptr;
  if (const auto* reply = body_as<EntityReply>(record, body);
      reply && reply->has_overload() && !head.from_outside()) {
    if (const auto* call = calls_.find(reply->call());
        call && !ended && call->to() == head.from
        && call->request().number() == reply->overload().request().number())
      begin_wait(head, *call, reply->overload(), record);
    else if (!reply->overload().is_unlisted())
      withdraw(head, head.from, reply->call(), record, out);
  } else if (const auto* invitation = body_as<CallInvite>(record, body)) {
    if (const auto* call = calls_.find(invitation->call()); call && call->to() == head.from)
      send_again(head, call->id(), record, out);
  } else if (fired_ && is_retry_timer(*fired_)) {
    send_again(head, call_of_timer(*fired_), record, out);
  } else if (ended && has_waited(*ended) && timers_.contains(retry_timer(ended->id()))) {
    record.add_timer()->set_name(retry_timer(ended->id()));
    withdraw(head, ended->to(), ended->id(), record, out);
  }
  if (record.ends_entity())
    for (const auto& [id, call] : calls_.open())
      if (has_waited(call) && &call != ended)
        withdraw(head, call.to(), id, record, out);
}

void entity_actor::begin_wait(const header& head, const OpenCall& call,
                              const CallOverload& overload, Record& record) const {
  const auto now = environment_->time->read();
  std::chrono::milliseconds waited{0};
  if (has_waited(call)) {
    waited = std::chrono::milliseconds{now.now_ms - call.flow().time_ms()};
  } else {
    auto& waiting = *record.mutable_calls()->add_opened() = call;
    waiting.mutable_request()->set_body(overload.request().body());
    *waiting.mutable_flow() = flow_after(head);
    waiting.mutable_flow()->set_time_ms(now.now_ms);
    // The call may wait for longer than its flow's client does.
    waiting.mutable_flow()->clear_deadline_ms();
    environment_->metrics->call_waits->inc();
  }
  const auto seed = XXH3_64bits_withSeed(address_.data(), address_.size(), record.position());
  start_call_timer(retry_timer(call.id()), retry_delay(waited, overload, seed), now, record);
}

/// Does nothing if the call is on its way. A loaded call to another tenant is not sent, because
/// the cluster that it was copied from may have done so.
void entity_actor::send_again(const header& head, uint64_t id, Record& record,
                              std::vector<delivery>& out) const {
  const auto* call = calls_.find(id);
  if (!call || !has_waited(*call) || !timers_.contains(retry_timer(id)))
    return;
  if (!fired_)
    record.add_timer()->set_name(retry_timer(id));
  if (call->is_loaded())
    return;
  const auto& request = call->request();
  outgoing_message message{request.number(), parse_message(request.number(), request.body())};
  // This program no longer has the message, so the call ends by its timeout or by an operator.
  if (!message.body)
    return;
  auto flow = call->flow();
  // The receiver's handler takes the flow's time for the present.
  flow.set_time_ms(environment_->time->now_ms());
  message.flow = std::make_shared<const FlowHeader>(std::move(flow));
  add_outgoing(head, message, call->to(), id, record, out);
  environment_->metrics->call_retries->inc();
}

void entity_actor::withdraw(const header& head, const std::string& to, uint64_t id, Record& record,
                            std::vector<delivery>& out) const {
  add_outgoing(head, about_call<CallWithdraw>(to, id), to, 0, record, out);
}

// -- the receiver ---------------------------------------------------------------------------------

/// Callers from before `workflow_for` rely on getting a handler's own refusal. A workflow refuses
/// its start with its own failure, and any other message only when its queue is full.
bool entity_actor::lets_caller_wait(uint32_t number, const refusal& why) const {
  if (!caller_ || why.code != OVERLOADED)
    return false;
  // A waiting list proves that the upgrade is finished, even if this node has not heard yet.
  if (calls_.waiting_list().empty() && !has_call_waits(environment_->routes->revisions()))
    return false;
  if (has_no_room_)
    return true;
  if (kind_.workflow)
    return number != kind_.workflow->start;
  const auto* caller = environment_->kinds->find(kind_of(caller_->from()));
  return caller && caller->workflow && caller->workflow->is_workflow_for;
}

void entity_actor::turn_away(const header& head, uint32_t number,
                             const google::protobuf::Message& body, const refusal& why) {
  const auto caller = std::exchange(caller_, nullptr);
  const auto listed = calls_.waiting_list().size();
  const auto is_listed = calls_.is_listed(*caller);
  auto reply = reply_message(caller->from(), caller->id(), {number, {}, why});
  auto& overload = *reply.mutable_overload();
  *overload.mutable_request() = message_payload(number, body);
  overload.set_others(static_cast<uint32_t>(listed - (is_listed ? 1 : 0)));
  overload.set_is_unlisted(!is_listed && listed >= max_listed_calls);
  if (overload.is_unlisted())
    environment_->metrics->call_list_overflows->inc();
  else if (!is_listed)
    to_list_ = std::make_unique<IncomingCall>(list_entry(caller->from(), caller->id()));
  invited_ -= std::min<size_t>(invited_, 1);
  encoded_decision refused;
  refused.messages.push_back(
    {number_of<EntityReply>, std::make_shared<const EntityReply>(std::move(reply))});
  record(head, number, body, std::move(refused));
}

void entity_actor::update_waiting_list(const header& head, const google::protobuf::Message& body,
                                       Record& record, std::vector<delivery>& out) {
  if (const auto entry = std::exchange(to_list_, nullptr)) {
    *record.mutable_calls()->add_deferred() = *entry;
    return;
  }
  if (calls_.waiting_list().empty()) {
    invited_ = 0;
    return;
  }
  std::optional<IncomingCall> leaving;
  if (caller_)
    leaving = list_entry(caller_->from(), caller_->id());
  else if (const auto* withdrawal = body_as<CallWithdraw>(record, body))
    leaving = list_entry(head.from, withdrawal->call());
  const auto was_listed = leaving && calls_.is_listed(*leaving);
  // A call that comes, or is withdrawn after its invitation, passes its turn on.
  const auto passes_turn = caller_ || (leaving && !was_listed);
  if (passes_turn)
    invited_ -= std::min<size_t>(invited_, 1);
  const auto may_have_room = passes_turn || record.event_size() > 0
                             || record.calls().answered_size() > 0 || record.ends_entity();
  auto invitations = may_have_room ? count_invitations(record) : 0;
  if (was_listed)
    *record.mutable_calls()->add_answered() = *leaving;
  for (const auto& entry : calls_.waiting_list()) {
    if (invitations == 0)
      break;
    if (was_listed && entry.id() == leaving->id() && entry.from() == leaving->from())
      continue;
    add_outgoing(head, about_call<CallInvite>(entry.from(), entry.id()), entry.from(), 0, record,
                 out);
    if (!record.ends_entity())
      *record.mutable_calls()->add_answered() = entry;
    --invitations;
    ++invited_;
  }
}

/// Each answer frees one place. Any other change may have made room in a handler's or a workflow's
/// queue, so one call is invited to find out, and if it gets in, the next.
size_t entity_actor::count_invitations(const Record& record) const {
  if (record.ends_entity())
    return max_listed_calls;
  const auto answered = static_cast<size_t>(record.calls().answered_size());
  const auto taken = calls_.deferred().size() + static_cast<size_t>(record.calls().deferred_size())
                     - answered + invited_;
  const auto wanted = std::max<size_t>(answered, invited_ == 0 ? 1 : 0);
  return std::min(wanted, max_open_calls - std::min(taken, max_open_calls));
}

} // namespace touchline::actors
