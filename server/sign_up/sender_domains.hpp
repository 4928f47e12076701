// Keeps a league that signed up from sending as the operator or as another league.
#pragma once

#include "server/shared/effects/effect_host.hpp"
#include "server/shared/settings/mail_settings.hpp"

namespace touchline::server {

/// The settings for a league's emails: without `sender_domains` if it signed up. Blocks.
tl::expected<mail_settings, refusal> mail_settings_for(const effect_host& host,
                                                       mail_settings settings,
                                                       const std::string& pyramid);

} // namespace touchline::server
