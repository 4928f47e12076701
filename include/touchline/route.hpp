// Hand-written HTTP routes, for files, streams and HTML. See docs/developer/routes.md.
#pragma once

#include "touchline/query.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <string_view>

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
};

/// What a route's function returns.
using route_result = tl::expected<route_response, refusal>;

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
