// The banner that tells a sandbox's pages from the real ones. Its script also gives them the
// sandbox's time. It is added outside the nodes, so that it works with any release and application.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::sandbox {

struct banner_file {
  std::string content_type;
  std::string bytes;
};

/// Empty if the banner does not use this path.
std::optional<banner_file> find_banner_file(std::string_view path, int64_t now_ms);

/// Inserts the banner at the start of the body, or appends it if there is no `<body>` tag.
std::string with_banner(std::string html, int64_t now_ms, bool allows_scripts);

} // namespace touchline::sandbox
