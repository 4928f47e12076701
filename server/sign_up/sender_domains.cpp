#include "server/sign_up/sender_domains.hpp"

#include "actors/league/league_accounts/account_mail.hpp"
#include "messages/league/administration/hosting.hpp"
#include "touchline/entity_access.hpp"

namespace touchline::server {

tl::expected<mail_settings, refusal> mail_settings_for(const effect_host& host,
                                                       mail_settings settings,
                                                       const std::string& pyramid) {
  if (settings.sender_domains.empty() || pyramid == actors::mail_of_no_pyramid)
    return settings;
  HostingGet question;
  question.set_pyramid(pyramid);
  const auto hosting = host.client()->ask(std::move(question));
  // During an upgrade from 0.3.0, no league has signed up.
  if (!hosting && hosting.error().code != UNSUPPORTED)
    return tl::unexpected{hosting.error()};
  if (hosting && hosting->signed_up_ms() != 0)
    settings.sender_domains.clear();
  return settings;
}

} // namespace touchline::server
