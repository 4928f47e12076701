// A forecast for people and for programs.
#pragma once

#include "league/forecast/evaluation.hpp"
#include "league/forecast/season_forecast.hpp"
#include "messages/league/competitions/forecasts.hpp"
#include "text/output_format.hpp"

#include <string>

namespace touchline::server {

/// What is forecast, and how.
struct forecast_heading {
  const forecast::forecast_question& question;
  const forecast::dated_season& season = question.seasons[question.season];
};

/// The table of chances.
std::string format_forecast(const forecast_heading& about, const forecast::season_forecast& found,
                            output_format format);

/// The matches to come, one by one.
std::string format_matches(const forecast_heading& about, const forecast::season_forecast& found,
                           output_format format);

/// Each team's chance of reaching each round of a cup.
std::string format_cup_forecast(const CupForecast& found, output_format format);

/// How good forecasts were, as text or JSON.
std::string format_evaluation(const forecast::evaluation& found, output_format format);

/// "34 %", "0.4 %", "<0.1 %", and "certain" or "impossible" where it is proved.
std::string chance_text(const forecast::chance& x);

} // namespace touchline::server
