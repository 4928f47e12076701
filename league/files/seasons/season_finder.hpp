// Sorts a competition's matches into seasons, from what the caller states, the season column, the
// file's title and name, and the dates.
#pragma once

#include "league/files/season_file.hpp"
#include "league/files/seasons/season_naming.hpp"

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace touchline::league {

/// The matches of one competition in one season.
struct season_matches {
  /// Has only the fields about the season. `season` is empty if the dates alone will tell it.
  season_file season;
  std::vector<named_match> matches;
};

/// Decides the topic `season` for the competitions of one file.
class season_finder {
public:
  /// @param source gives the title, and receives notes
  season_finder(std::span<const file_competition> competitions, season_source& source,
                std::string_view file_name, interpretation& how);

  /// Takes the competition's matches. Returns nothing if it has more than max_file_seasons.
  std::optional<std::vector<season_matches>> split(file_competition& competition);

  /// Records the seasons that were told from the dates after split() had left them open.
  /// @param open positions in `seasons`
  void decide_open(std::span<season_file> seasons, std::span<const std::size_t> open);

private:
  season_file decide(decision proposal, const season_label& label, std::string_view alias);
  season_file decide_whole(const file_competition& competition);
  season_file decide_written(std::span<const named_match> matches, bool with_term);

  season_source& source_;
  interpretation& how_;
  std::string stated_;                ///< the key of the season, or empty
  std::optional<season_label> known_; ///< as known_season() gives it
  bool is_named_ = false;             ///< by the caller or the title
  bool has_several_ = false;          ///< in the season column
};

} // namespace touchline::league
