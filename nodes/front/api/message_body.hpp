// Requests as messages of the catalogue, and messages as JSON (Protobuf's mapping, with the field
// names of the .proto files).
#pragma once

#include "nodes/front/api/route_table.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/front/http/problem.hpp"

#include <tl/expected.hpp>

#include <memory>
#include <string>
#include <vector>

namespace google::protobuf {
class Message;
} // namespace google::protobuf

namespace touchline::front {

/// The message that a request stands for: its body as JSON, the fields of its path, and, for a
/// read, the parameters of its query. The problem names the field that is wrong: unknown, of
/// another type, not UTF-8, or another in the body than in the path. With `warnings`, omitted
/// zeros are accepted (nodes/records/needed_fields.hpp), unless the request has the header
/// "Prefer: handling=strict".
tl::expected<std::shared_ptr<google::protobuf::Message>, problem> read_message(
  const route_match& where, const http_request& request,
  std::vector<std::string>* warnings = nullptr);

/// The same for a hand-written route, into a message of any type. With `has_body` the fields are in
/// the body, otherwise in the query.
tl::expected<void, problem> read_fields(const path_match& where, const http_request& request,
                                        bool has_body, google::protobuf::Message& out,
                                        std::vector<std::string>* warnings = nullptr);

/// What is wrong with the Content-Type of a request, if it has a body: 415.
tl::expected<void, problem> check_content_type(const http_request& request);

/// The id of the command that a request sends: its Idempotency-Key, with or without the quotes of a
/// structured field, or a drawn one. The problem names the header.
tl::expected<std::string, problem> command_id(const http_request& request);

/// Whether a query may have this field of a read. A list is a parameter that is repeated.
bool may_be_parameter(const google::protobuf::FieldDescriptor& field);

} // namespace touchline::front
