#include "nodes/configuration/settings_file.hpp"

#include "actors/runtime/runtime.hpp"
#include "text/text_encoding.hpp"

#include <caf/actor_system_config.hpp>
#include <caf/message.hpp>
#include <caf/pec.hpp>

#include <algorithm>
#include <fstream>
#include <iostream>
#include <iterator>
#include <sstream>

namespace touchline::nodes {

namespace {

/// What CAF's parser stumbled over, as a part of a sentence.
std::string syntax_error(const caf::error& error) {
  switch (static_cast<caf::pec>(error.code())) {
    case caf::pec::unexpected_eof:
      return "unexpected end of file (a brace or bracket is still open)";
    case caf::pec::unexpected_character:
      return "unexpected character";
    case caf::pec::unexpected_newline:
      return "incomplete entry";
    case caf::pec::invalid_escape_sequence:
      return "invalid escape sequence";
    case caf::pec::timespan_overflow:
    case caf::pec::integer_overflow:
    case caf::pec::integer_underflow:
    case caf::pec::exponent_overflow:
    case caf::pec::exponent_underflow:
      return "number out of range";
    case caf::pec::fractional_timespan:
      return "fractional duration";
    default:
      return to_string(error);
  }
}

mistake not_in_syntax(const caf::error& error) {
  mistake result;
  std::string column;
  if (const auto& where = error.context(); where.match_elements<int32_t, int32_t>()) {
    // The parser has gone one character further, so that a column of 1 is the end of the line
    // before.
    auto line = where.get_as<int32_t>(0);
    auto column_after = where.get_as<int32_t>(1);
    result.line = static_cast<size_t>(std::max(column_after > 1 ? line : line - 1, 1));
    column = column_after > 1 ? " at column " + std::to_string(column_after - 1)
                              : " at the end of the line";
  }
  result.text = "Syntax error (the file must be in CAF format, with one entry per line): "
                + syntax_error(error) + column + '.';
  return result;
}

/// What CAF's parser must not be given, as it calls itself for each level.
std::optional<mistake> unreadable(const settings_lines& lines) {
  if (lines.too_deep_line == 0)
    return std::nullopt;
  return mistake{lines.too_deep_line, "",
                 "Lists and sections are nested more than "
                   + std::to_string(max_configuration_depth) + " levels deep.",
                 false};
}

/// What CAF's parser takes without a word and forgets.
std::optional<mistake> swallowed(const settings_lines& lines) {
  if (lines.dotted_line != 0)
    return mistake{
      lines.dotted_line, "",
      "A key cannot contain a dot. Write the part before the dot as a section: NAME { ... }.",
      false};
  if (lines.unclosed_line != 0)
    return mistake{lines.unclosed_line, "",
                   "Syntax error (the file must be in CAF format, with one entry per line): the "
                   "section or list that begins here is never closed.",
                   false};
  return std::nullopt;
}

tl::expected<std::string, mistake> bytes_of(const std::filesystem::path& file) {
  std::ifstream in{file, std::ios::binary};
  std::error_code ignored;
  if (!in || std::filesystem::is_directory(file, ignored))
    return tl::unexpected{mistake{
      0, "", "The configuration file cannot be read. Check the path and its permissions.", false}};
  std::string text(max_configuration_bytes + 1, '\0');
  in.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<size_t>(in.gcount()));
  if (text.size() > max_configuration_bytes)
    return tl::unexpected{mistake{0, "",
                                  "The configuration file is larger than "
                                    + std::to_string(max_configuration_bytes) + " bytes.",
                                  false}};
  auto plain = read_text(text);
  if (!plain)
    return tl::unexpected{mistake{0, "", "The configuration " + plain.error() + '.', false}};
  return std::move(plain->text);
}

/// A value that cannot be parsed stays a text, which its reader then refuses.
caf::config_value parse_variable(const std::string& text, setting_form form) {
  if (form == setting_form::list_of_texts && !text.starts_with('[')) {
    caf::config_value::list items;
    std::istringstream in{text};
    for (std::string item; std::getline(in >> std::ws, item, ',');)
      items.emplace_back(item.substr(0, item.find_last_not_of(" \n") + 1));
    return caf::config_value{std::move(items)};
  }
  if (form != setting_form::text && !unreadable(scan_settings("value = " + text)))
    if (auto parsed = caf::config_value::parse(text))
      return std::move(*parsed);
  return caf::config_value{text};
}

} // namespace

std::string located(const std::filesystem::path& file, const mistake& what) {
  if (!what.variable.empty())
    return what.variable + ": " + what.text;
  const auto path = file.empty() ? file_in_environment() : file;
  if (path.empty())
    return what.text;
  auto line = what.line == 0 ? std::string{} : ':' + std::to_string(what.line);
  return path.string() + line + ": " + what.text;
}

std::string problem_in(const std::filesystem::path& file, const mistake& what) {
  if (!what.variable.empty())
    return "In the environment variable " + located(file, what);
  if (file.empty() && file_in_environment().empty())
    return what.text;
  return "In the configuration " + located(file, what);
}

