// The effect mail.send. Each email is taken under a lease, sent, and reported before the next one.
// When a node dies, at most one email is therefore sent twice, with the same Message-ID.
#pragma once

#include "messages/league/administration/hosting.hpp"
#include "server/shared/effects/effect_host.hpp"
#include "server/shared/email/mail_metrics.hpp"
#include "server/shared/settings/mail_settings.hpp"

#include <cstdint>
#include <stop_token>
#include <string>

namespace touchline::mail {

/// After this time an attempt takes no further email, so that other leagues get their turn.
inline constexpr int64_t mail_turn_ms = 5'000;

/// Sends a league's due emails for one turn. Fails if the mail server or the queue does. The rate
/// limit holds only if one call runs at a time.
tl::expected<void, refusal> send_due_emails(const server::effect_host& host,
                                            const server::mail_settings& settings,
                                            const LeagueQuotas& quotas, const mail_metrics& metrics,
                                            const std::string& pyramid,
                                            const std::stop_token& stop);

} // namespace touchline::mail
