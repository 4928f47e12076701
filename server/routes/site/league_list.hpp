// The pages of /v1/leagues.
#pragma once

#include "actors/runtime/recent_table.hpp"
#include "nodes/front/http/packed_text.hpp"
#include "nodes/front/http/problem.hpp"
#include "server/routes/site/league_index.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace touchline::front {

/// Divisions and cups on one page, by default and at most.
inline constexpr std::size_t max_listed_leagues = 512;
/// Pages whose bytes are cached. The one that was used longest ago makes room.
inline constexpr std::size_t max_cached_league_pages = 32;

/// Which page to list.
struct league_list_query {
  /// Empty for all leagues.
  std::string pyramid;
  /// The league and the division of the entry before the page; empty for the first page.
  std::string after_pyramid;
  std::string after_division;
  std::size_t limit = max_listed_leagues;
};

/// Reads the parameters `pyramid`, `after` and `limit`, and ignores any others.
tl::expected<league_list_query, problem> read_league_list_query(std::string query);

/// Used on the model keeper's thread only.
class league_list {
public:
  /// `index` must outlive it.
  explicit league_list(league_index& index);
  league_list(const league_list&) = delete;
  league_list& operator=(const league_list&) = delete;

  /// `{"leagues":[…],"next":…}`, with leagues by key. Null if the index is not ready for it.
  std::shared_ptr<const packed_text> page(const league_list_query& query,
                                          const league_rights& rights);

private:
  struct cached_page {
    std::shared_ptr<const packed_text> text;
    /// The keys of the leagues that it depends on. `last` is empty for the last page.
    std::string first;
    std::string last;
  };

  std::optional<cached_page> write(const league_list_query& query, const league_rights& rights,
                                   const std::set<std::string>& only);
  std::optional<std::vector<listed_division>> entries_of(const std::string& pyramid,
                                                         const league_rights& rights);

  league_index& index_;
  actors::recent_table<cached_page> pages_{max_cached_league_pages};
};

} // namespace touchline::front
