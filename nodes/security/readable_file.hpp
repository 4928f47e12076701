// Why a file cannot be read. OpenSSL and streams only say that they failed.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

namespace touchline::nodes {

/// Why the effective user cannot read a regular file, as a sentence without its full stop that
/// names the file, the user and the cause. Nothing when it can be read.
std::optional<std::string> why_unreadable(const std::filesystem::path& file);

/// Whether permissions keep the effective user from a file, or from a folder on the way to it.
bool is_access_denied(const std::filesystem::path& file);

} // namespace touchline::nodes