tl::expected<settings_file, mistake> settings_file::read_without_environment(
  const std::filesystem::path& file) {
  // CAF's errors need its meta objects.
  actors::register_message_types();
  auto text = bytes_of(file);
  if (!text)
    return tl::unexpected{text.error()};
  settings_file result;
  result.path_ = file;
  result.lines_ = scan_settings(*text);
  if (auto wrong = unreadable(result.lines_))
    return tl::unexpected{*wrong};
  std::istringstream in{*text};
  auto parsed = caf::actor_system_config::parse_config(in);
  if (!parsed)
    return tl::unexpected{not_in_syntax(parsed.error())};
  result.settings_ = std::move(*parsed);
  // After the parser, which knows better where a brace is missing if it notices at all.
  if (auto wrong = swallowed(result.lines_))
    return tl::unexpected{*wrong};
  for (auto& x : result.lines_.repetitions)
    result.keep(
      {x.line, x.key,
       x.key + " is set twice; it was first set on line " + std::to_string(x.first_line) + ".",
       false});
  return result;
}

const caf::config_value* settings_file::override_of(const std::string& key, setting_form form) {
  const auto* text = variables_.find(key);
  return text ? &overrides_.try_emplace(key, parse_variable(*text, form)).first->second : nullptr;
}

void settings_file::refuse_other_variables(const std::string& section) {
  // A script's own variable, such as TOUCHLINE_BACKUP_DIR, must not switch a section on.
  const auto is_inside
    = [&section](const std::string& key) { return key.starts_with(section + '.'); };
  const auto* entries = caf::get_if<caf::settings>(&settings_, section);
  if (entries && entries->empty() && line_of(section) == 0
      && std::ranges::none_of(overrides_, [&](const auto& x) { return is_inside(x.first); })) {
    settings_.container().erase(section);
    std::erase_if(mistakes_, [&](const mistake& x) { return is_inside(x.key); });
  }
  for (const auto& x : variables_.unknown_in(section))
    keep(
      {0, x.name,
       std::string{"This is not a known setting"} + (x.is_mistake ? "" : ", so it is ignored")
         + (x.nearest ? "; the closest match is " + *x.nearest + '.' : ". Correct or remove it."),
       !x.is_mistake, x.name});
}

bool settings_file::sets(const std::string& key) const {
  return caf::get_if(&settings_, key) != nullptr || !variables_.origin_of(key).empty();
}

void settings_file::print_ignored_variables() const {
  for (const auto& x : mistakes_)
    if (x.warning && !x.variable.empty() && x.key == x.variable)
      std::cerr << "Warning: " << located(path_, x) << '\n';
}

mistake settings_file::mistake_with(const std::string& key, std::string sentence,
                                    bool warning) const {
  auto variable = variables_.origin_of(key);
  // Without a file, a missing setting can only come from its variable.
  if (variable.empty() && path_.empty() && key.find('.') != std::string::npos)
    variable = variable_of_setting(key);
  return {variable.empty() ? line_of(key) : 0, key, std::move(sentence), warning, variable};
}

std::filesystem::path settings_file::folder() const {
  if (std::error_code ignored; path_.empty())
    return std::filesystem::current_path(ignored);
  return std::filesystem::absolute(path_).parent_path();
}

std::filesystem::path settings_file::absolute(const std::filesystem::path& path) const {
  return path.empty() ? path : (folder() / path).lexically_normal();
}

void settings_file::keep(mistake what) {
  if (std::ranges::none_of(mistakes_, [&what](const mistake& x) {
        return x.key == what.key && (!x.warning || what.warning);
      }))
    mistakes_.push_back(std::move(what));
}

void settings_file::refuse(const std::string& key, const std::string& what) {
  refuse_sentence(key, key + ' ' + what + '.');
}

void settings_file::warn(const std::string& key, const std::string& what) {
  keep(mistake_with(key, key + ' ' + what + '.', true));
}

void settings_file::refuse_sentence(const std::string& key, const std::string& sentence) {
  keep(mistake_with(key, sentence, false));
}

void settings_file::add(const std::string& key, const std::string& sentence, bool warning) {
  mistakes_.push_back(mistake_with(key, sentence, warning));
}

size_t settings_file::refused() const {
  return static_cast<size_t>(
    std::ranges::count_if(mistakes_, [](const mistake& x) { return !x.warning; }));
}

bool settings_file::refused(const std::string& key) const {
  return std::ranges::any_of(mistakes_,
                             [&key](const mistake& x) { return !x.warning && x.key == key; });
}

std::vector<mistake> settings_file::mistakes() const {
  auto result = mistakes_;
  std::ranges::stable_sort(result, {}, &mistake::line);
  return result;
}

std::optional<std::string> settings_file::first_problem() const {
  for (auto& x : mistakes())
    if (!x.warning)
      return problem_in(path_, x);
  return std::nullopt;
}

} // namespace touchline::nodes
