#include "text/output_format.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace touchline {

std::optional<output_format> format_named(std::string_view name) {
  constexpr std::array<std::pair<std::string_view, output_format>, 3> all{
    {{"text", output_format::text}, {"json", output_format::json}, {"csv", output_format::csv}}};
  auto at = std::ranges::find(all, name, &std::pair<std::string_view, output_format>::first);
  return at == all.end() ? std::nullopt : std::optional{at->second};
}

namespace {

/// "-3", "+2.5": what begins as a formula does, and is none.
bool is_number(std::string_view text) {
  text.remove_prefix(text.starts_with('-') || text.starts_with('+') ? 1 : 0);
  auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  return !text.empty() && is_digit(text.front()) && is_digit(text.back())
         && std::ranges::all_of(text, [&](char c) { return is_digit(c) || c == '.'; });
}

/// Whether a spreadsheet would compute with it.
bool looks_like_formula(std::string_view text) {
  constexpr std::string_view beginnings = "=+-@\t\r";
  return text.size() > 1 && beginnings.find(text.front()) != std::string_view::npos
         && !is_number(text);
}

} // namespace

std::string csv_field(const std::string& plain) {
  auto text = looks_like_formula(plain) ? '\'' + plain : plain;
  if (text.find_first_of(",\"\r\n") == std::string::npos)
    return text;
  std::string out = "\"";
  for (char c : text)
    out += c == '"' ? std::string{"\"\""} : std::string(1, c);
  return out + '"';
}

} // namespace touchline
