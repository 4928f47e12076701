#pragma once

// How a season will end, from its matches, those of other seasons, and its rules.

#include "league/forecast/dated_season.hpp"
#include "league/forecast/match_odds.hpp"
#include "league/forecast/season_outlook.hpp"
#include "touchline/phrase.hpp"

#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <tl/expected.hpp>

namespace touchline::forecast {

/// A forecast begins when a league has so many results for each team, this season's and earlier
/// ones together; before that all teams would be nearly the same.
inline constexpr std::size_t fewest_matches_of_a_team = 4;

/// "What if": a result of a match to come.
struct assumed_result {
  league::team_index home = 0;
  league::team_index away = 0;
  std::uint8_t home_goals = 0;
  std::uint8_t away_goals = 0;
};

/// What is asked. Everything that it looks at has to outlive it.
struct forecast_question {
  std::span<const dated_season> seasons; ///< of this league and others, in any order
  std::size_t season = 0;                ///< the one of them that is asked about
  league::rules by;
  std::vector<known_play_off> play_offs;
  /// Nothing of later days is known; all results are, if there is no such day.
  std::optional<day_number> until;
  std::vector<assumed_result> assumed;
  outlook_options options;
  /// For how many days from the next match on the matches are forecast one by one; 0 for none.
  int match_days = 0;
  /// Teams that promotion and play-off places pass over.
  std::vector<league::team_index> passed_over{};
};

struct likely_score {
  league::scoreline goals;
  double probability = 0;
};

struct match_forecast {
  day_number day = unknown_day;
  int round = 0;
  league::team_index home = 0;
  league::team_index away = 0;
  match_odds odds;
  league::goal_rates goals;
  std::array<likely_score, 3> likeliest{}; ///< the likeliest first
  std::array<stake, 2> stakes{};           ///< for the home team and the visitors
};

struct season_forecast {
  std::size_t played = 0;
  std::size_t matches = 0;
  day_number until = unknown_day; ///< the day of the newest result
  /// Without enough results there are no chances and no matches.
  bool has_enough_results = false;
  std::size_t known_results = 0; ///< of this league, over all seasons
  std::size_t needed_results = 0;
  std::vector<league::standing> table; ///< as it stands
  season_outlook outlook;
  std::vector<match_forecast> upcoming;
};

/// The last day on which a round was played, but for matches that were put off by more than some
/// days; nothing if there is no such round.
std::optional<day_number> end_of_round(const dated_season& season, int round);

/// Answers the question, or says in a sentence what is wrong with it: an assumed match that is not
/// to come. The same question has the same answer on every machine.
tl::expected<season_forecast, phrase> forecast_season(const forecast_question& question);

} // namespace touchline::forecast
