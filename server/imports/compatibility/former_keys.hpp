// Releases up to 0.2.0 gave some imported competitions other keys than later releases do.
//
// This must stay while data of those releases can be opened.
#pragma once

#include "server/imports/imported_season.hpp"
#include "touchline/entity_access.hpp"

#include <span>

namespace touchline::server {

/// Sends a competition to the key that an earlier release gave its name, if it exists there. Its
/// cups follow it.
tl::expected<void, refusal> keep_former_keys(entity_access& access,
                                             std::span<imported_season> seasons,
                                             const import_permission& check_permission,
                                             league::interpretation& how);

} // namespace touchline::server
