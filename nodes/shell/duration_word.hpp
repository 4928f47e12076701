// A length of time as an operator types it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace touchline::shell {

/// The milliseconds of a whole number with a unit, such as 30s, 90min, 12h or 3d.
std::optional<int64_t> to_duration_ms(const std::string& text);

} // namespace touchline::shell
