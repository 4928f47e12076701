#include "league/files/tables/setting_rows.hpp"

#include "league/files/tables/column_names.hpp"
#include "league/files/vocabulary.hpp"
#include "league/names/listed_words.hpp"
#include "text/trimmed.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <charconv>
#include <map>
#include <utility>

namespace touchline::league {

namespace {

/// Each part of a setting's name is a place in a list, from 1, or else 0 and the name of a field.
using setting_path = std::vector<std::pair<std::size_t, std::string>>;

/// No text stands for a group of settings that all have their defaults.
nlohmann::json read_setting_value(std::string_view text) {
  if (text.empty())
    return nlohmann::json::object();
  auto value = nlohmann::json::parse(text, nullptr, false);
  if (value.is_primitive())
    return value;
  return std::string{text};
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
    out.push_back(name + " = " + setting_value_text(value));
    return;
  }
  const auto prefix = name.empty() ? name : name + '.';
  std::size_t count = 0;
  for (const auto& x : value.items())
    add_setting_lines(prefix + (value.is_array() ? std::to_string(++count) : x.key()), x.value(),
                      out);
}

/// Empty if the line is not a setting.
setting_path read_setting_path(std::string_view line) {
  const auto sign = line.find('=');
  auto name = trimmed(line.substr(0, sign));
  if (sign == std::string_view::npos
      || name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_.") != std::string_view::npos)
    return {};
  setting_path out;
  while (!name.empty()) {
    if (out.size() == max_setting_depth)
      return {};
    const std::string part{name.substr(0, name.find('.'))};
    name.remove_prefix(std::min(name.size(), part.size() + 1));
    std::size_t number = 0;
    std::from_chars(part.data(), part.data() + part.size(), number);
    out.emplace_back(number, number > 0 ? std::string{} : part);
  }
  return out;
}

/// False if it contradicts the settings before it, or leaves a gap in a list.
bool add_setting(nlohmann::json& all, const setting_path& path, std::string_view line) {
  auto* at = &all;
  for (const auto& [number, field] : path) {
    const auto fits = at->is_null() || (number > 0 ? at->is_array() : at->is_object());
    if (!fits || number > at->size() + 1)
      return false;
    at = number > 0 ? &(*at)[number - 1] : &(*at)[field];
  }
  const auto value = read_setting_value(trimmed(line.substr(line.find('=') + 1)));
  if (at->is_null())
    *at = value;
  return *at == value;
}

bool begins_like_setting(std::string_view cell) {
  return cell.starts_with("teams.") || cell.starts_with("rules.") || cell.starts_with("cup.")
         || cell.starts_with("promotion.");
}

/// The column with the most settings. A single one is somebody's note.
std::optional<std::size_t> find_settings_column(const text_table& table) {
  std::map<std::size_t, std::size_t> counts;
  for (const auto& row : table.rows)
    for (std::size_t i = 0; i < row.cells.size(); ++i)
      if (begins_like_setting(row.at(i)) && !read_setting_path(row.at(i)).empty())
        ++counts[i];
  const auto most = std::ranges::max_element(counts, {}, [](const auto& x) { return x.second; });
  return most == counts.end() || most->second == 1 ? std::nullopt : std::optional{most->first};
}

bool is_settings_title(std::string_view cell) {
  return !cell.empty() && has_entry(known_words{"season_rules", "headings"}, heading_key(cell));
}

phrase damaged_setting(std::size_t row) {
  return phrase("import.rule-row-damaged",
                "The season rule in row {row} cannot be read, contradicts another or follows one "
                "that is missing. Copy the rules from a new export, or delete all of their rows.",
                {{"row", row}});
}

} // namespace

std::vector<std::string> setting_lines(std::string_view json) {
  std::vector<std::string> out;
  if (const auto all = nlohmann::json::parse(json, nullptr, false); all.is_object())
    add_setting_lines({}, all, out);
  return out;
}

std::optional<phrase> take_setting_rows(text_table& table) {
  const auto found = table.columns.empty() ? find_settings_column(table) : std::nullopt;
  if (!found)
    return std::nullopt;
  const auto place = *found;
  std::multimap<setting_path, const table_row*> sorted;
  for (const auto& row : table.rows)
    if (auto path = read_setting_path(row.at(place)); !path.empty())
      sorted.emplace(std::move(path), &row);
    else if (begins_like_setting(row.at(place)))
      return damaged_setting(row.number);
  auto all = nlohmann::json::object();
  for (const auto& [path, row] : sorted)
    if (!add_setting(all, path, row->at(place)))
      return damaged_setting(row->number);
  table.exported = all.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  std::erase_if(table.rows, [place](const table_row& x) {
    return !read_setting_path(x.at(place)).empty() || is_settings_title(x.at(place));
  });
  return std::nullopt;
}

} // namespace touchline::league
