// The id of the command that delivers a deadline. It also names the flow that follows. It is the
// same for each delivery, so that a handler that crashes its node is recognised.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace touchline::actors {

inline constexpr std::string_view deadline_prefix = "deadline/";

/// For an entity without named timers.
std::string deadline_id(int64_t deadline_ms);

/// For an entity with named timers. Those of many entities can be due at the same time.
std::string timer_id(int64_t deadline_ms, std::string_view address);

/// The deadline that began the flow with this id; 0 if a command began it.
int64_t deadline_of_flow(std::string_view correlation);

} // namespace touchline::actors
