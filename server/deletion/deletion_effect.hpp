// The effect deletion.run. It records each stage in the league's `league-deletion` entity, so
// another node can take over at any point.
#pragma once

#include "server/shared/effects/effect_host.hpp"

#include <functional>
#include <string>

namespace touchline::server {

/// Deletes a league if its grace period is over. Returns whether it completed the deletion.
tl::expected<bool, refusal> run_deletion(const effect_host& host, const std::string& pyramid,
                                         const std::function<bool()>& stop);

} // namespace touchline::server
