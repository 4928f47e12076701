// Sorts a file's matches into competitions and names them, from what the caller states, the file's
// columns and title, and the file's name.
#pragma once

#include "league/files/season_label.hpp"
#include "league/files/season_source.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

namespace touchline::league {

/// The most seasons in one file, counting those of each division, group and cup.
inline constexpr std::size_t max_file_seasons = 500;

/// Says that a file is beyond max_file_seasons.
phrase too_many_file_seasons();

/// A competition with its matches of all seasons.
struct file_competition {
  std::string name;
  /// Its name in releases up to 0.2.0. Empty if those did not have this competition.
  std::string former_name{};
  /// The name that the file gives it, if that is reliable. It may tell the country and tier.
  std::string official_name{};
  /// The name, or its category, is told from others by letters that a key cannot hold.
  bool needs_hash = false;
  bool crosses_new_year = false;
  /// In the file's order, with byes. A match keeps its `league` only if that ends with the season.
  std::vector<named_match> matches{};
};

/// The season that the file's name or folder gives.
std::optional<season_label> season_of_file_name(std::string_view file_name);

/// The season of dates that have no year: the stated or remembered one, or else that of the stated
/// name, of `title` or of the file's name. A label of four digits is one calendar year.
/// @param title the competition as the file's content gives it, or empty
std::optional<season_label> known_season(const interpretation& how, std::string_view title,
                                         std::string_view file_name);

/// The key of a file's only competition, as far as the stated name or the file's name tells.
std::string key_of_unread_file(std::string_view stated_name, std::string_view file_name);

/// Decides the topic `competition`. Takes the source's matches, and adds to its notes.
tl::expected<std::vector<file_competition>, phrase> find_competitions(season_source& source,
                                                                      std::string_view file_name,
                                                                      interpretation& how);

} // namespace touchline::league
