#include "nodes/cluster/peers/program_view.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/record.pb.h"
#include "messages/runtime/redact.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace touchline::cluster {

namespace {

/// Events are all that is left of a record: messages and answers have the same again, and a hash
/// tells what it is made of to those who try.
void conceal_record(const Grant& who, TailRecord& x) {
  const auto& kinds = actors::installed_kinds();
  const auto* kind = kinds.find(kind_of(x.address()));
  Record record;
  if (!kind || !record.ParseFromString(x.record())) {
    x.clear_record();
    return;
  }
  auto entity = kind->create();
  for (auto& bytes : *record.mutable_event()) {
    auto fact = entity->event_message(bytes);
    if (fact)
      policy().filter_event(who, x.address(), *fact);
    bytes = fact ? redacted(*fact).message->SerializeAsString() : std::string{};
  }
  record.mutable_cause()->clear_by();
  for (auto& sent : *record.mutable_outgoing()) {
    sent.clear_body();
    if (sent.has_flow())
      sent.mutable_flow()->clear_by();
  }
  record.clear_timer();
  record.clear_calls();
  record.clear_answer();
  record.clear_late_answer();
  record.clear_command_hash();
  x.set_record(record.SerializeAsString());
}

} // namespace

origin origin_of_program(const origin& said, const Grant& who, bool may_do_all) {
  if (may_do_all && (!said.account.empty() || is_of_front(said)))
    return said;
  return {who.account(), who.role(),
          may_do_all && !said.from.empty() ? said.from : std::string{program_origin}};
}

void conceal_tail(const Grant& who, TailBatch& batch) {
  auto& records = *batch.mutable_record();
  auto is_hidden = [&who](TailRecord& x) {
    if (policy().sees_all(who, policy().tenant_of(x.address())))
      return false;
    if (!policy().may_follow(who, x.address()))
      return true;
    conceal_record(who, x);
    return false;
  };
  records.erase(std::remove_if(records.begin(), records.end(), is_hidden), records.end());
}

bool program_view::ask(header& head, const message_info& info,
                       const google::protobuf::Message& body, int64_t now_ms) {
  if (open_.size() >= max_)
    return false;
  open_.emplace_hint(
    open_.end(), ++last_,
    question{head.request, policy().filter_for(info, body), now_ms + patience_ms_});
  head.request = last_;
  return true;
}

bool program_view::take(answer& x, const Grant* who) {
  auto at = open_.find(x.request);
  if (at == open_.end())
    return false;
  const auto& asked = at->second;
  x.request = asked.request;
  if (who && x.ok() && asked.filter)
    asked.filter(*who, x.body);
  open_.erase(at);
  return true;
}

void program_view::expire(int64_t now_ms) {
  while (!open_.empty() && open_.begin()->second.until_ms <= now_ms)
    open_.erase(open_.begin());
}

} // namespace touchline::cluster
