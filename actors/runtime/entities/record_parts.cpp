#include "actors/runtime/entities/record_parts.hpp"

#include "actors/runtime/workflows/workflow_check.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/payload.hpp"
#include "messages/runtime/pseudonym.hpp"
#include "messages/runtime/queries.hpp"

#include <google/protobuf/message.h>

#include <utility>

namespace touchline::actors {

namespace {

/// A read is stored if an entity calls with it, and a workflow's status is the reply to one.
bool is_stored_read(const message_info& info) {
  return std::ranges::any_of(installed_kinds().all(), [&info](const entity_kind& kind) {
    return kind.workflow
             ? !is_for_built_in(info) && !info.aside && may_workflow_call(kind, info.number)
             : std::ranges::count(kind.calls, info.number) > 0;
  });
}

} // namespace

record_parts::record_parts(const std::string& address, stored_visitor visitor)
  : visitor_{std::move(visitor)} {
  const auto kind = kind_of(address);
  if (const auto* found = installed_kinds().find(kind))
    prototype_ = found->create();
  if (const auto event = prototype_ ? prototype_->event_message({}) : nullptr)
    event_type_ = event->GetDescriptor();
  if (address.starts_with(account_address({})))
    owner_ = address.substr(kind.size() + 1);
}

bool record_parts::visit(Record& record) {
  auto is_changed = false;
  for (auto& event : *record.mutable_event())
    if (is_wanted(event_type_, event))
      is_changed |= visit_body(prototype_ ? prototype_->event_message(event) : nullptr, event);
  for (auto& sent : *record.mutable_outgoing())
    if (const auto* info = catalogue_data::find(sent.message());
        !info || is_wanted(info->descriptor, sent.body()))
      is_changed |= visit_body(parse_message(sent.message(), sent.body()), *sent.mutable_body());
  is_changed |= record.has_calls() && visit(*record.mutable_calls());
  if (record.deferred())
    deferred_[record.cause().id()] = record.cause().message();
  if (record.has_answer())
    is_changed |= visit_answer(record.cause().message(), *record.mutable_answer());
  for (auto& late : *record.mutable_late_answer()) {
    const auto command = deferred_.extract(late.id());
    is_changed |= visit_answer(command ? command.mapped() : 0, *late.mutable_answer());
  }
  return is_changed;
}

bool record_parts::visit(CallChanges& calls) {
  auto is_changed = false;
  for (auto& call : *calls.mutable_opened())
    if (!call.request().body().empty())
      is_changed
        |= visit_body(parse_payload(call.request()), *call.mutable_request()->mutable_body());
  return is_changed;
}

bool record_parts::visit(DeadLetter& letter) {
  const auto is_changed
    = visit_body(parse_message(letter.cause().message(), letter.body()), *letter.mutable_body());
  return visitor_.text(FREE_TEXT, *letter.mutable_error()) || is_changed;
}

bool record_parts::visit_state(const std::string& state) {
  if (!prototype_ || !is_wanted(prototype_->state_message().GetDescriptor(), state))
    return false;
  const std::unique_ptr<google::protobuf::Message> copy{prototype_->state_message().New()};
  return copy->ParseFromString(state) && visit_parts(*copy, owner_, visitor_.part);
}

bool record_parts::is_wanted(const google::protobuf::Descriptor* type,
                             std::string_view bytes) const {
  return !type || !visitor_.wants || visitor_.wants(*type, bytes);
}

bool record_parts::visit_body(std::unique_ptr<google::protobuf::Message> message,
                              std::string& bytes) {
  if (!message)
    return visitor_.text(DERIVED_TEXT, bytes);
  if (!visit_parts(*message, owner_, visitor_.part))
    return false;
  bytes = stable_bytes(*message);
  return true;
}

bool record_parts::visit_answer(uint32_t number, StoredAnswer& answer) {
  const auto is_changed
    = !answer.text().empty() && visitor_.text(FREE_TEXT, *answer.mutable_text());
  const auto* info = answer.code() == OK ? catalogue_data::find(number) : nullptr;
  if (answer.body().empty() || (info && !is_wanted(info->reply_descriptor, answer.body())))
    return is_changed;
  // The body of a refusal is its text as a phrase.
  auto reply = answer.code() == OK ? parse_reply(number, answer.body()) : nullptr;
  return visit_body(std::move(reply), *answer.mutable_body()) || is_changed;
}

std::set<std::string> unclassified_stored_fields() {
  std::set<std::string> out;
  for (const auto& kind : installed_kinds().all()) {
    const auto example = kind.create();
    add_unclassified_fields(*example->state_message().GetDescriptor(), out);
    if (const auto event = example->event_message({}))
      add_unclassified_fields(*event->GetDescriptor(), out);
  }
  for (const auto& info : catalogue_data::messages()) {
    if (is_query(info) || (info.mode == message_mode::read && !is_stored_read(info)))
      continue;
    add_unclassified_fields(*info.descriptor, out);
    if (info.reply_descriptor)
      add_unclassified_fields(*info.reply_descriptor, out);
  }
  return out;
}

} // namespace touchline::actors
