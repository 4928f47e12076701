#include "server/shared/email/league_sender.hpp"

#include "messages/runtime/mail_address.hpp"

#include <algorithm>

namespace touchline::mail {

void set_sender(letter& email, const LeagueSettings& league, const server::mail_settings& server) {
  email.from_name = league.sender_name().empty() ? email.league : league.sender_name();
  email.from_address = server.from;
  // Checked again here, because an address is written into its header as it is.
  const auto address = tidy_mail_address(league.sender_address());
  if (address == server.from || check_mail_address(address))
    return;
  const auto domain = address.substr(address.rfind('@') + 1);
  const auto is_allowed = std::ranges::count(server.sender_domains, domain) > 0;
  (is_allowed ? email.from_address : email.reply_to) = address;
}

} // namespace touchline::mail
