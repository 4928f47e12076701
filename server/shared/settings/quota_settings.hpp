// The section `hosting.quotas`: the default quotas of every league.
#pragma once

#include "messages/league/administration/hosting.hpp"
#include "nodes/configuration/settings_section.hpp"

namespace touchline::server {

/// A field is set only if the section has its key.
LeagueQuotas read_quotas(nodes::settings_section from);

} // namespace touchline::server
