#include "nodes/front/http/http_reading.hpp"

#include <boost/beast/core/error.hpp>
#include <boost/beast/http/error.hpp>

namespace touchline::front {

namespace beast = boost::beast;
namespace http = beast::http;

namespace {

constexpr unsigned bad_request = 400;
/// As Boost.Beast writes versions.
constexpr unsigned http_1_1 = 11;

std::optional<problem> check_host(const http::request_header<>& head) {
  if (head.version() < http_1_1 || head.count(http::field::host) == 1)
    return std::nullopt;
  problem out;
  out.status = bad_request;
  out.detail = "The request must have exactly one Host header, such as \"Host: example.org\".";
  out.field = "Host";
  return out;
}

/// Where a host stands before the path, as proxies write it (RFC 9112, 3.2.2), what is behind it.
std::string path_and_query(std::string_view target) {
  for (std::string_view scheme : {"http://", "https://"}) {
    const auto begin = target.substr(0, scheme.size());
    if (!beast::iequals({begin.data(), begin.size()}, {scheme.data(), scheme.size()}))
      continue;
    auto end = target.find_first_of("/?", scheme.size());
    auto rest = end == std::string_view::npos ? std::string_view{} : target.substr(end);
    return (rest.starts_with('/') ? "" : "/") + std::string{rest};
  }
  return std::string{target};
}

} // namespace

void set_limits(request_parser& parser, const server_limits& limits) {
  parser.header_limit(static_cast<uint32_t>(limits.header_bytes));
  parser.body_limit(limits.body_bytes);
}

std::optional<problem> check_head(const request_parser& parser) {
  const auto& head = parser.get();
  const auto coding = head.find(http::field::transfer_encoding);
  if (coding == head.end()
      || (head.version() >= http_1_1 && beast::iequals(coding->value(), "chunked")))
    return check_host(head);
  problem out;
  out.status = bad_request;
  out.detail = "This Transfer-Encoding is not supported. Send a Content-Length, or use \"chunked\" "
               "with HTTP/1.1.";
  out.field = "Transfer-Encoding";
  return out;
}

http_request to_request(http::request<http::string_body>&& read, const std::string& peer) {
  http_request out;
  out.method = std::string{read.method_string()};
  out.path = path_and_query({read.target().data(), read.target().size()});
  if (auto question = out.path.find('?'); question != std::string::npos) {
    out.query = out.path.substr(question + 1);
    out.path.resize(question);
  }
  for (auto& field : read) {
    auto name = std::string{field.name_string()};
    for (auto& c : name)
      c = c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
    auto& value = out.headers[name];
    if (!value.empty())
      value += ", ";
    value.append(field.value().data(), field.value().size());
  }
  out.body = std::move(read.body());
  out.peer = peer;
  return out;
}

problem problem_of_bytes(const boost::system::error_code& wrong, const server_limits& limits) {
  problem out;
  out.status = bad_request;
  out.detail = "This is not a valid HTTP/1.1 request (" + wrong.message() + ").";
  if (wrong == http::error::header_limit) {
    constexpr unsigned header_too_large = 431;
    out.status = header_too_large;
    out.code = TOO_LARGE;
    out.detail = "The request headers are too large. This server accepts at most "
                 + std::to_string(limits.header_bytes) + " bytes.";
  } else if (wrong == http::error::body_limit) {
    out.status = 0;
    out.code = TOO_LARGE;
    out.detail = phrase("http.too-large",
                        "The file or request is too large. This server accepts at most {most} KiB.",
                        {{"most", limits.body_bytes >> 10}});
  } else if (wrong == beast::error::timeout) {
    constexpr unsigned request_timeout = 408;
    out.status = request_timeout;
    out.code = DEADLINE_EXCEEDED;
    out.detail = phrase(
      "http.request-timeout",
      "The request took too long to reach the server. Check your connection and try again.");
  }
  return out;
}

} // namespace touchline::front
