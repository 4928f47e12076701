// The effect retention.run. It records all progress in the league's `retention` entity, so another
// node can take over at any point.
#pragma once

#include "server/shared/effects/effect_host.hpp"

#include <functional>
#include <string>

namespace touchline::server {

/// Releases a league's deleted referees, and checks its people if that is due. Returns the number
/// of people erased.
tl::expected<size_t, refusal> run_retention(const effect_host& host, const std::string& pyramid,
                                            const std::function<bool()>& stop);

} // namespace touchline::server
