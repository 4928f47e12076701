// HTTP/1.1 as the driver of a simulation needs it: one request or response for each connection.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::simulated {

/// A request or a response.
struct http_text {
  /// Such as "GET /readyz HTTP/1.1" or "HTTP/1.1 200 OK".
  std::string first_line;
  /// Names are in lower case. The values of a repeated header are separated by commas.
  std::map<std::string, std::string> headers = {};
  std::string body = {};

  /// A word of the first line, from 0.
  std::string word(size_t index) const;

  /// The status of a response.
  int status() const;
};

/// The first line and the headers as they are, with the empty line that ends them.
std::string write_http_head(const http_text& message);

/// Adds the body's length, and asks the peer to close the connection afterwards.
std::string write_http(const http_text& message);

/// Removes the first line and the headers from `bytes`. Empty while they are incomplete.
std::optional<http_text> cut_http_head(std::string_view& bytes);

/// Empty while `bytes` are incomplete. `has_ended` says that the peer sends no more.
std::optional<http_text> read_http(std::string_view bytes, bool has_ended);

} // namespace touchline::simulated
