// One check of a league's people against its retention period.
#pragma once

#include "touchline/message.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <tl/expected.hpp>

namespace touchline::actors {
class clock;
} // namespace touchline::actors

namespace touchline::nodes {
class league_access;
} // namespace touchline::nodes

namespace touchline::server {

/// Reports who has left to the league's `retention` entity, erases those whose notice has run out,
/// and returns their number. `months` is the league's retention period. It reads all of the
/// league's records, and is safe to repeat. Ends early with UNAVAILABLE if `stop` says so.
tl::expected<size_t, refusal> check_retention(nodes::league_access& access,
                                              const actors::clock& time, const std::string& pyramid,
                                              uint32_t months,
                                              const std::function<bool()>& stop = {});

} // namespace touchline::server
