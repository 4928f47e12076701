// Texts that leave a node and come back, and that nobody else can read or change on the way.
#pragma once

#include "nodes/security/identity_key.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace touchline::nodes {

/// Encrypts `content` for a purpose, as Base64 for URLs. The same arguments give the same text.
std::string seal_text(const identity_key& key, std::string_view purpose, std::string_view content);

/// The content of a text that was sealed with this key for this purpose; nothing for any other.
std::optional<std::string> unseal_text(const identity_key& key, std::string_view purpose,
                                       std::string_view text);

} // namespace touchline::nodes
