// Registrations that teams left behind when they moved between leagues that were then separate.
#pragma once

#include "messages/league/administration/joining.hpp"
#include "messages/league/administration/leagues.hpp"
#include "server/shared/reads/optional_reads.hpp"

#include <vector>

namespace touchline::server {

/// A command for each team that played an earlier season in a division and is still registered
/// there, but now plays under the same name and age group in a division from another league.
/// A team that has entered one of its old league's cups still needs its registration.
std::vector<TeamRetire> find_old_registrations(optional_reads& reads, const League& joined);

} // namespace touchline::server
