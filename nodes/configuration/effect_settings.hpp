// The settings and credentials that an application declares for its effects.
#pragma once

#include "nodes/configuration/configuration.hpp"
#include "nodes/configuration/program_extension.hpp"
#include "touchline/phrase.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// The largest file that can hold a setting's value.
inline constexpr size_t max_setting_file_bytes = size_t{1} << 20U;

struct effect_settings {
  std::map<std::string, std::string> values;
  /// Where each value came from, such as "effects.payments-url" or an environment variable.
  std::map<std::string, std::string> origins;
  /// The secret values, longest first.
  std::vector<std::string> secrets;
  /// One for each setting that has no value.
  std::vector<mistake> mistakes;

  /// Replaces every secret value in a text by "[secret]".
  phrase without_secrets(const phrase& text) const;
};

/// Takes each declared setting from the environment, or else the configuration, or its default.
effect_settings load_effect_settings(const configuration& config);

/// Records the settings that have no value in `file`. The summary names origins, never values.
std::optional<section_summary> check_effect_settings(settings_file& file,
                                                     const configuration& config);

} // namespace touchline::nodes
