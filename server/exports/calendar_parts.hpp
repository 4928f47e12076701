// Reads what an iCalendar feed needs besides the fixture list at its address.
#pragma once

#include "server/exports/league_icalendar.hpp"
#include "server/shared/gateway/league_services.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace touchline::server {

/// When the latest record of an entity was made.
std::optional<int64_t> last_change_ms(const storage::store& from, const std::string& address);

/// `list` with its home grounds, followed by the other competitions that `team` plays in that
/// season, with only what `reader` may see of them. An empty `team` has no others. Blocks.
tl::expected<std::vector<calendar_part>, http_problem> read_calendar_parts(
  league_services& services, const Grant& reader, const std::string& team, const FixtureList& list,
  int64_t stamp_ms);

} // namespace touchline::server
