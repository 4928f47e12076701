// Who sends a request: bearer tokens (RFC 6750) of the identity context.
#pragma once

#include "actors/runtime/recent_table.hpp"
#include "messages/runtime/accounts.hpp"
#include "nodes/front/client/guarded_client.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/front/http/problem.hpp"
#include "nodes/security/authentication.hpp"

#include <functional>
#include <mutex>
#include <optional>
#include <string>

namespace touchline::front {

/// Grants that are remembered.
inline constexpr size_t max_remembered_grants = 4'096;

/// Told the grant of a token, or why there is none.
using grant_callback = std::function<void(tl::expected<Grant, problem>)>;

/// Finds out the current rights of one caller.
using grant_source = std::function<void(grant_callback)>;

/// Checks tokens. Thread safe.
class gatekeeper {
public:
  /// A grant is remembered for `remember_ms`, so that not every read asks two entities: so long may
  /// a token that was revoked elsewhere still do. 0 to ask for every request.
  gatekeeper(guarded_client& client, const nodes::identity_key& key, const actors::clock& time,
             int64_t remember_ms);

  /// The token that a request shows; nothing when it shows none.
  static std::optional<std::string> token_of(const http_request& request);

  /// The account of a token whose signature is good, whether or not it was revoked; nothing else.
  std::optional<std::string> account_of(const std::string& token);

  /// Whose rate limit a token uses: its account's, or its own for a service token that has been
  /// accepted before. Nothing for any other token.
  std::optional<std::string> caller_of(const std::string& token);

  /// The id of a token of an account that was signed here, whether or not it is over: whoever shows
  /// it knew the password once. Empty for any other.
  std::string device_of(const std::string& token, const std::string& account) const;

  /// What the holder of a token may do. `done` is called at once or later, on any thread.
  void authenticate(const std::string& token, grant_callback done);

  /// Tokens of the account are looked at anew.
  void forget(const std::string& account);

private:
  /// What a token says, whether or not it was revoked; its signature is checked the first time.
  tl::expected<Grant, refusal> read(const std::string& token);

  struct remembered {
    Grant grant;
    int64_t until_ms = 0;
  };

  guarded_client& client_;
  const nodes::identity_key& key_;
  const actors::clock& time_;
  const int64_t remember_ms_;
  std::mutex mutex_;
  /// By the token's text.
  actors::recent_table<remembered> grants_{max_remembered_grants};
  /// Tokens whose signatures are good.
  actors::recent_table<Grant> read_{max_remembered_grants};
};

} // namespace touchline::front
