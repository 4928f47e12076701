// Decides whether a competition is a cup or has tables, and which matches count towards which.
#pragma once

#include "league/files/season_file.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace touchline::league {

/// Matches with a table of their own, as positions in the list.
struct league_part {
  std::string name; ///< "Group A", "Apertura"; empty for the competition's main table
  std::vector<std::size_t> matches;
};

/// What one season of a competition is made of. Every match is in `cup`, `leagues` or `play_offs`,
/// or its row is recorded as skipped.
struct season_parts {
  /// If it is set, the other fields are empty.
  std::optional<season_file> cup;
  std::vector<league_part> leagues;
  /// The season_match::split_part of each match of a division that splits.
  std::map<std::size_t, std::size_t> split;
  /// Empty unless there is exactly one table.
  std::vector<std::size_t> play_offs;
  std::vector<phrase> notes;
};

/// One season of a competition.
struct competition_source {
  std::span<const named_match> matches;
  /// Matches with a bye or an unknown team.
  std::span<const named_match> unpaired{};
  /// Has the name, key and season, which a cup keeps.
  season_file heading{};
  /// If the file has other competitions, the subject of each stage begins with this one's name.
  bool is_alone = true;
  /// A faulty row may be the reason why a cup cannot be read, so its groups do not replace it.
  bool has_faults = false;
  /// only_club() of the whole file, which a competition with few matches does not show.
  std::optional<std::string> club{};
};

/// The club that plays in every match, with one team or with several that share a first word.
std::optional<std::string> only_club(std::span<const named_match> matches);

/// Decides the topics `stage` and `kind`. Not for Touchline's own exports.
/// @returns the error `not_a_league` for a cup that cannot be read, without skipping any of its
/// rows
tl::expected<season_parts, import_error> find_parts(const competition_source& source,
                                                    interpretation& how);

} // namespace touchline::league
