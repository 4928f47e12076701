// The league's sentences for a webhook that posts to a chat group.
#pragma once

#include "server/shared/gateway/gateway_fwd.hpp"
#include "server/shared/gateway/league_services.hpp"

#include <memory>
#include <string>

namespace touchline::server {

/// `club` is the key of the club whose teams the sentences are about, or empty for all teams.
std::shared_ptr<front::chat_writer> make_league_chat(league_services& services,
                                                     const std::string& pyramid,
                                                     const std::string& language,
                                                     const std::string& club);

} // namespace touchline::server
