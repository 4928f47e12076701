// Forecasts as the catalogue's messages ask for them and answer with them.
#pragma once

#include "league/forecast/evaluation.hpp"
#include "messages/league/competitions/forecasts.hpp"
#include "server/forecasts/forecast_material.hpp"

#include <tl/expected.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace touchline::server {

/// Matches of so many days are forecast one by one, unless somebody says otherwise.
inline constexpr int usual_forecast_days = 7;

/// What `asked` means for a season, or a sentence that says what is wrong with it. The question
/// looks into `from`. `dashes` stands before the names of fields in the sentence: "--" for options.
tl::expected<forecast::forecast_question, phrase> read_question(const ForecastGet& asked,
                                                                const forecast_material& from,
                                                                std::string_view dashes = {});

Forecast to_message(const forecast::forecast_question& question,
                    const forecast::season_forecast& found);

ForecastQuality to_message(const forecast::evaluation& found);

/// The prizes that a league's rules have.
std::vector<forecast::prize> prizes_of(const league::places& by);

/// "promotion_play_off".
std::string key_of(forecast::prize what);

/// "2-1".
std::string score_text(const league::scoreline& x);

} // namespace touchline::server
