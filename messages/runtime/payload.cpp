#include "messages/runtime/payload.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <utility>

namespace touchline {

std::unique_ptr<google::protobuf::Message> parse_reply(uint32_t number, const std::string& bytes) {
  const auto* info = catalogue_data::find(number);
  if (!info || !info->reply_descriptor)
    return nullptr;
  std::unique_ptr<google::protobuf::Message> reply{
    google::protobuf::MessageFactory::generated_factory()
      ->GetPrototype(info->reply_descriptor)
      ->New()};
  return reply->ParseFromString(bytes) ? std::move(reply) : nullptr;
}

std::unique_ptr<google::protobuf::Message> parse_payload(const Payload& payload) {
  return payload.is_reply() ? parse_reply(payload.number(), payload.body())
                            : parse_message(payload.number(), payload.body());
}

Payload message_payload(uint32_t number, const google::protobuf::Message& body) {
  Payload out;
  out.set_number(number);
  out.set_body(stable_bytes(body));
  return out;
}

Payload reply_payload(uint32_t number, std::string bytes) {
  Payload out;
  out.set_number(number);
  // An erasure could not search a reply of unknown type.
  if (const auto* info = catalogue_data::find(number); info && info->reply_descriptor)
    out.set_body(std::move(bytes));
  out.set_is_reply(true);
  return out;
}

ErrorCode stored_code(uint32_t code) {
  return ErrorCode_IsValid(static_cast<int>(code)) ? static_cast<ErrorCode>(code) : HANDLER_FAILED;
}

CallOutcome to_outcome(const actors::call_result& result) {
  CallOutcome out;
  out.set_code(static_cast<uint32_t>(result.outcome.code));
  out.set_text(storable_text(result.outcome.text.text()));
  if (out.text() == result.outcome.text.text())
    out.set_phrase(result.outcome.text.json());
  *out.mutable_reply() = reply_payload(result.number, result.reply);
  return out;
}

actors::call_result to_result(const CallOutcome& outcome) {
  return {outcome.reply().number(),
          {},
          {stored_code(outcome.code()), phrase::restored(outcome.text(), outcome.phrase())},
          outcome.reply().body()};
}

std::string storable_text(std::string text) {
  if (text.size() > max_stored_text_bytes) {
    auto end = max_stored_text_bytes;
    while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xc0U) == 0x80U)
      --end;
    text.replace(end, std::string::npos, "...");
  }
  if (!count_code_points(text))
    std::ranges::replace_if(
      text, [](unsigned char x) { return x >= 0x80U; }, '?');
  return text;
}

EntityReply reply_message(const std::string& caller, uint64_t call,
                          const actors::call_result& result) {
  auto reply = addressed_to<EntityReply>(caller);
  reply.set_call(call);
  *reply.mutable_outcome() = to_outcome(result);
  return reply;
}

} // namespace touchline
