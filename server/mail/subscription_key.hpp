// The part of a link that turns letters off without signing in: whose letters, and about what.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "touchline/phrase.hpp"
#include "touchline/signing.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace touchline::mail {

/// What an account may get mail about.
struct subscription {
  std::string account;
  MailKind kind = MAIL_KIND_UNSPECIFIED;
};

/// Signed with the league's key: it is good for ever, and for nothing else.
std::string subscription_key(const signing_key& key, const subscription& what);

/// Nothing for a text that was not made by `subscription_key`.
std::optional<subscription> read_subscription(const signing_key& key, std::string_view text);

/// Where a front answers such a link; the key follows.
inline constexpr const char* subscription_path = "/v1/mail/";

/// A kind of email as the object of a sentence: "emails about fixture changes".
phrase words_of(MailKind kind);

} // namespace touchline::mail
