// Data directories, backups and peers name their application. Message numbers mean different things
// in different applications, so those of another one are never read.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace touchline::nodes {

/// Releases before 0.3.0 recorded no name, and ran only this application.
inline constexpr std::string_view application_without_name = "touchline";

/// Why something that names the application `found` cannot be used by this process, if so. `what`
/// begins the sentence: "The data directory /var/lib/bank".
std::optional<std::string> check_application_name(std::string_view found, std::string_view what);

} // namespace touchline::nodes
