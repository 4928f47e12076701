// What mail has to do with an account: where its holder gets it, what about, and the letter that
// helps whoever lost his password. The mail manager of the account's pyramid hears of it.
#pragma once

#include "actors/identity/identity.pb.h"
#include "touchline/entity.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace touchline::actors {

/// The mail manager of accounts that belong to no pyramid. No league has this key.
inline constexpr const char* mail_of_no_pyramid = "_";

/// How long the letter about a lost password is good, and how long it takes until another one is
/// sent, in milliseconds.
inline constexpr int64_t lost_password_ms = int64_t{60} * 60'000;
inline constexpr int64_t lost_password_pause_ms = int64_t{10} * 60'000;

/// Invitations and password resets are always sent: without them nobody could sign in.
constexpr bool can_unsubscribe(int mail_kind) {
  return mail_kind != INVITATIONS && mail_kind != LOST_PASSWORDS;
}

/// Puts an address into the rights of an account, tidied; what is wrong with it, if anything.
std::optional<std::string> set_mail(AccountRights& rights, const std::string& typed);

/// Tells the mail manager what a change of an account means for its mail. Whoever has no password
/// yet gets his invitation as soon as there is an address.
void tell_of_mail(const IdentityState& before, const IdentityState& after,
                  const std::string& account, decision<IdentityEvent>& result);

/// Has a letter sent when the account is there, has an address and got none just now. What is
/// recorded and answered is the same for every name.
decision<IdentityEvent> lose_password(const IdentityState& now, const std::string& account,
                                      int64_t time_ms);

/// Whether a number that came with a good signature sets a password now: that of the open
/// invitation, or of the last letter about a lost password.
bool sets_password(const IdentityState& now, uint64_t number, int64_t time_ms);

} // namespace touchline::actors
