// What a league knows for a forecast of one of its seasons.
#pragma once

#include "messages/runtime/error.hpp"
#include "server/forecasts/forecast_material.hpp"

#include <tl/expected.hpp>

#include <functional>
#include <string>

namespace touchline::actors {
class client;
} // namespace touchline::actors

namespace touchline::storage {
class store;
} // namespace touchline::storage

namespace touchline::server {

/// Where a league's seasons are read.
struct league_source {
  actors::client& client;
  /// Says which seasons there are.
  const storage::store& store;
  /// Asked while an answer is waited for; true ends the wait, with UNAVAILABLE.
  std::function<bool()> stop;
};

/// A season with the ones before it, and with the other tiers of its pyramid, as the league has
/// them now. Refused when one of them cannot be read: without it the forecast would be another one.
/// A cup comes with the divisions of its teams instead. Waits for the answers.
tl::expected<forecast_material, refusal> read_forecast_material(const league_source& from,
                                                                const std::string& league,
                                                                const std::string& season);

} // namespace touchline::server
