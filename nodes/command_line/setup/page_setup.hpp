// Changes the certificate and port of a server's web page, and nothing else in its configuration.
#pragma once

#include <tl/expected.hpp>

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace touchline::nodes {

/// What to change; empty paths and a port of 0 leave things as they are.
struct page_request {
  std::filesystem::path certificate;
  std::filesystem::path key;
  uint16_t port = 0;
};

/// The port at which a configuration serves HTTPS; 0 when it does not, or cannot be read.
uint16_t https_port_of(const std::filesystem::path& config_file);

/// Copies certificate and key to certs/page.pem and certs/page.key, where the service's user can
/// read them, and edits the settings in place. Returns those that changed (`changed_settings`).
/// Changes nothing when the files do not belong together or the server does not serve HTTPS.
tl::expected<std::vector<std::string>, std::string> change_page(
  const std::filesystem::path& config_file, const page_request& request);

} // namespace touchline::nodes
