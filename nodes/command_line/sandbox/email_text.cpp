#include "nodes/command_line/sandbox/email_text.hpp"

#include "text/text_table.hpp"

#include <sodium.h>
#include <strings.h>

#include <algorithm>
#include <charconv>

namespace touchline::sandbox {

namespace {

constexpr std::string_view line_end = "\r\n";

/// Removes the text up to and including `end` from `rest`, and returns what came before `end`.
std::string_view take_until(std::string_view& rest, std::string_view end) {
  const auto out = rest.substr(0, rest.find(end));
  rest.remove_prefix(std::min(rest.size(), out.size() + end.size()));
  return out;
}

/// Unfolded. The values of a repeated header are separated by commas.
std::string header_of(std::string_view headers, const std::string& name) {
  const auto start = name + ": ";
  std::string out;
  for (auto is_wanted = false; !headers.empty();) {
    const auto line = take_until(headers, line_end);
    if (line.starts_with(' ') || line.starts_with('\t')) {
      out += is_wanted ? line : "";
      continue;
    }
    const std::string found{line.substr(0, start.size())};
    is_wanted = ::strcasecmp(found.c_str(), start.c_str()) == 0;
    if (is_wanted)
      out.append(out.empty() ? "" : ", ").append(line.substr(start.size()));
  }
  return out;
}

std::string decode_words(std::string_view rest) {
  constexpr std::string_view opening = "=?UTF-8?B?";
  std::string out;
  while (!rest.empty()) {
    // A space between two encoded words is not part of the text.
    if (const auto plain = take_until(rest, opening); plain != " ")
      out += plain;
    const auto word = take_until(rest, "?=");
    std::string bytes(word.size(), '\0');
    size_t size = 0;
    if (!word.empty()
        && sodium_base642bin(reinterpret_cast<unsigned char*>(bytes.data()), bytes.size(),
                             word.data(), word.size(), nullptr, &size, nullptr,
                             sodium_base64_VARIANT_ORIGINAL)
             == 0)
      out.append(bytes, 0, size);
  }
  return out;
}

std::string decode_quoted_printable(std::string_view rest) {
  constexpr int hexadecimal = 16;
  std::string out;
  while (!rest.empty()) {
    out += take_until(rest, "=");
    const auto code = rest.substr(0, 2);
    rest.remove_prefix(code.size());
    // Anything else is the break of a long line.
    if (uint8_t byte = 0;
        std::from_chars(code.begin(), code.end(), byte, hexadecimal).ec == std::errc{})
      out += static_cast<char>(byte);
  }
  return out;
}

std::string first_part_of(std::string_view headers, std::string_view body) {
  if (header_of(headers, "Content-Type").starts_with("multipart/")) {
    body.remove_prefix(std::min(body.find("--"), body.size()));
    const auto boundary = std::string{line_end}.append(take_until(body, line_end));
    body = take_until(body, boundary);
    headers = take_until(body, "\r\n\r\n");
  }
  return header_of(headers, "Content-Transfer-Encoding") == "quoted-printable"
           ? decode_quoted_printable(body)
           : std::string{body};
}

} // namespace

readable_email read_email(std::string_view bytes) {
  const auto headers = take_until(bytes, "\r\n\r\n");
  readable_email out{reports::single_line(header_of(headers, "Delivered-To")),
                     reports::single_line(decode_words(header_of(headers, "Subject"))),
                     {}};
  auto text = first_part_of(headers, bytes);
  std::erase(text, '\r');
  for (std::string_view rest = text; !rest.empty();)
    out.text.append(reports::single_line(std::string{take_until(rest, "\n")})).append("\n");
  return out;
}

} // namespace touchline::sandbox
