// The id of the command that delivers a deadline. It also names the flow that follows.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace touchline::actors {

inline constexpr std::string_view deadline_prefix = "deadline/";

/// For an entity without named timers. It is the same each time, so that it takes effect once.
std::string deadline_id(int64_t deadline_ms);

/// For an entity with named timers, whose last record is at `position`. The position is part of the
/// id, because a wrong clock can have used up a deadline that comes again.
std::string timer_id(int64_t deadline_ms, std::string_view address, uint64_t position);

/// The deadline that began the flow with this id; 0 if a command began it.
int64_t deadline_of_flow(std::string_view correlation);

} // namespace touchline::actors
