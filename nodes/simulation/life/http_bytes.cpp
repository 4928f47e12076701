#include "nodes/simulation/life/http_bytes.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <sstream>

namespace touchline::simulated {

namespace {

constexpr std::string_view http_line_end = "\r\n";

/// Removes the first line from `bytes`. Empty if it is incomplete.
std::optional<std::string_view> cut_http_line(std::string_view& bytes) {
  const auto end = bytes.find(http_line_end);
  if (end == std::string_view::npos)
    return std::nullopt;
  const auto line = bytes.substr(0, end);
  bytes.remove_prefix(end + http_line_end.size());
  return line;
}

size_t http_number(std::string_view digits, int base) {
  size_t out = 0;
  std::from_chars(digits.begin(), digits.end(), out, base);
  return out;
}

std::optional<std::string> join_chunks(std::string_view bytes) {
  std::string out;
  while (const auto line = cut_http_line(bytes)) {
    const auto size = http_number(*line, 16);
    if (size == 0)
      return out;
    if (bytes.size() < size)
      break;
    out += bytes.substr(0, size);
    bytes.remove_prefix(size);
    cut_http_line(bytes);
  }
  return std::nullopt;
}

void add_http_header(http_text& message, std::string_view line) {
  const auto colon = std::min(line.find(':'), line.size());
  std::string name{line.substr(0, colon)};
  for (auto& letter : name)
    letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  auto& value = message.headers[name];
  value.append(value.empty() ? "" : ", ")
    .append(line.substr(std::min(line.find_first_not_of(" \t", colon + 1), line.size())));
}

std::optional<std::string> http_body(const http_text& head, std::string_view rest, bool has_ended) {
  if (head.headers.contains("transfer-encoding"))
    return join_chunks(rest);
  if (const auto at = head.headers.find("content-length"); at != head.headers.end()) {
    const auto size = http_number(at->second, 10);
    return rest.size() < size ? std::nullopt : std::optional{std::string{rest.substr(0, size)}};
  }
  if (!head.first_line.starts_with("HTTP/"))
    return "";
  return has_ended ? std::optional{std::string{rest}} : std::nullopt;
}

} // namespace

std::string http_text::word(size_t index) const {
  std::istringstream words{first_line};
  std::string out;
  for (size_t i = 0; i <= index; ++i)
    if (!(words >> out))
      return {};
  return out;
}

int http_text::status() const {
  return static_cast<int>(http_number(word(1), 10));
}

std::string write_http_head(const http_text& message) {
  auto out = message.first_line;
  for (const auto& [name, value] : message.headers)
    out.append(http_line_end).append(name).append(": ").append(value);
  return out.append(http_line_end).append(http_line_end);
}

std::string write_http(const http_text& message) {
  http_text head{message.first_line, message.headers};
  head.headers["connection"] = "close";
  head.headers["content-length"] = std::to_string(message.body.size());
  return write_http_head(head).append(message.body);
}

std::optional<http_text> cut_http_head(std::string_view& bytes) {
  auto line = cut_http_line(bytes);
  if (!line)
    return std::nullopt;
  http_text out{std::string{*line}};
  while ((line = cut_http_line(bytes)) && !line->empty())
    add_http_header(out, *line);
  return line ? std::optional{std::move(out)} : std::nullopt;
}

std::optional<http_text> read_http(std::string_view bytes, bool has_ended) {
  auto out = cut_http_head(bytes);
  if (!out)
    return std::nullopt;
  auto body = http_body(*out, bytes, has_ended);
  if (!body)
    return std::nullopt;
  out->body = std::move(*body);
  return out;
}

} // namespace touchline::simulated
