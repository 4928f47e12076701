// What is installed with the program, under the same prefix (packaging/install.cmake).
#pragma once

#include <filesystem>

namespace touchline::nodes {

/// The path of a file of PREFIX/share/NAME, where the running program is PREFIX/bin/NAME;
/// empty when it is not there.
std::filesystem::path installed_file(const std::filesystem::path& name);

/// The configuration that the service starts with, whether it is there or not.
std::filesystem::path installed_configuration();

/// The service's configuration if it exists and the environment names no other file; else empty.
std::filesystem::path fallback_configuration();

} // namespace touchline::nodes
