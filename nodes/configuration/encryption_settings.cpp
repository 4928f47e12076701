#include "nodes/configuration/encryption_settings.hpp"

#include <utility>

namespace touchline::nodes {

namespace {

/// `name` is "key" or "old-key".
std::optional<key_source> read_key_source(settings_section& from, const std::string& name) {
  using kind = key_source::kind;
  std::optional<key_source> out;
  for (const auto& [suffix, how] : {std::pair{"-file", kind::file},
                                    {"-command", kind::command},
                                    {"-credential", kind::credential}}) {
    const auto setting = name + suffix;
    if (!from.has(setting))
      continue;
    auto value = how == kind::file ? from.path(setting).string() : from.text(setting);
    if (how == kind::credential && value.find('/') != std::string::npos)
      from.refuse(setting, "must be the name of a systemd credential, not a path");
    if (out)
      from.refuse(setting, "cannot be used together with " + out->origin + "; remove one of them");
    else
      out = key_source{how, std::move(value), from.path_of(setting)};
  }
  return out;
}

} // namespace

encryption_settings read_encryption(settings_section from, const std::filesystem::path& folder) {
  constexpr std::int64_t longest_timeout_ms = 3'600'000;
  encryption_settings out;
  out.key = read_key_source(from, "key");
  out.old_key = read_key_source(from, "old-key");
  out.command_folder = folder;
  from.optional_time("command-timeout", 1, longest_timeout_ms, out.command_timeout_ms);
  from.refuse_others();
  return out;
}

} // namespace touchline::nodes
