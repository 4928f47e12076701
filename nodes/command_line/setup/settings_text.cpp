#include "nodes/command_line/setup/settings_text.hpp"

#include <caf/config_value.hpp>

#include <algorithm>
#include <array>
#include <cctype>
#include <cstdint>
#include <map>
#include <utility>

namespace touchline::nodes {

namespace {

/// In the largest unit that needs no fraction, which the parser would refuse.
std::string timespan_setting(caf::timespan span) {
  constexpr std::array<std::pair<int64_t, const char*>, 5> units{{{3'600'000'000'000, "h"},
                                                                  {60'000'000'000, "min"},
                                                                  {1'000'000'000, "s"},
                                                                  {1'000'000, "ms"},
                                                                  {1'000, "us"}}};
  for (auto [nanoseconds, unit] : units)
    if (span.count() % nanoseconds == 0)
      return std::to_string(span.count() / nanoseconds) + unit;
  return std::to_string(span.count()) + "ns";
}

std::string key_setting(const std::string& key) {
  const auto is_plain = std::ranges::all_of(
    key, [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_'; });
  return is_plain ? key : quoted_setting(key);
}

// The recursion ends at `max_configuration_depth`, beyond which no file is parsed.
// NOLINTBEGIN(misc-no-recursion)

std::string value_setting(const caf::config_value& value) {
  if (const auto* text = caf::get_if<std::string>(&value))
    return quoted_setting(*text);
  if (const auto* span = caf::get_if<caf::timespan>(&value))
    return timespan_setting(*span);
  std::string out;
  if (const auto* list = caf::get_if<caf::config_value::list>(&value)) {
    for (auto& x : *list)
      out += (out.empty() ? "" : ", ") + value_setting(x);
    return '[' + out + ']';
  }
  if (const auto* entries = caf::get_if<caf::settings>(&value)) {
    for (auto& [key, x] : *entries)
      out += (out.empty() ? "" : ", ") + key_setting(key) + " = " + value_setting(x);
    return '{' + out + '}';
  }
  return to_string(value);
}

std::string entry_setting(const std::string& key, const caf::config_value& value, size_t depth) {
  const std::string indent(2 * depth, ' ');
  const auto* entries = caf::get_if<caf::settings>(&value);
  if (!entries)
    return indent + key_setting(key) + " = " + value_setting(value) + '\n';
  auto out = '\n' + indent + key_setting(key) + " {\n";
  for (auto& [name, x] : *entries)
    out += entry_setting(name, x, depth + 1);
  return out + indent + "}\n";
}

void flatten_setting(const std::string& path, const caf::config_value& value,
                     std::map<std::string, std::string>& out) {
  if (const auto* entries = caf::get_if<caf::settings>(&value)) {
    const auto prefix = path.empty() ? path : path + '.';
    for (auto& [key, x] : *entries)
      flatten_setting(prefix + key, x, out);
  } else if (const auto* list = caf::get_if<caf::config_value::list>(&value)) {
    for (size_t i = 0; i < list->size(); ++i)
      flatten_setting(path + '[' + std::to_string(i + 1) + ']', (*list)[i], out);
  } else {
    out[path] = value_setting(value);
  }
}

// NOLINTEND(misc-no-recursion)

} // namespace

std::string quoted_setting(std::string_view text) {
  std::string out = "\"";
  for (auto c : text) {
    if (c == '"' || c == '\\' || c == '\n')
      out += '\\';
    out += c == '\n' ? 'n' : c;
  }
  return out + '"';
}

std::string other_settings(const caf::settings& file, const std::string& section,
                           std::initializer_list<std::string_view> except, size_t depth) {
  const auto* entries = &file;
  if (!section.empty()) {
    const auto at = file.find(section);
    entries = at == file.end() ? nullptr : caf::get_if<caf::settings>(&at->second);
  }
  std::string out;
  if (entries)
    for (auto& [key, value] : *entries)
      if (std::ranges::find(except, key) == except.end())
        out += entry_setting(key, value, depth);
  return out;
}

std::vector<std::string> changed_settings(const caf::settings& before, const caf::settings& after) {
  std::map<std::string, std::string> old_values;
  std::map<std::string, std::string> new_values;
  flatten_setting({}, caf::config_value{before}, old_values);
  flatten_setting({}, caf::config_value{after}, new_values);
  std::vector<std::string> out;
  for (auto& [key, value] : old_values) {
    const auto at = new_values.find(key);
    if (at == new_values.end() || at->second != value)
      out.emplace_back(key).append(": ").append(value).append(" -> ").append(
        at == new_values.end() ? "not set" : at->second);
  }
  return out;
}

} // namespace touchline::nodes
