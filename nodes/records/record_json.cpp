#include "nodes/records/record_json.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/message_json.hpp"
#include "messages/runtime/payload.hpp"

namespace touchline::nodes {

using nlohmann::json;

json record_json(const std::string& address, const Record& record, const fact_filter& filter) {
  const auto& kinds = actors::installed_kinds();
  auto name_of = [](uint32_t number) {
    const auto* message = catalogue_data::find(number);
    return message ? message->name : "?";
  };
  const auto& cause = record.cause();
  json out{{"position", record.position()},
           {"message", name_of(cause.message())},
           {"from", cause.from()},
           {"id", cause.id()},
           {"correlation", cause.correlation()},
           {"causation", cause.causation()},
           {"time_ms", cause.time_ms()},
           {"handled_ms", record.handled_ms()},
           {"node", record.node()},
           {"events", record.event_size()}};
  if (cause.has_by())
    out["by"] = {{"account", cause.by().account()},
                 {"role", Role_Name(cause.by().role())},
                 {"from", cause.by().from()}};
  if (!cause.traceparent().empty())
    out["traceparent"] = cause.traceparent();
  if (const auto* kind = kinds.find(kind_of(address))) {
    auto entity = kind->create();
    for (auto& event : record.event())
      if (auto fact = entity->event_message(event)) {
        if (filter)
          filter(*fact);
        out["facts"].push_back(touchline::to_json(*fact));
      }
  }
  for (auto& x : record.outgoing())
    out["sent"].push_back({{"message", name_of(x.message())}, {"to", x.to()}});
  for (const auto& x : record.calls().opened()) {
    out["calls"].push_back({{"call", x.id()}, {"message", name_of(x.request().number())}});
    if (x.to().empty())
      out["sent"].push_back({{"message", name_of(x.request().number())}, {"to", "effect"}});
  }
  if (const auto& ended = record.calls().ended(); ended.id() != 0)
    out["ended_call"] = {{"call", ended.id()}, {"result", error_name(stored_code(ended.code()))}};
  for (const auto& x : record.timer())
    out["timers"].push_back(x.due_ms() == 0 ? json{{"name", x.name()}, {"removed", true}}
                                            : json{{"name", x.name()}, {"due_ms", x.due_ms()}});
  if (record.ends_entity())
    out["ends_entity"] = true;
  if (!record.dead_letter().empty())
    out["dead_letter"] = record.dead_letter();
  return out;
}

json dead_letter_json(const DeadLetter& letter) {
  const auto* message = catalogue_data::find(letter.cause().message());
  return {{"id", letter.id()},
          {"to", letter.to()},
          {"message", message ? message->name : "?"},
          {"from", letter.cause().from()},
          {"command", letter.cause().id()},
          {"flow", letter.cause().correlation()},
          {"deadline_ms", letter.cause().deadline_ms()},
          {"error", letter.error()},
          {"attempts", letter.attempts()}};
}

json dead_letter_details(const DeadLetter& letter) {
  auto out = dead_letter_json(letter);
  if (auto body = parse_message(letter.cause().message(), letter.body()))
    out["body"] = touchline::to_json(*body);
  out["redacted"] = letter.redacted();
  return out;
}

} // namespace touchline::nodes
