#include "messages/runtime/header.hpp"

#include "messages/runtime/trace_context.hpp"

#include <utility>

namespace touchline {

std::string header::message_id() const {
  return from_outside() ? id : from + '#' + std::to_string(sequence);
}

std::string body_with_phrase(const answer& x) {
  return x.ok() || !x.body.empty() ? x.body : x.text.json();
}

void take_phrase_from_body(answer& x) {
  if (!x.ok() && x.body.starts_with(R"({"code":)"))
    x.text = phrase::restored(x.text.text(), std::exchange(x.body, {}));
}

Origin to_stored(const origin& x) {
  Origin stored;
  stored.set_account(x.account);
  stored.set_role(static_cast<Role>(x.role));
  stored.set_from(x.from);
  return stored;
}

origin to_origin(const Origin& stored) {
  return {stored.account(), stored.role(), stored.from()};
}

Cause to_cause(const header& x, uint32_t message) {
  Cause cause;
  cause.set_message(message);
  cause.set_id(x.id);
  cause.set_from(x.from);
  cause.set_sequence(x.sequence);
  cause.set_call(x.call);
  cause.set_correlation(x.correlation);
  cause.set_causation(x.causation);
  cause.set_time_ms(x.time_ms);
  cause.set_deadline_ms(x.deadline_ms);
  cause.set_traceparent(x.traceparent);
  if (x.by.is_known())
    *cause.mutable_by() = to_stored(x.by);
  return cause;
}

FlowHeader flow_after(const header& x) {
  FlowHeader result;
  result.set_correlation(x.correlation);
  result.set_causation(x.message_id());
  result.set_time_ms(x.time_ms);
  result.set_deadline_ms(x.deadline_ms);
  result.set_traceparent(traceparent_after(x.traceparent, x.message_id(), x.to));
  if (x.by.is_known())
    *result.mutable_by() = to_stored(x.by);
  return result;
}

header to_header(const Cause& cause, std::string to) {
  header x;
  x.to = std::move(to);
  x.from = cause.from();
  x.sequence = cause.sequence();
  x.id = cause.id();
  x.correlation = cause.correlation();
  x.causation = cause.causation();
  x.time_ms = cause.time_ms();
  x.deadline_ms = cause.deadline_ms();
  x.traceparent = cause.traceparent();
  x.by = to_origin(cause.by());
  return x;
}

} // namespace touchline
