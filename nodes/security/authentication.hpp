// Who is there: tokens and invitations, and the way from a password to a token and from a token to
// rights. Nothing that this returns in a refusal repeats a secret.
#pragma once

#include "actors/runtime/client.hpp"
#include "messages/runtime/accounts.hpp"
#include "nodes/security/identity_key.hpp"
#include "nodes/security/password.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::nodes {

/// Longest text of a token or an invitation, in bytes.
inline constexpr size_t max_credential_bytes = 512;

/// The text of a token: account, id and times of a grant, and a signature. It says nothing about
/// rights: they are those of the account when the token is shown.
std::string sign_token(const identity_key& key, const Grant& grant);

/// Reads a token: UNAUTHENTICATED unless its signature fits and it is valid at `now_ms`, which is
/// 0 for any time. The result has the account, the id and the times; whether it is revoked only
/// token.check knows.
tl::expected<Grant, refusal> read_token(const identity_key& key, std::string_view text,
                                        int64_t now_ms);

/// A new service token: a prefix and 32 random bytes. It has no signature, so `read_token` and
/// earlier releases reject it.
std::string draw_service_token();

/// Whether a text is meant as a service token.
bool is_service_token(std::string_view text);

/// What the cluster stores of a service token.
std::string service_token_hash(std::string_view token);

/// A read of the identity context that replies with a token's current Grant.
struct token_query {
  uint32_t number = 0;
  std::shared_ptr<const google::protobuf::Message> body;
};

/// The read that checks a token of an account or a service. Fails like `read_token`.
tl::expected<token_query, refusal> query_for_token(const identity_key& key, std::string_view text,
                                                   int64_t now_ms);

/// An invitation, as it was read from a code.
struct invitation {
  std::string account;
  uint64_t number = 0;
};

/// What the holder of an account is given to activate it: "ACCOUNT:NUMBER:SIGNATURE".
std::string invitation_code(const signing_key& key, const invitation& what);

/// Reads an invitation code: UNAUTHENTICATED unless its signature fits. Whether it was used only
/// account.activate knows.
tl::expected<invitation, refusal> read_invitation(const identity_key& key, std::string_view code);

/// Who signs what accounts are given: this process with the key of its node, or, for a program that
/// is none, a node of its cluster.
class credential_signer {
public:
  credential_signer() = default;
  credential_signer(const credential_signer&) = delete;
  credential_signer& operator=(const credential_signer&) = delete;
  virtual ~credential_signer() = default;

  /// The text of the token that the identity context grants for a proof.
  virtual tl::expected<std::string, refusal> issue(const TokenIssue& what) = 0;

  /// What the holder of a token may do. A program sends on his behalf from then on.
  virtual tl::expected<Grant, refusal> check(std::string_view token) = 0;

  /// Uses an invitation; `how` has the parameters and the proof of the first password. Returns the
  /// account.
  virtual tl::expected<std::string, refusal> activate(std::string_view code, AccountActivate how)
    = 0;

  /// The code of the open invitation of an account, for whoever may invite it.
  virtual tl::expected<std::string, refusal> invitation(const AccountDetails& of) = 0;
};

/// Signs with a key; what there is to ask is asked through a client. Both outlive it.
class key_signer final : public credential_signer {
public:
  key_signer(actors::client& client, const identity_key& key, const actors::clock& time)
    : client_{client},
      key_{key},
      time_{time} {}

  tl::expected<std::string, refusal> issue(const TokenIssue& what) override;
  tl::expected<Grant, refusal> check(std::string_view token) override;
  tl::expected<std::string, refusal> activate(std::string_view code, AccountActivate how) override;
  tl::expected<std::string, refusal> invitation(const AccountDetails& of) override;

private:
  actors::client& client_;
  const identity_key key_;
  const actors::clock& time_;
};

/// The key that encrypts an account's second factor in the store.
std::string factor_wrapping_key(const identity_key& key, const std::string& account);

/// Supplies a code from an authenticator app or a recovery code. Empty if there is none.
using code_source = std::function<std::string()>;

/// Authenticates through a client; each call waits for its answers.
class authentication {
public:
  authentication(actors::client& client, credential_signer& signer, const password_cost& cost = {});

  /// With the key of this process.
  authentication(actors::client& client, const identity_key& key, const actors::clock& time,
                 const password_cost& cost = {});

  /// The text of a new token, good for `lifetime_ms`, 0 for the default. The same refusal for a
  /// wrong password and for an account that is not there or not activated, after the same work.
  /// `code` is called only for an account with a second factor.
  tl::expected<std::string, refusal> log_in(const std::string& account, std::string_view password,
                                            int64_t lifetime_ms = 0, const code_source& code = {});

  /// What the holder of a token may do now.
  tl::expected<Grant, refusal> authenticate(std::string_view token);

  /// Uses an invitation and sets the first password; returns the account.
  tl::expected<std::string, refusal> activate(std::string_view code, std::string_view password);

  /// Replaces a password; all tokens are revoked.
  tl::expected<void, refusal> set_password(const std::string& account, std::string_view password,
                                           std::string_view new_password);

  /// How long the last password would have had to wait, in milliseconds; 0 for not at all.
  int64_t wait_ms() const noexcept { return wait_ms_; }

  /// Derives the proof of a password, without checking it.
  tl::expected<std::string, refusal> prove(const std::string& account, std::string_view password);

  /// The client for messages that carry such a proof.
  actors::client& client() const noexcept { return client_; }

private:
  actors::client& client_;
  std::optional<key_signer> own_;
  credential_signer& signer_;
  password_cost cost_;
  int64_t wait_ms_ = 0;
  bool needs_code_ = false;
};

} // namespace touchline::nodes
