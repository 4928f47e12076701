// Which leagues are joined together, by what is stored.
#pragma once

#include "touchline/entity_access.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// The keys of a league and of those that are joined with it, the main league first. Two leagues
/// are joined only if both say so. One that is not stored is listed, so that a restore fetches it.
tl::expected<std::vector<std::string>, refusal> joined_tenants(stored_entities from,
                                                               const std::string& tenant);

} // namespace touchline::server
