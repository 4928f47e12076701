// The answer of a message as a response: 200, 201 with Location, 202 with the flow's URL.
#pragma once

#include "messages/runtime/header.hpp"
#include "nodes/front/api/route_table.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/front/http/packed_text.hpp"
#include "nodes/front/http/problem.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::front {

/// How the answer of a read is shown when it is not shown as JSON.
struct rendering {
  std::string content_type;
  /// The body, made of the answer; `stamp_ms` is when the record was made that it rests on, 0 when
  /// nobody needs it.
  std::function<tl::expected<std::string, problem>(const google::protobuf::Message& answer,
                                                   int64_t stamp_ms)>
    text;
  bool needs_stamp = false;
  /// What tells it from others of the same type.
  std::string variant = {};
};

/// An answer, and what it answers.
struct answered_operation {
  const route& what;
  const google::protobuf::Message& message;
  const answer& reply;
  const rendering* shown = nullptr;
  int64_t stamp_ms = 0;
};

/// The JSON of an answer, without secrets and unused account fields.
std::string answer_json(const google::protobuf::Message& body);

/// The URL that tells what became of a flow.
std::string flow_url(const std::string& id);

/// Where what a message made can be read: a GET of its context whose path ends with a key that the
/// message's own path does not have. Null when there is none: what it did is no thing of its own.
const route* find_made(const route& x, const route_table& routes);

/// The body of the response to a read, in the form that was asked for.
tl::expected<std::string, problem> text_of_read(const answered_operation& x);

/// The response of a command that was not refused. Warnings go into the header Touchline-Warning,
/// and into the body unless that is a Protobuf message, whose parsers reject unknown fields.
http_response response_of(const answered_operation& x, const route_table& routes,
                          const std::vector<std::string>& warnings = {});

/// The response to a read, with an ETag: to be kept and asked about each time, by a cache that
/// several share as well when everybody may read it.
http_response read_response(const packed_text& text, const http_request& request,
                            bool is_for_everybody);

} // namespace touchline::front
