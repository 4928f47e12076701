// One account: what its holder may do, the hash of the password, open tokens. Address:
// identity/ACCOUNT, with ACCOUNT as in messages/runtime/account_name.hpp.
//
// Neither passwords nor keys come here. Who talks to a person derives a proof from the password
// (nodes/security/password.hpp) and signs what this entity grants
// (nodes/security/authentication.hpp).
#pragma once

#include "actors/runtime/identity/identity.pb.h"
#include "actors/runtime/identity/password_costs.hpp"
#include "messages/runtime/account_deletion.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/runtime/deletion.hpp"
#include "messages/runtime/second_factor.hpp"
#include "messages/runtime/webhooks.hpp"
#include "touchline/entity.hpp"

#include <set>

namespace touchline::actors {

/// A token's id in hexadecimal digits: 16 random bytes.
inline constexpr size_t token_id_digits = 32;
/// How long a token is good for, in milliseconds.
inline constexpr int64_t default_token_lifetime_ms = int64_t{15} * 60'000;
inline constexpr int64_t max_token_lifetime_ms = int64_t{30} * 24 * 60 * 60'000;

/// Whether a token is valid at a time. One from the future was issued by a wrong clock.
constexpr bool is_token_current(int64_t issued_ms, int64_t expires_ms, int64_t now_ms) noexcept {
  return now_ms < expires_ms && !is_future_dated(issued_ms, now_ms);
}
/// Tokens of an account that are open at the same time; the oldest is revoked for another one.
inline constexpr int max_open_tokens = 32;

/// Wrong passwords for an account make the place wait that they came from, and nobody else: after
/// so many of them for `first_wait_ms`, then each time for twice as long, up to `longest_wait_ms`.
/// Who gives none for `guess_memory_ms` begins anew. In milliseconds.
inline constexpr uint32_t free_guesses = 10;
inline constexpr int64_t first_wait_ms = 1'000;
inline constexpr int64_t longest_wait_ms = 30'000;
inline constexpr int64_t guess_memory_ms = int64_t{15} * 60'000;
/// Places that an account remembers, the newest ones.
inline constexpr int max_guessers = 32;

/// Notices that an account keeps, the newest ones.
inline constexpr int max_notices = 32;

/// How long the code in an email about a lost password is good, in milliseconds.
inline constexpr int64_t lost_password_ms = int64_t{60} * 60'000;

/// Invitations and password resets are always sent: without them nobody could sign in.
constexpr bool can_unsubscribe(int mail_kind) {
  return mail_kind != INVITATIONS && mail_kind != LOST_PASSWORDS;
}

/// Whether the account has been created.
inline bool exists(const IdentityState& now) {
  return now.rights().role() != ROLE_UNSPECIFIED;
}

/// An account as account.get returns it.
AccountDetails account_details(const IdentityState& now, const std::string& account);

/// What is wrong with parameters from elsewhere, if anything, as a sentence.
std::optional<std::string> check_password_parameters(const PasswordParameters& parameters);

/// The refusal of a password from a place that has to wait.
refusal too_many_guesses(int64_t wait_ms);

/// The refusal of a token that has expired or been revoked.
refusal token_expired();

/// The context "identity". An application can register an entity type of the same kind that derives
/// from it and handles more messages.
struct identity {
  static constexpr std::string_view kind = "identity";
  using state = IdentityState;
  using event = IdentityEvent;
  using messages
    = message_list<AccountCreate, AccountUpdate, AccountInvite, AccountUnlock, AccountActivate,
                   AccountSetPassword, AccountChallenge, AccountGet, TokenIssue, TokenRevoke,
                   TokenCheck, AccountDelete, EntityDelete, WebhookPaused, AccountAddFactor,
                   AccountRemoveFactor, AccountResetFactor>;

  /// Refuses bad names, roles that do not fit their teams and sponsors, and an account that is
  /// there already.
  static decided<event> decide(const state&, const AccountCreate&, const header&);

  /// Changes what the message has. Refuses what account.create does.
  static decided<event> decide(const state&, const AccountUpdate&, const header&);

  /// Also revokes all tokens.
  static decided<event> decide(const state&, const AccountInvite&, const header&);

  /// Whoever gave wrong passwords does not have to wait any more.
  static decided<event> decide(const state&, const AccountUnlock&, const header&);

  /// Refuses any but the open invitation and the last letter about a lost password. Who sends it
  /// has checked that the invitation is genuine.
  static decided<event> decide(const state&, const AccountActivate&, const header&);

  /// A wrong proof is refused and counted as in token.issue.
  static decided<event> decide(const state&, const AccountSetPassword&, const header&);

  /// For an account that has no password a salt made of its name: the answer looks like any
  /// other, but whoever knows how it is made can tell. It is meant for the process that derives
  /// the proof and goes no further.
  static decided<event> decide(const state&, const AccountChallenge&, const header&);

  static decided<event> decide(const state&, const AccountGet&, const header&);

  /// Refuses a wrong proof and counts it for the place that it came from, which has to wait after
  /// `free_guesses`. An account that is not there or not activated refuses and counts in the same
  /// way, so that nobody learns which accounts there are.
  static decided<event> decide(const state&, const TokenIssue&, const header&);

  static decided<event> decide(const state&, const TokenRevoke&, const header&);

  /// What the account may do now. Refuses a token that is revoked or expired, and an account
  /// without rights.
  static decided<event> decide(const state&, const TokenCheck&, const header&);

  /// Removes the account from the email index. Refuses an operator's account: a cluster that lost
  /// its last operator would be open to everyone.
  static decided<event> decide(const state&, const EntityDelete&, const header&);

  /// The same for an account that exists. The sender calls `check_last_administrator` first.
  static decided<event> decide(const state&, const AccountDelete&, const header&);

  /// Needs the password and a code that matches the new key. Refuses to replace a factor.
  static decided<event> decide(const state&, const AccountAddFactor&, const header&);

  /// Needs the password and a code, which are checked and counted as in token.issue.
  static decided<event> decide(const state&, const AccountRemoveFactor&, const header&);

  /// Refuses the account's own holder, so that a stolen token cannot remove the factor.
  static decided<event> decide(const state&, const AccountResetFactor&, const header&);

  /// Adds a notice to an account that exists.
  static decided<event> decide(const state&, const WebhookPaused&, const header&);

  static void apply(state&, const event&);

  /// Sets the kinds of email that an account does not want, and its address and language unless
  /// they are null.
  static decided<event> change_mail(const state& now, const std::string& account,
                                    const std::string* address, const std::string* language,
                                    const std::set<int>& unwanted, const header& head);
};

} // namespace touchline::actors
