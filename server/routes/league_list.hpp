// Which leagues and seasons there are, for /v1/leagues.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/front/http/problem.hpp"
#include "server/routes/listed_names.hpp"

#include <tl/expected.hpp>

#include <chrono>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace touchline::front {

/// Leagues that are listed.
inline constexpr std::size_t max_listed_leagues = 16'384;
/// Seasons of one league that are listed.
inline constexpr std::size_t max_listed_seasons = 512;

/// Reads the list from the addresses of what is stored. Of one thread; waits for the store.
class league_list {
public:
  explicit league_list(nodes::league_access& league, std::size_t limit = max_listed_leagues)
    : league_{league},
      limit_{limit} {}

  /// `{"leagues":[{"league":…,"seasons":[…],"name":…,"pyramid":…}]}`: leagues by key, their
  /// divisions in the league's order and then its cups, and the newest season last. Only divisions
  /// of pyramids that `is_shown`. A list that was begun after a request came is good for it.
  /// `"truncated":true` is added when a limit has cut the list short.
  tl::expected<std::string, problem> get(
    std::chrono::steady_clock::time_point asked,
    const std::function<bool(const std::string& pyramid)>& is_shown);

  struct listing {
    std::vector<listed_division> leagues;
    bool is_truncated = false;
  };

  /// The divisions and cups of all leagues, private or not. Unlike `get`, it waits until every name
  /// has been read once.
  storage::result<listing> read_with_all_names();

private:
  storage::result<listing> read();

  nodes::league_access& league_;
  std::size_t limit_;
  listed_names names_;
  listing known_;
  std::chrono::steady_clock::time_point begun_;
};

} // namespace touchline::front
