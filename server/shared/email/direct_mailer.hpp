// Emails to people who have no account, and so are in no league's queue.
#pragma once

#include "server/shared/effects/effect_host.hpp"
#include "server/shared/email/letter.hpp"
#include "server/shared/email/mail_metrics.hpp"
#include "server/shared/settings/mail_settings.hpp"

#include <stop_token>
#include <string>

namespace touchline::mail {

/// For one attempt of an effect.
struct direct_mailer {
  /// Blocks, and succeeds only if the mail server accepts the email. A permanent rejection is a
  /// CONFLICT. An email without a sender comes from the server.
  tl::expected<void, refusal> send(letter email, const std::string& language_tag) const;

  const server::effect_host& host;
  const server::mail_settings& settings;
  const mail_metrics& metrics;
  std::stop_token stop;
};

} // namespace touchline::mail
