// The section `hosting.quotas`: the default quotas of every league.
#pragma once

#include "messages/league/administration/hosting.hpp"
#include "nodes/configuration/settings_section.hpp"

namespace touchline::nodes {

/// A field is set only if the section has its key.
LeagueQuotas read_quotas(settings_section from);

} // namespace touchline::nodes
