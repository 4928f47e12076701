// What a forecast is made from, as files and the league have it.
#pragma once

#include "league/forecast/season_forecast.hpp"
#include "messages/league/matches/fixtures.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::server {

/// A season that somebody asks about, and the other seasons that are known.
struct forecast_material {
  std::vector<forecast::dated_season> seasons;
  size_t season = 0; ///< which of them it is about
  league::rules by;
  std::vector<forecast::known_play_off> play_offs;
  /// Of a league: another number when anything changed that this was made from.
  uint64_t content = 0;
  /// Set if the season is a cup. `seasons` then has only its league's divisions, or nothing.
  std::optional<FixtureList> cup{};
  /// The places in `seasons` of the divisions that the cup's teams play in.
  std::vector<size_t> cup_divisions{};
  /// Teams that promotion and play-off places pass over.
  std::vector<league::team_index> passed_over{};
};

/// The season of a file with its rules, without other seasons; a sentence when the rules cannot be.
tl::expected<forecast_material, phrase> to_forecast_material(const league::season_file& file,
                                                             const league::rule_choice& choice);

/// The season of a league, in the same way.
tl::expected<forecast_material, phrase> to_forecast_material(const FixtureList& list);

/// A season of the league as one among others.
forecast::dated_season to_dated_season(const FixtureList& list);

/// The result that `text` assumes of a match to come: "Arsenal-Chelsea=2-1". Names may be
/// shortened. `field` is what a refusal calls the place of the text.
tl::expected<forecast::assumed_result, phrase> read_assumed_result(
  const std::string& field, std::string_view text, const forecast::dated_season& season);

/// The day up to which results are known when somebody says "after 20", a round, or a day.
tl::expected<forecast::day_number, phrase> read_known_until(const std::string& field,
                                                            const std::string& text,
                                                            const forecast::dated_season& season);

} // namespace touchline::server
