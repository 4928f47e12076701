// Chooses the competitions to read when a league is too large to read a whole season of it.
#pragma once

#include "messages/league/matches/calendars.hpp"
#include "messages/league/matches/schedules.hpp"
#include "server/shared/reads/optional_reads.hpp"

#include <optional>
#include <string>
#include <vector>

namespace touchline::server {

/// Divisions and cups in one reading of a league's season.
inline constexpr size_t max_read_competitions = 64;

/// What a reader of a league's season is interested in. A small league is always read whole.
struct season_focus {
  /// Keys of divisions or cups.
  std::vector<std::string> competitions = {};
  /// Single matches, by `league` and `after`.
  std::vector<ChangedMatch> matches = {};
  /// Further teams by key, and grounds by name or ID.
  std::vector<std::string> teams = {};
  std::vector<std::string> grounds = {};
  /// The season's `league` lists every undescribed division, even if it is not read.
  bool lists_all = false;

  bool is_empty() const { return competitions.empty() && matches.empty() && teams.empty(); }
};

/// The part of a large league that a focus needs.
struct league_part {
  /// The focus, then the competitions that have one of its teams or a team that shares one of its
  /// grounds. Without a focus, the league's first competitions.
  std::vector<std::string> keys;
  /// The number of competitions in the whole league.
  size_t total = 0;
  /// True if `keys` would be longer without max_read_competitions.
  bool is_cut = false;
};

/// Nothing if the league is small enough to be read whole. Blocks.
std::optional<league_part> choose_part(optional_reads& reads, const League& described,
                                       const std::string& season, const season_focus& focus);

/// The league's grounds that these lists' teams or matches use, or that the focus names. Blocks.
Grounds read_used_grounds(optional_reads& reads, const std::string& pyramid,
                          const std::vector<const FixtureList*>& lists, const season_focus& focus);

} // namespace touchline::server
