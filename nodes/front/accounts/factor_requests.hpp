// Adds and removes a second sign-in factor for its holder. This happens in the gateway, because it
// needs the password and the server's identity key.
#pragma once

#include "messages/runtime/error.hpp"
#include "nodes/security/authentication.hpp"
#include "nodes/security/identity_key.hpp"

#include <tl/expected.hpp>

#include <string>
#include <vector>

namespace touchline::front {

/// What the holder sent.
struct factor_request {
  std::string account;
  std::string password;
  std::string code;
  /// For a new factor: the authenticator app's key in Base32.
  std::string key;
  /// The request's bearer token, which stays valid.
  std::string token;
};

/// Returns the recovery codes. They are stored only as hashes, so they cannot be shown again.
tl::expected<std::vector<std::string>, refusal> add_second_factor(const factor_request& request,
                                                                  nodes::authentication& accounts,
                                                                  const nodes::identity_key& key);

/// Needs the password, and a code from the app or a recovery code.
tl::expected<void, refusal> remove_second_factor(const factor_request& request,
                                                 nodes::authentication& accounts,
                                                 const nodes::identity_key& key);

} // namespace touchline::front
