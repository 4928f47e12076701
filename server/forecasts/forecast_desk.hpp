// Makes the forecasts that a node's stats managers are asked for: one at a time, on a thread of its
// own, and once for all who ask the same while nothing changes that it is made of.
#pragma once

#include "touchline/application.hpp"

#include <cstddef>
#include <cstdint>

namespace touchline::server {

/// Answers that a node keeps; the one that was asked for longest ago is made again.
inline constexpr std::size_t max_kept_forecasts = 256;
/// A larger one is not kept.
inline constexpr std::size_t max_kept_forecast_bytes = 131'072;

/// How long a question waits for its turn and for its seasons, in milliseconds: less than a front
/// waits for the answer.
inline constexpr std::int64_t forecast_patience_ms = 4'000;

/// Gives each node of the application its worker for forecasts.
void add_forecasts(application& app);

} // namespace touchline::server
