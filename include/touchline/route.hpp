// Hand-written HTTP routes, for files, streams and HTML. See docs/developer/routes.md.
#pragma once

#include "touchline/query.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace touchline {

/// Who may call a route. The gateway checks it before the route's function runs.
enum class permission : uint8_t {
  /// No token is needed or looked at.
  anyone,
  /// Any account, and with public reads a visitor, whose role is VIEWER. The function decides what
  /// the caller sees.
  reader,
  /// Any account. The function decides what it may do.
  signed_in,
  /// Accounts that may inspect the cluster.
  operators,
};

/// A parameter in the OpenAPI document. Its texts must outlive the application.
struct route_parameter {
  const char* name;
  /// "path", "query" or "header".
  const char* in;
  std::string_view description;
  const char* type = "string";
};

/// The schema of a JSON body in the OpenAPI document.
struct route_schema {
  /// Empty if there is no JSON body.
  std::string name = {};
  /// JSON Schema, as text. Empty for one of `route_api::messages`, or one that is defined
  /// elsewhere.
  std::string definition = {};
};

/// What the OpenAPI document says about a route besides its description. None of it is enforced.
struct route_api {
  /// Listed in this order, after those of `route_options`.
  std::vector<route_parameter> parameters = {};
  route_schema request = {};
  /// A media type that the body may have instead of JSON.
  std::string other_request_type = {};
  /// The status of a successful response.
  unsigned status = 200;
  route_schema response = {};
  /// The Protobuf messages that the schemas name.
  std::vector<const google::protobuf::Descriptor*> messages = {};
};

/// The declaration of a route.
struct route_options {
  /// The operation in OpenAPI, metrics and the log: lower-case letters, digits, hyphens and points.
  std::string name;
  permission allow = permission::operators;
  /// The media type of the response, such as "text/csv; charset=utf-8".
  std::string content_type = "text/html; charset=utf-8";
  /// One line. It makes the route part of the API: OpenAPI lists it, and query parameters that are
  /// not in `parameters` are refused. Leave it empty for a page.
  std::string description = {};
  /// The descriptions of the path and query parameters, and of the request headers, by name.
  std::map<std::string, std::string> parameters = {};
  std::map<std::string, std::string> headers = {};
  /// The media type that the body of a POST must have; empty for any.
  std::string request_type = {};
  query_pool pool = {};
  /// Runs the function on this queue of the gateway instead, **without a time limit**, so that a
  /// client is never told of a timeout while its commands are still being sent. "queries-NAME" is
  /// the queue of a pool. Later chunks of a stream still use `pool`.
  std::string queue = {};
  /// If false, no URL is refused: the function gets only the path's parameters, and `query`.
  bool parses_query = true;
  route_api api = {};
};

/// What a client sent. Treat all of it as untrusted.
struct route_request {
  /// The server as the client knows it, such as "https://shop.example"; empty if it is not valid.
  std::string base_url = {};
  /// From the path and the query, decoded. The query cannot repeat a parameter of the path.
  std::multimap<std::string, std::string> parameters = {};
  /// By name in lower case.
  std::map<std::string, std::string, std::less<>> headers = {};
  std::string body = {};
  /// Such as "POST". A route for GET also gets "HEAD".
  std::string method = {};
  /// The part of the URL after the question mark, not decoded.
  std::string query = {};
  /// The client's IP address, as far as trusted proxies report it.
  std::string client_address = {};
  /// The same for IPv4, and the first 64 bits for IPv6. Use it to limit requests.
  std::string client_network = {};

  /// The first value of a parameter; empty if there is none.
  std::string parameter(const std::string& name) const;

  /// The value of a header, whose name may have any case; empty if there is none.
  std::string header(std::string_view name) const;
};

/// The largest `stream_chunk`. A larger one fails the stream.
inline constexpr size_t max_chunk_bytes = size_t{4} << 20;

/// A part of a streamed body.
struct stream_chunk {
  std::string bytes = {};
  bool is_last = false;
  /// How long to wait before the next chunk, up to an hour. No thread is held meanwhile.
  std::chrono::milliseconds pause = {};
};

/// What a stream's function returns.
using chunk_result = tl::expected<stream_chunk, refusal>;

/// What a client gets.
struct route_response {
  std::string body = {};
  /// Continues the body. It is called for one chunk at a time, when the client has taken the
  /// previous one. It outlives the request and the first context, so it must capture by value.
  std::function<chunk_result(query_context&)> stream = {};
  /// Makes browsers save the body as a file with this name.
  std::string file_name = {};
  /// 200 to 599. Return a refusal for an error in the usual JSON form.
  unsigned status = 200;
  /// These replace the defaults for Content-Type, Cache-Control and Content-Security-Policy.
  std::map<std::string, std::string> headers = {};
  /// If false, the response gets no default Content-Type, Cache-Control or ETag.
  bool has_defaults = true;
};

/// What a route's function returns.
using route_result = tl::expected<route_response, refusal>;

/// A JSON text that no cache may keep.
route_response json_response(std::string json);

/// The usual JSON form of an error, for a route that adds to it or does not return a refusal.
route_response problem_response(const http_problem& why);

/// A body with an ETag, for any method: compressed if the client accepts that, or 304 if it has it.
route_response tagged_response(const route_request& request, std::string body,
                               std::string content_type);

/// A string field of a JSON object in a request's body.
struct body_field {
  const char* name;
  bool is_required;
  const char* description;
};

/// The fields that a body has.
struct body_values {
  std::map<std::string, std::string, std::less<>> all = {};

  /// Empty if the field is missing.
  std::string text(std::string_view name) const;
};

/// Reads a JSON object with these fields and no others. The problem names the field that is wrong.
tl::expected<body_values, http_problem> read_body(const route_request& request,
                                                  std::span<const body_field> fields);

/// Reads a JSON body into a message, with the checks that a command's body gets.
tl::expected<void, http_problem> read_body(const route_request& request,
                                           google::protobuf::Message& out);

/// The JSON Schema of a body with these fields, for `route_schema::definition`.
std::string schema_of_body(std::span<const body_field> fields);

/// Escapes text for an element or a quoted attribute of HTML or XML.
std::string escape_html(std::string_view text);

namespace detail {

struct route_definition {
  std::string method;
  std::string path;
  route_function run;
  route_options options;
};

} // namespace detail

} // namespace touchline
