// Only an account that can answer an appointment and report the match may be appointed as referee.
#pragma once

#include "server/shared/gateway/league_services.hpp"

#include <functional>

namespace touchline::server {

/// Whether a command appoints somebody as referee.
bool is_referee_appointment(const front::exchange& x);

/// For such a command: calls `then` if the account can act as referee, or refuses the exchange.
void admit_appointment(league_services& services, const front::shared_exchange& x,
                       std::function<void()> then);

} // namespace touchline::server
