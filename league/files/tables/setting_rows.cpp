#include "league/files/tables/setting_rows.hpp"

#include "league/files/tables/column_names.hpp"
#include "league/files/vocabulary.hpp"
#include "league/names/listed_words.hpp"
#include "text/trimmed.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <charconv>
#include <iterator>
#include <utility>

namespace touchline::league {

namespace {

constexpr std::string_view setting_sign = " =";

/// No text stands for a group of settings that all have their defaults.
nlohmann::json read_setting_value(std::string_view text) {
  if (text.empty())
    return nlohmann::json::object();
  const auto is_literal = text[0] != '{' && text[0] != '[' && nlohmann::json::accept(text);
  return is_literal ? nlohmann::json::parse(text) : nlohmann::json(std::string{text});
}

/// A text has quotation marks only if it would be misread without them.
std::string setting_value_text(const nlohmann::json& value) {
  if (value.is_structured())
    return {};
  if (!value.is_string())
    return value.dump();
  const auto& text = value.get_ref<const std::string&>();
  return read_setting_value(trimmed(text)) == value ? text : value.dump();
}

void add_setting_lines(const std::string& name, const nlohmann::json& value,
                       std::vector<std::string>& out) {
  if (!value.is_structured() || value.empty()) {
    out.push_back(name + std::string{setting_sign} + ' ' + setting_value_text(value));
    return;
  }
  const auto prefix = name.empty() ? name : name + '.';
  std::size_t count = 0;
  for (const auto& x : value.items())
    add_setting_lines(prefix + (value.is_array() ? std::to_string(++count) : x.key()), x.value(),
                      out);
}

/// Adds the setting if necessary. Null if its name does not fit the settings before it.
nlohmann::json* find_setting(nlohmann::json& all, std::string_view name) {
  auto* at = &all;
  for (std::size_t depth = 0; !name.empty(); ++depth) {
    const std::string part{name.substr(0, name.find('.'))};
    name.remove_prefix(std::min(name.size(), part.size() + 1));
    std::size_t number = 0;
    std::from_chars(part.data(), part.data() + part.size(), number);
    const auto fits = at->is_null() || (number > 0 ? at->is_array() : at->is_object());
    if (!fits || number > at->size() + 1 || depth == max_setting_depth)
      return nullptr;
    at = number > 0 ? &(*at)[number - 1] : &(*at)[part];
  }
  return at;
}

bool is_settings_title(const table_row& row) {
  return !row.at(0).empty() && row.at(1).empty()
         && has_entry(known_words{"season_rules", "headings"}, heading_key(row.at(0)));
}

} // namespace

std::vector<std::string> setting_lines(std::string_view json) {
  std::vector<std::string> out;
  if (const auto all = nlohmann::json::parse(json, nullptr, false); all.is_object())
    add_setting_lines({}, all, out);
  return out;
}

void take_setting_rows(text_table& table) {
  auto& rows = table.rows;
  const auto title = std::ranges::find_if(rows, is_settings_title);
  if (title == rows.end())
    return;
  auto all = nlohmann::json::object();
  auto end = std::next(title);
  for (; end != rows.end(); ++end) {
    const auto line = end->at(0);
    const auto sign = line.find(setting_sign);
    auto* setting
      = sign == std::string_view::npos ? nullptr : find_setting(all, line.substr(0, sign));
    if (setting == nullptr)
      break;
    *setting = read_setting_value(trimmed(line.substr(sign + setting_sign.size())));
  }
  // Somebody's own notes may have the same title.
  if (!all.contains("teams"))
    return;
  table.exported = all.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  rows.erase(title, end);
}

} // namespace touchline::league
