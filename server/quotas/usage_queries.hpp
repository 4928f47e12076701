// Leagues' usage of their quotas.
#pragma once

#include "server/shared/gateway/league_services.hpp"

namespace touchline::server {

void add_usage_queries(application& app);

/// Applies a change of quotas or of a suspension at once. Ignores other commands.
void note_hosting_command(league_services& services, const front::exchange& x);

} // namespace touchline::server
