// A stored cup's forecast, as cup.forecast answers it.
#pragma once

#include "messages/league/competitions/forecasts.hpp"
#include "server/forecasts/forecast_material.hpp"
#include "touchline/phrase.hpp"

#include <cstdint>

namespace touchline::server {

/// Whether `runs` is reduced to keep the forecast of a large cup quick.
enum class run_count : std::uint8_t { bounded_by_size, as_asked };

/// @pre `from.cup` is set
CupForecast forecast_stored_cup(const CupForecastGet& asked, const forecast_material& from,
                                run_count count = run_count::bounded_by_size);

/// The refusal of a division's forecast for a cup.
phrase cup_has_no_table_forecast(const forecast_material& from);

/// The refusal of a cup's forecast for a division.
phrase division_has_no_cup_forecast(const forecast_material& from);

} // namespace touchline::server
