#pragma once

// A season in the middle of it, as it stands for whoever asks how it will end.

#include "league/cups/tie.hpp"
#include "league/rules/rules.hpp"
#include "league/rules/table.hpp"

#include <cstddef>
#include <vector>

namespace touchline::forecast {

/// A match that is to be played.
struct open_match {
  league::team_index home = 0;
  league::team_index away = 0;
};

/// A play-off match that was played already.
struct known_play_off {
  league::team_index home = 0;
  league::team_index away = 0;
  cups::match_result result;
};

/// A season as it stands. Whatever of it is a guess of the reader's, as in "what if", stands among
/// the results.
struct season_state {
  std::size_t teams = 0;
  std::vector<league::result> results;
  std::vector<open_match> open;
  std::vector<known_play_off> play_offs;
  league::rules by;
  /// Teams that promotion and play-off places pass over.
  std::vector<league::team_index> passed_over{};
};

} // namespace touchline::forecast
