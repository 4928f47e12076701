#include "messages/runtime/message_json.hpp"

#include "messages/runtime/payload.hpp"
#include "messages/runtime/redact.hpp"
#include "messages/runtime/workflows.hpp"
#include "touchline/detail/entity_adapter.hpp"

#include <google/protobuf/util/json_util.h>
#include <google/protobuf/util/type_resolver_util.h>

namespace touchline {

using nlohmann::json;

namespace {

/// Protobuf's own function prints a map in another order each time, which would change an ETag.
bool print_stable_json(const google::protobuf::Message& message,
                       const google::protobuf::util::JsonPrintOptions& options, std::string& out) {
  const auto& type = *message.GetDescriptor();
  const std::unique_ptr<google::protobuf::util::TypeResolver> types{
    google::protobuf::util::NewTypeResolverForDescriptorPool("type.googleapis.com",
                                                             type.file()->pool())};
  return google::protobuf::util::BinaryToJsonString(
           types.get(), "type.googleapis.com/" + std::string{type.full_name()},
           stable_bytes(message), &out, options)
    .ok();
}

/// Replaces the bytes of each payload in `shown`, the JSON of `message`, by their fields.
void expand_payloads(const google::protobuf::Message& message, json& shown) {
  if (const auto* payload = dynamic_cast<const Payload*>(&message)) {
    const auto* info = catalogue_data::find(payload->number());
    const auto inner = parse_payload(*payload);
    shown = {{payload->is_reply() ? "reply_to" : "name", info ? info->name : "?"},
             {"body", inner ? to_json(*inner) : json::object()}};
    return;
  }
  if (const auto* step = dynamic_cast<const WorkflowStep*>(&message))
    if (const auto* info = catalogue_data::find(step->message()))
      shown["message"] = info->name;
  const auto& values = *message.GetReflection();
  std::vector<const google::protobuf::FieldDescriptor*> fields;
  values.ListFields(message, &fields);
  for (const auto* field : fields) {
    if (!field->message_type())
      continue;
    auto& part = shown[field->name()];
    if (!field->is_repeated())
      expand_payloads(values.GetMessage(message, field), part);
    for (int i = 0; field->is_repeated() && i < values.FieldSize(message, field); ++i)
      expand_payloads(values.GetRepeatedMessage(message, field, i), part[static_cast<size_t>(i)]);
  }
}

} // namespace

json to_json(const google::protobuf::Message& message) {
  google::protobuf::util::JsonPrintOptions options;
  options.preserve_proto_field_names = true;
  std::string out;
  if (!print_stable_json(*redacted(message).message, options, out))
    return json::object();
  auto shown = json::parse(out);
  if (has_payloads(message))
    expand_payloads(message, shown);
  return shown;
}

std::string message_json(const google::protobuf::Message& message) {
  if (has_payloads(message))
    return to_json(message).dump();
  google::protobuf::util::JsonPrintOptions options;
  options.preserve_proto_field_names = true;
#if GOOGLE_PROTOBUF_VERSION >= 5026000
  options.always_print_fields_with_no_presence = true;
#else
  options.always_print_primitive_fields = true;
#endif
  std::string out;
  auto print
    = [&](const google::protobuf::Message& x) { return print_stable_json(x, options, out); };
  auto done = may_hold_secrets(*message.GetDescriptor()) ? print(*redacted(message).message)
                                                         : print(message);
  return done ? out : "{}";
}

json body_of(const answer& reply, const message_info& info) {
  const auto* type = info.reply_descriptor;
  if (!type)
    return nullptr;
  std::unique_ptr<google::protobuf::Message> body{
    google::protobuf::MessageFactory::generated_factory()->GetPrototype(type)->New()};
  if (!body->ParseFromString(reply.body))
    return nullptr;
  // `to_json` leaves out fields that are zero, and "{}" would look like no reply at all.
  if (reply.body.empty() && info.mode != message_mode::read)
    return json::parse(message_json(*body));
  return to_json(*body);
}

bool has_payloads(const google::protobuf::Message& message) {
  const auto* file = message.GetDescriptor()->file();
  return file == WorkflowState::descriptor()->file() || file == EntityReply::descriptor()->file();
}

} // namespace touchline
