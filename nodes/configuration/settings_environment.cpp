#include "nodes/configuration/settings_environment.hpp"

#include "nodes/application/installed_application.hpp"
#include "nodes/configuration/nearest_name.hpp"
#include "text/program_name.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <cstdlib>
#include <string_view>

#include <unistd.h>

namespace touchline::nodes {

namespace {

/// Read elsewhere in the program, or by its build, tests and example clients.
constexpr std::array other_variables{
  "config",          "token",     "key-file", "old-key-file", "binary-dir",  "source-dir",
  "cache",           "client",    "chromium", "damage-runs",  "jobs",        "league",
  "page-timeout-ms", "program",   "rounds",   "sanitize",     "screenshots", "seed",
  "seeds",           "slow-with", "steps",    "sync-ms",      "version"};

/// Kubernetes sets these for every Service in the namespace, such as one called touchline-mail.
bool is_service_link(std::string_view name, std::string_view value) {
  const auto has
    = [name](std::string_view part) { return name.find(part) != std::string_view::npos; };
  if (name.ends_with("_SERVICE_HOST") || has("_SERVICE_PORT"))
    return true;
  if (name.ends_with("_PORT") && value.find("://") != std::string_view::npos)
    return true;
  return has("_PORT_") && (has("_TCP") || has("_UDP") || has("_SCTP"));
}

std::string section_of_variable(const std::string& name) {
  for (const auto& section : named_sections())
    if (name.starts_with(variable_of_setting(section + '.')))
      return section;
  return "touchline";
}

} // namespace

std::string variable_of_setting(const std::string& key) {
  constexpr std::string_view own = "touchline.";
  auto out = program_name() + '_' + key.substr(key.starts_with(own) ? own.size() : 0);
  std::ranges::transform(out, out.begin(), [](unsigned char x) {
    return std::isalnum(x) != 0 ? static_cast<char>(std::toupper(x)) : '_';
  });
  return out;
}

std::filesystem::path file_in_environment() {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): nothing changes the environment
  const auto* file = std::getenv(variable_of_setting("config").c_str());
  return file ? file : "";
}

bool is_configured_by_environment() {
  return !file_in_environment().empty() || !settings_environment::of_process().names().empty();
}

settings_environment settings_environment::of_process() {
  settings_environment out;
  const auto prefix = variable_of_setting({});
  for (auto* const* entry = environ; entry && *entry; ++entry) {
    const std::string_view text{*entry};
    const auto equals = text.find('=');
    if (!text.starts_with(prefix) || equals == std::string_view::npos)
      continue;
    const auto name = text.substr(0, equals);
    if (const auto value = text.substr(equals + 1); !value.empty() && !is_service_link(name, value))
      out.values_.emplace(name, value);
  }
  for (const auto* name : other_variables)
    out.values_.erase(variable_of_setting(name));
  if (out.values_.empty())
    return out;
  // `load_effect_settings` reads these.
  for (const auto& setting : installed_application().settings) {
    out.values_.erase(variable_of_setting(setting.name));
    out.values_.erase(variable_of_setting(setting.name + "-file"));
  }
  return out;
}

std::vector<std::string> settings_environment::names() const {
  std::vector<std::string> out;
  out.reserve(values_.size());
  for (const auto& [name, value] : values_)
    out.push_back(name);
  return out;
}

const std::string* settings_environment::find(const std::string& key) {
  // A list is set as a whole.
  if (values_.empty() || key.find('[') != std::string::npos)
    return nullptr;
  const auto at = values_.find(*known_.insert(variable_of_setting(key)).first);
  return at == values_.end() ? nullptr : &at->second;
}

bool settings_environment::has_section(const std::string& key) {
  const auto& prefix = *section_prefixes_.insert(variable_of_setting(key + '.')).first;
  const auto at = values_.lower_bound(prefix);
  return at != values_.end() && at->first.starts_with(prefix);
}

std::string settings_environment::origin_of(const std::string& key) const {
  const auto name = variable_of_setting(key.substr(0, key.find('[')));
  return values_.contains(name) && known_.contains(name) ? name : std::string{};
}

std::vector<unknown_variable> settings_environment::unknown_in(const std::string& section) const {
  std::vector<unknown_variable> out;
  for (const auto& [name, value] : values_)
    if (!known_.contains(name) && section_of_variable(name) == section)
      out.push_back(classify(name));
  return out;
}

unknown_variable settings_environment::classify(const std::string& name) const {
  // The common prefix would make all names look alike.
  const auto prefix = variable_of_setting(section_of_variable(name) + '.');
  const auto typed = name.substr(prefix.size());
  std::set<std::string> candidates;
  for (const auto& x : known_)
    if (x.starts_with(prefix))
      candidates.insert(x.substr(prefix.size()));
  auto nearest = nearest_name(typed, candidates);
  const auto is_near_miss = nearest.has_value();
  if (const auto longer = candidates.lower_bound(typed);
      !nearest && longer != candidates.end() && longer->starts_with(typed))
    nearest = *longer;
  // A short name, such as MODE, resembles a setting by chance.
  constexpr size_t distinctive_length = 8;
  const auto is_in_section = std::ranges::any_of(
    section_prefixes_, [&name](const std::string& x) { return name.starts_with(x); });
  return {name, nearest ? std::optional{prefix + *nearest} : std::nullopt,
          is_near_miss && (is_in_section || typed.size() >= distinctive_length)};
}

} // namespace touchline::nodes
