#include "server/shared/email/header_text.hpp"

#include <date/tz.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <stdexcept>

#include <sodium.h>

namespace touchline::mail {

namespace {

/// RFC 2047, 2: a line with an encoded word has 76 characters at most. So many bytes of text become
/// 52 characters, which leaves room for the marks of the word and the name of the header.
constexpr std::size_t word_bytes = 39;
constexpr std::size_t line_characters = 76;

bool is_control(char c) {
  return static_cast<unsigned char>(c) < 0x20 || c == 0x7f;
}

bool begins_character(char c) {
  return (static_cast<unsigned char>(c) & 0xc0U) != 0x80U;
}

std::string encoded_word(std::string_view text) {
  std::string out(sodium_base64_encoded_len(text.size(), sodium_base64_VARIANT_ORIGINAL), '\0');
  sodium_bin2base64(out.data(), out.size(), reinterpret_cast<const unsigned char*>(text.data()),
                    text.size(), sodium_base64_VARIANT_ORIGINAL);
  // Without the zero at its end.
  out.pop_back();
  return "=?UTF-8?B?" + out + "?=";
}

/// Words on lines of their own; none ends in the middle of a character.
std::string encoded_words(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    auto length = std::min(word_bytes, text.size());
    while (length > 1 && length < text.size() && !begins_character(text[length]))
      --length;
    out += (out.empty() ? "" : "\r\n ") + encoded_word(text.substr(0, length));
    text.remove_prefix(length);
  }
  return out;
}

std::string without_controls(std::string_view text) {
  std::string out{text};
  std::ranges::replace_if(out, is_control, ' ');
  return out;
}

/// What stands for itself wherever a header has a text.
bool is_plain(std::string_view text, std::string_view reserved) {
  return text.find("=?") == std::string_view::npos && std::ranges::all_of(text, [reserved](char c) {
           return c >= ' ' && c <= '~' && reserved.find(c) == std::string_view::npos;
         });
}

} // namespace

std::string header_line(std::string_view name, std::string_view text) {
  const auto clean = without_controls(text);
  const auto begin = std::string{name} + ": ";
  return begin
         + (is_plain(clean, {}) && begin.size() + clean.size() <= line_characters
              ? clean
              : encoded_words(clean));
}

std::string address_line(std::string_view name, std::string_view person, std::string_view address) {
  const auto clean = without_controls(person);
  auto out = std::string{name} + ": ";
  // RFC 5322, 3.2.3: these would have to be quoted.
  const bool is_word
    = is_plain(clean, R"(()<>[]:;@\,.")") && out.size() + clean.size() <= line_characters;
  if (!clean.empty())
    out += (is_word ? clean : encoded_words(clean)) + "\r\n ";
  return out.append("<").append(address).append(">");
}

std::string date_text(int64_t time_ms, std::string_view time_zone) {
  const std::chrono::sys_seconds time{
    std::chrono::duration_cast<std::chrono::seconds>(std::chrono::milliseconds{time_ms})};
  constexpr const char* form = "%a, %d %b %Y %T %z";
  if (time_zone.empty())
    return date::format(form, time);
  try {
    return date::format(form, date::make_zoned(date::locate_zone(time_zone), time));
  } catch (const std::runtime_error&) {
    // This machine does not know it.
    return date::format(form, time);
  }
}

} // namespace touchline::mail
