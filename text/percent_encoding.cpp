#include "text/percent_encoding.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <functional>

namespace touchline {

namespace {

bool is_unreserved(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-'
         || c == '.' || c == '_' || c == '~';
}

/// Takes the first parameter off a query, as it was sent.
std::string_view take_part(std::string_view& query) {
  auto part = query.substr(0, query.find('&'));
  query.remove_prefix(part.size() == query.size() ? part.size() : part.size() + 1);
  return part;
}

std::string without_parts(std::string_view query,
                          const std::function<bool(std::string_view part)>& is_out) {
  std::string out;
  while (!query.empty())
    if (auto part = take_part(query); !is_out(part))
      out.append(out.empty() ? "" : "&").append(part);
  return out;
}

/// As a form writes it.
std::optional<std::string> form_decoded(std::string_view text) {
  std::string spaced{text};
  std::ranges::replace(spaced, '+', ' ');
  return percent_decoded(spaced);
}

/// Whether search engines, networks and mailing programs add a parameter of this name.
bool is_mark(std::string_view name) {
  constexpr std::array marks{"_",      "_ga",    "_gl",     "_hsenc",       "_hsmi",  "dclid",
                             "fbclid", "gbraid", "gclid",   "igsh",         "igshid", "li_fat_id",
                             "mc_cid", "mc_eid", "msclkid", "mtm_campaign", "ttclid", "twclid",
                             "wbraid", "yclid"};
  return name.starts_with("utm_") || std::ranges::find(marks, name) != marks.end();
}

} // namespace

std::optional<std::string> percent_decoded(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      out += text[i];
      continue;
    }
    unsigned byte = 0;
    auto digits = text.substr(i + 1, 2);
    auto [stop, wrong] = std::from_chars(digits.data(), digits.data() + digits.size(), byte, 16);
    if (digits.size() != 2 || wrong != std::errc{} || stop != digits.data() + digits.size())
      return std::nullopt;
    out += static_cast<char>(byte);
    i += 2;
  }
  return out;
}

std::string percent_encoded(std::string_view text) {
  constexpr std::string_view digits = "0123456789ABCDEF";
  std::string out;
  out.reserve(text.size());
  for (char c : text) {
    if (is_unreserved(c)) {
      out += c;
      continue;
    }
    auto byte = static_cast<unsigned char>(c);
    out += '%';
    out += digits[byte >> 4U];
    out += digits[byte & 15U];
  }
  return out;
}

std::optional<std::vector<std::pair<std::string, std::string>>> query_parameters(
  std::string_view query) {
  std::vector<std::pair<std::string, std::string>> out;
  while (!query.empty()) {
    auto part = take_part(query);
    if (part.empty())
      continue;
    auto equals = part.find('=');
    auto name = form_decoded(part.substr(0, equals));
    auto value = form_decoded(equals == std::string_view::npos ? std::string_view{}
                                                               : part.substr(equals + 1));
    if (!name || !value || out.size() == max_query_parameters)
      return std::nullopt;
    out.emplace_back(std::move(*name), std::move(*value));
  }
  return out;
}

std::string take_parameter(std::string& query, std::string_view name) {
  std::string found;
  query = without_parts(query, [&](std::string_view part) {
    auto equals = part.find('=');
    const bool is_meant = equals != std::string_view::npos && part.substr(0, equals) == name;
    if (is_meant)
      found = form_decoded(part.substr(equals + 1)).value_or(std::string{});
    return is_meant;
  });
  return found;
}

std::string without_marks(std::string_view query) {
  return without_parts(
    query, [](std::string_view part) { return is_mark(part.substr(0, part.find('='))); });
}

} // namespace touchline
