#include "nodes/configuration/effect_settings.hpp"

#include "messages/runtime/text.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/configuration/secret_text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <system_error>

namespace touchline::nodes {

namespace {

/// The error completes "the file ...".
using setting_value = tl::expected<std::string, std::string>;

struct found_setting {
  std::string origin;
  /// Either the value, or the path of its file.
  std::string text;
  bool is_file = false;
};

void replace_each(std::string& text, std::string_view part, std::string_view replacement) {
  for (auto at = text.find(part); at != std::string::npos;
       at = text.find(part, at + replacement.size()))
    text.replace(at, part.size(), replacement);
}

setting_value decode_setting(std::string content) {
  auto text = decode_secret(std::move(content));
  if (!text)
    return tl::unexpected<std::string>{"is not Unicode text. Save it as UTF-8"};
  auto bytes = std::move(*text);
  replace_each(bytes, "\r\n", "\n");
  bytes.erase(bytes.find_last_not_of("\r\n") + 1);
  if (bytes.empty())
    return tl::unexpected<std::string>{"is empty. Write the value into it"};
  return bytes;
}

setting_value read_setting_file(const std::filesystem::path& path) {
  std::error_code failed;
  const auto size = std::filesystem::file_size(path, failed);
  if (failed)
    return tl::unexpected{"cannot be read: " + failed.message()};
  if (size > max_setting_file_bytes)
    return tl::unexpected{
      fmt::format("has more than {} bytes. It must hold only the value", max_setting_file_bytes)};
  std::ifstream in{path, std::ios::binary};
  if (!in)
    return tl::unexpected{"cannot be read: " + std::generic_category().message(errno)};
  return decode_setting(std::string(std::istreambuf_iterator<char>{in}, {}));
}

std::optional<found_setting> find_effect_setting(const configuration& config,
                                                 const detail::setting_definition& setting) {
  const auto& name = setting.name;
  for (const auto is_file : {false, true}) {
    const auto variable = variable_of_setting(is_file ? name + "-file" : name);
    if (const auto* text = std::getenv(variable.c_str()); text && *text != '\0')
      return found_setting{variable, text, is_file};
  }
  if (const auto at = config.effect_values.find(name); at != config.effect_values.end())
    return found_setting{"effects." + name, at->second};
  if (const auto at = config.effect_files.find(name); at != config.effect_files.end())
    return found_setting{"effects." + name + "-file", at->second.string(), true};
  if (const auto& fallback = setting.options.default_value)
    return found_setting{"default", *fallback};
  return std::nullopt;
}

mistake missing_effect_setting(const std::string& name) {
  return {0, "effects." + name,
          fmt::format("The setting {0} is missing. Add {0} or {0}-file to the configuration's "
                      "effects section, or set the environment variable {1}.",
                      name, variable_of_setting(name))};
}

} // namespace

phrase effect_settings::without_secrets(const phrase& text) const {
  auto clean = text.text();
  auto is_in_parameters = false;
  for (const auto& secret : secrets) {
    replace_each(clean, secret, "[secret]");
    is_in_parameters = is_in_parameters || text.json().find(secret) != std::string::npos;
  }
  return clean == text.text() && !is_in_parameters ? text : phrase{std::move(clean)};
}

effect_settings load_effect_settings(const configuration& config) {
  effect_settings out;
  for (const auto& setting : installed_application().settings) {
    const auto found = find_effect_setting(config, setting);
    if (!found) {
      out.mistakes.push_back(missing_effect_setting(setting.name));
      continue;
    }
    const auto value = found->is_file ? read_setting_file(found->text) : setting_value{found->text};
    if (!value) {
      // The path is left out, because a credential is easily pasted in its place.
      out.mistakes.push_back(
        {0, found->origin, fmt::format("The file named by {} {}.", found->origin, value.error())});
      continue;
    }
    out.values[setting.name] = *value;
    out.origins[setting.name] = found->origin;
    if (setting.options.is_secret && !value->empty())
      out.secrets.push_back(*value);
  }
  std::ranges::sort(out.secrets, [](const auto& a, const auto& b) { return a.size() > b.size(); });
  return out;
}

std::optional<section_summary> check_effect_settings(settings_file& file,
                                                     const configuration& config) {
  // A misspelt setting would otherwise be reported as missing first.
  if (std::ranges::any_of(file.mistakes(), [](auto& x) { return x.key.starts_with("effects"); }))
    return std::nullopt;
  const auto loaded = load_effect_settings(config);
  for (const auto& wrong : loaded.mistakes)
    file.refuse_sentence(wrong.key, wrong.text);
  if (loaded.origins.empty())
    return std::nullopt;
  std::vector<std::string> parts;
  for (const auto& [name, origin] : loaded.origins)
    parts.push_back(fmt::format("{} ({})", name, origin));
  return section_summary{"effects", fmt::format("Effect settings: {}.", fmt::join(parts, ", ")),
                         loaded.origins};
}

} // namespace touchline::nodes
