// Checks the certificate that an HTTPS server presents to browsers.
#pragma once

#include "nodes/security/certificate_check.hpp"

#include <filesystem>
#include <vector>

namespace touchline::nodes {

/// What is wrong: a file that cannot be read or is not PEM, or the key of another certificate. A
/// certificate that has expired is a warning. Who signed it is for browsers to judge.
std::vector<certificate_finding> check_server_certificate(const std::filesystem::path& certificate,
                                                          const std::filesystem::path& key);

} // namespace touchline::nodes
