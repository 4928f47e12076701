// The emails of a sign-up. They contain nothing that a stranger typed, except the recipient's
// address and, in a warning, the league's key.
#pragma once

#include "messages/league/administration/sign_up.hpp"
#include "messages/runtime/accounts.hpp"
#include "nodes/command_line/serving/background_tasks.hpp"
#include "server/mail/letter.hpp"
#include "server/mail/mail_metrics.hpp"
#include "server/settings/mail_settings.hpp"

#include <stop_token>

namespace touchline::mail {

/// The code in a confirmation link is the sign-up's ID, sealed for this purpose.
inline constexpr std::string_view sign_up_code_purpose = "touchline sign-up";

/// Sends at once, without a league's queue. Each function blocks, and succeeds only if the mail
/// server accepts the email. A permanent rejection is a CONFLICT.
struct sign_up_emails {
  tl::expected<void, refusal> send_link(const SignUpMail& request) const;
  tl::expected<void, refusal> send_warning(const AccountDetails& to, int64_t expires_ms) const;

  const nodes::task_host& host;
  const nodes::mail_settings& settings;
  const mail_metrics& metrics;
  std::stop_token stop;

private:
  tl::expected<void, refusal> send(letter email, const std::string& language_tag) const;
};

} // namespace touchline::mail
