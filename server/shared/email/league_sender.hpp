// Who a league's emails come from.
#pragma once

#include "messages/league/administration/leagues.hpp"
#include "server/shared/email/letter.hpp"
#include "server/shared/settings/mail_settings.hpp"

namespace touchline::mail {

/// The sender's name is the league's `sender_name`, else `email.league`.
///
/// The league's `sender_address` goes into From only if the operator lists its domain in
/// `mail.sender-domains`, and otherwise into Reply-To. Any league administrator can type any
/// address, and an email from a domain that has not authorised this server fails its SPF and DMARC
/// checks.
void set_sender(letter& email, const LeagueSettings& league, const server::mail_settings& server);

} // namespace touchline::mail
