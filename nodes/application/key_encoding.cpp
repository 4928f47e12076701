#include "nodes/application/key_encoding.hpp"

#include "storage/layout.hpp"
#include "touchline/view_key.hpp"

#include <algorithm>

namespace touchline {

namespace {

// Each part begins with a tag. A number is eight big-endian bytes. A text ends with the bytes 0 1,
// and a zero byte within it is written as 0 2.
constexpr char negative_tag = 1;
constexpr char number_tag = 2;
constexpr char text_tag = 3;
constexpr std::string_view text_terminator{"\0\1", 2};

/// Removes the first part, with its tag. It is empty at the end of the key.
std::string_view take_key_part(std::string_view& bytes) {
  if (bytes.empty() || bytes.front() == '\0')
    return {};
  const auto size = bytes.front() == text_tag
                      ? std::min(bytes.find(text_terminator), bytes.size()) + text_terminator.size()
                      : 1 + sizeof(uint64_t);
  if (size > bytes.size())
    return {};
  const auto part = bytes.substr(0, size);
  bytes.remove_prefix(size);
  return part;
}

} // namespace

view_key::view_key(std::string_view text) : bytes_{nodes::encoded_text_prefix(text)} {
  bytes_ += text_terminator;
}

view_key::view_key(std::initializer_list<view_key> parts) {
  for (const auto& part : parts)
    bytes_ += part.bytes_;
}

void view_key::add_number(bool is_negative, uint64_t bits) {
  bytes_ += is_negative ? negative_tag : number_tag;
  for (int shift = 56; shift >= 0; shift -= 8)
    bytes_ += static_cast<char>(bits >> shift);
}

namespace nodes {

std::size_t encoded_key_size(std::string_view bytes) {
  std::size_t size = 0;
  while (const auto part = take_key_part(bytes).size())
    size += part;
  return size;
}

std::optional<std::string> first_text_of_key(std::string_view bytes) {
  const auto part = take_key_part(bytes);
  if (!part.starts_with(text_tag))
    return std::nullopt;
  std::string text;
  for (std::size_t i = 1; i + text_terminator.size() < part.size(); i += part[i] == '\0' ? 2U : 1U)
    text += part[i];
  return text;
}

std::string encoded_text_prefix(std::string_view text) {
  std::string out(1, text_tag);
  for (const char c : text) {
    out += c;
    if (c == '\0')
      out += '\2';
  }
  return out;
}

std::string describe_key(std::string_view bytes) {
  std::string out;
  for (auto part = take_key_part(bytes); !part.empty(); part = take_key_part(bytes)) {
    if (!out.empty())
      out += ' ';
    if (const auto text = first_text_of_key(part))
      out.append("\"").append(*text).append("\"");
    else if (const auto bits = storage::read_big_endian(part.substr(1)); part.front() == number_tag)
      out += std::to_string(bits);
    else
      out += std::to_string(static_cast<int64_t>(bits));
  }
  return out;
}

} // namespace nodes

} // namespace touchline
