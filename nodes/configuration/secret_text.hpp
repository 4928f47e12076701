// Passwords and tokens in files, as editors save them.
#pragma once

#include <optional>
#include <string>

namespace touchline::nodes {

/// The text as UTF-8, without a byte-order mark. Nothing if the bytes are not Unicode text.
std::optional<std::string> decode_secret(std::string bytes);

} // namespace touchline::nodes
