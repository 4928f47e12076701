// What travels in front of every message of the catalogue, and the answer that comes back. The two,
// with the messages themselves, are the whole protocol between actors.
#pragma once

#include "messages/runtime/error.hpp"
#include "messages/runtime/record.pb.h"
#include "touchline/header.hpp"

#include <caf/type_id.hpp>

#include <cstdint>
#include <string>
#include <string_view>

namespace touchline {

/// `origin::from` of the commands that the command line sends.
inline constexpr std::string_view command_line_origin = "command line";

/// Longest address, in bytes: with a position it is the id of a dead letter, which has at most 240.
inline constexpr size_t max_address_bytes = 200;
/// Longest command id, in bytes.
inline constexpr size_t max_command_id_bytes = 128;
/// Largest message, in bytes of its Protobuf form.
inline constexpr size_t max_message_bytes = 1 << 20;

/// What `origin::from` begins with for requests over HTTP; the client's address follows.
inline constexpr std::string_view front_origin = "http ";

inline bool is_of_front(const origin& x) {
  return x.from.starts_with(front_origin);
}

/// The wire format of a header. `by` travels beside the body (nodes/cluster/peers/wire_origin.hpp).
template <class Inspector>
bool inspect(Inspector& f, header& x) {
  return f.object(x).fields(
    f.field("to", x.to), f.field("from", x.from), f.field("sequence", x.sequence),
    f.field("previous", x.previous), f.field("id", x.id), f.field("correlation", x.correlation),
    f.field("causation", x.causation), f.field("time_ms", x.time_ms),
    f.field("deadline_ms", x.deadline_ms), f.field("traceparent", x.traceparent),
    f.field("dead_letter", x.dead_letter), f.field("request", x.request));
}

/// The durable form of an origin, and back.
Origin to_stored(const origin& x);
origin to_origin(const Origin& stored);

/// The durable form of a header, without its receiver.
Cause to_cause(const header& x, uint32_t message);

/// The flow of whatever follows from the message with this header, and that the message caused it.
FlowHeader flow_after(const header& x);

/// The header of a message that is on its way again.
header to_header(const Cause& cause, std::string to);

/// How a message was answered. Released only when everything that it rests on is durable.
struct answer {
  /// Id of the command or read that it answers.
  std::string id;
  ErrorCode code = OK;
  /// One sentence for people when `code` is not OK.
  phrase text;
  /// The reply's Protobuf bytes, of the type that the catalogue names; empty for none.
  std::string body;
  /// Stream position of the record that the answer rests on.
  uint64_t position = 0;
  /// Whether the command had been handled before and this is its first answer again.
  bool repeated = false;
  /// `request` of the header that it answers.
  uint64_t request = 0;

  bool ok() const noexcept { return code == OK; }
};

/// The body as it is stored and sent to other nodes. A refusal's otherwise empty body carries the
/// code and parameters of its text, because released versions read no further field.
std::string body_with_phrase(const answer& x);

/// Reverses `body_with_phrase`.
void take_phrase_from_body(answer& x);

template <class Inspector>
bool inspect(Inspector& f, answer& x) {
  auto get = [&x] { return static_cast<uint32_t>(x.code); };
  auto set = [&x](uint32_t code) {
    if (!ErrorCode_IsValid(static_cast<int>(code)))
      return false;
    x.code = static_cast<ErrorCode>(code);
    return true;
  };
  const auto fields = [&](std::string& body) {
    return f.object(x).fields(f.field("id", x.id), f.field("code", get, set),
                              f.field("text", static_cast<std::string&>(x.text)),
                              f.field("body", body), f.field("position", x.position),
                              f.field("repeated", x.repeated), f.field("request", x.request));
  };
  if constexpr (Inspector::is_loading) {
    const auto loaded = fields(x.body);
    take_phrase_from_body(x);
    return loaded;
  } else {
    if (x.text.json().empty())
      return fields(x.body);
    auto body = body_with_phrase(x);
    return fields(body);
  }
}

} // namespace touchline

CAF_BEGIN_TYPE_ID_BLOCK(touchline_protocol, first_custom_type_id)
  CAF_ADD_TYPE_ID(touchline_protocol, (touchline::header))
  CAF_ADD_TYPE_ID(touchline_protocol, (touchline::answer))
CAF_END_TYPE_ID_BLOCK(touchline_protocol)
