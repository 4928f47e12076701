// The emails of a sign-up. They contain nothing that a stranger typed, except the recipient's
// address and, in a warning, the league's key.
#pragma once

#include "messages/league/administration/sign_up.hpp"
#include "messages/runtime/accounts.hpp"
#include "server/shared/email/direct_mailer.hpp"

namespace touchline::mail {

/// The code in a confirmation link is the sign-up's ID, sealed for this purpose.
inline constexpr std::string_view sign_up_code_purpose = "touchline sign-up";

/// Each function behaves like `send`.
struct sign_up_emails : direct_mailer {
  tl::expected<void, refusal> send_link(const SignUpMail& request) const;
  tl::expected<void, refusal> send_warning(const AccountDetails& to, int64_t expires_ms) const;
};

} // namespace touchline::mail
