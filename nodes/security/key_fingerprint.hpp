// Lets a restore recognise a cluster's signing key, which backups do not contain.
#pragma once

#include "nodes/security/identity_key.hpp"

namespace touchline::nodes {

/// Identifies a key without revealing it.
inline std::string key_fingerprint(const identity_key& key) {
  return key.sign("touchline key fingerprint", {});
}

/// The same for a key's bytes, as in the cluster map. Empty if they are not a key.
inline std::string key_fingerprint(std::string_view bytes) {
  const auto key = identity_key::of_bytes(bytes);
  return key ? key_fingerprint(*key) : std::string{};
}

} // namespace touchline::nodes
