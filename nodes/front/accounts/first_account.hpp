// How somebody gets in where nobody has an account yet: whoever starts a front reads a code, and
// with that the first one becomes the operator, under a name and a password of his own.
#pragma once

#include "actors/runtime/client.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/front_configuration.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/front/http/problem.hpp"
#include "nodes/security/identity_key.hpp"

#include <atomic>
#include <optional>
#include <span>
#include <string>

namespace touchline::front {

/// The fields of the body of POST /v1/first-account.
std::span<const credential_field> first_account_fields();

/// The door for the first account of a league. Every front of a cluster takes the same code, and
/// none does from the moment that an account has a password. Thread safe.
class first_account {
public:
  /// `services` must outlive it.
  explicit first_account(gateway& services);

  /// Whether no account has a password. Blocks.
  tl::expected<bool, problem> is_open();

  /// "K7QF-3MXP-9TRA". Upper and lower case, blanks and hyphens make no difference when it is
  /// typed.
  const std::string& code() const noexcept { return code_; }

  /// Creates the account, sets its password and answers with a token, as logging in does. One at a
  /// time: the caller has one thread for it.
  http_response create(const http_request& request, actors::client& client,
                       const actors::clock& time);

private:
  gateway& services_;
  const nodes::identity_key key_;
  const std::string code_;
  std::atomic<bool> over_ = false;
};

/// The code of a league whose fronts have this key. `node` names the data directory of one that is
/// no cluster.
std::string first_account_code(const nodes::identity_key& key, const std::string& node = {});

/// Where the page takes the code.
std::string first_account_link(const nodes::host_port& page, bool is_https,
                               const std::string& code);

/// What the start of a front says when nobody has an account. `host` stands for a front that
/// listens on every address.
std::string first_account_sentence(const front_configuration& config, const std::string& code,
                                   const std::string& host = {});

} // namespace touchline::front
