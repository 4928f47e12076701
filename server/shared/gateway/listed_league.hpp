// What the list of leagues, the search and the sitemap need of one league.
#pragma once

#include "server/shared/structure/league_view.hpp"

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace touchline::server {

/// A division or cup that has a season.
struct listed_division {
  /// A former key is listed separately, under the name of the division that it has become.
  std::string key;
  std::string name;
  std::string words;
  std::string newest_season;
  /// Its entry in /v1/leagues.
  std::string json;
  Published choice = NOT_CHOSEN;
  /// It belongs to the league that this one has joined. `json` is then for callers who may not read
  /// that league.
  bool has_moved = false;
};

/// Offsets into its league's `team_text`, which need far less memory than strings.
struct listed_team {
  uint32_t words = 0;
  uint32_t club_words = 0;
  uint32_t key = 0;
  uint32_t end = 0;
  /// An index into its league's `divisions`.
  uint32_t division = 0;
};

/// All words are as `nodes::searchable_words` returns them.
struct listed_league {
  std::string_view text(uint32_t begin, uint32_t end) const {
    return std::string_view{team_text}.substr(begin, end - begin);
  }

  /// The league that keeps its clubs, and under which its teams are shown.
  const std::string& shown_as() const {
    return !divisions.empty() && divisions.front().has_moved ? joined_to : pyramid;
  }

  std::string pyramid;
  bool exists = false;
  Audience audience = OWN_ACCOUNTS;
  /// Itself, or a league that it is joined with.
  bool is_suspended = false;
  /// Set if both leagues say so.
  std::string joined_to;
  std::string name;
  std::string words;
  /// Those that have moved, then the league's own in their order, and then its cups.
  std::vector<listed_division> divisions;
  std::vector<listed_team> teams;
  std::string team_text;
  /// The other leagues whose rows it was made from.
  std::vector<std::string> related;
};

using shared_listed_league = std::shared_ptr<const listed_league>;

/// By `Audience`: whether a caller may read the leagues that have it.
using audience_set = std::array<bool, Audience_ARRAYSIZE>;

/// Whether the entity at an address has ever had an event. Blocks.
using event_check = std::function<tl::expected<bool, refusal>(const std::string&)>;

/// Blocks.
tl::expected<listed_league, refusal> read_listed_league(view_reader& views,
                                                        const event_check& has_had_events,
                                                        const std::string& pyramid);

/// Reads the view in long pages, which is quicker for many leagues than a few reads for each. Calls
/// `visit` for each league from `first` on that has rows, until it returns false. The reader that
/// it passes has that league's rows in memory. Blocks.
tl::expected<void, refusal> visit_league_rows(
  view_reader& views, const std::string& first,
  const std::function<bool(const std::string& pyramid, view_reader&)>& visit);

} // namespace touchline::server
