#include "nodes/records/message_json.hpp"

#include "messages/runtime/redact.hpp"

#include <google/protobuf/util/json_util.h>

namespace touchline::nodes {

using nlohmann::json;

json to_json(const google::protobuf::Message& message) {
  google::protobuf::util::JsonPrintOptions options;
  options.preserve_proto_field_names = true;
  std::string out;
  auto done
    = google::protobuf::util::MessageToJsonString(*redacted(message).message, &out, options);
  return done.ok() ? json::parse(out) : json::object();
}

std::string message_json(const google::protobuf::Message& message) {
  google::protobuf::util::JsonPrintOptions options;
  options.preserve_proto_field_names = true;
  options.always_print_primitive_fields = true;
  std::string out;
  auto print = [&](const google::protobuf::Message& x) {
    return google::protobuf::util::MessageToJsonString(x, &out, options).ok();
  };
  auto done = may_hold_secrets(*message.GetDescriptor()) ? print(*redacted(message).message)
                                                         : print(message);
  return done ? out : "{}";
}

json body_of(const answer& reply, const message_info& info) {
  const auto* type = info.reply_descriptor;
  // Without a body, a command is answered by its receipt, and a read by the default values.
  if (!type || (reply.body.empty() && info.mode != message_mode::read))
    return nullptr;
  std::unique_ptr<google::protobuf::Message> body{
    google::protobuf::MessageFactory::generated_factory()->GetPrototype(type)->New()};
  return body->ParseFromString(reply.body) ? to_json(*body) : json{};
}

} // namespace touchline::nodes
