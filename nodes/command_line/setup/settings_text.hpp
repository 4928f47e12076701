// Writes parsed settings back as text, so that `touchline setup` keeps those that it does not set.
#pragma once

#include <caf/settings.hpp>

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

/// A string in the syntax of a configuration.
std::string quoted_setting(std::string_view text);

/// The lines for the entries of a section, other than those named, indented by `depth` levels. An
/// empty `section` is the top of the file.
std::string other_settings(const caf::settings& file, const std::string& section,
                           std::initializer_list<std::string_view> except, size_t depth);

/// A line for each value of `before` that `after` lacks or has changed: "KEY: OLD -> NEW".
std::vector<std::string> changed_settings(const caf::settings& before, const caf::settings& after);

} // namespace touchline::nodes
