// Finds leagues and teams by name, for GET /v1/search and the HTML that the server writes.
#pragma once

#include "messages/league/site/home.pb.h"
#include "server/shared/gateway/league_directory.hpp"
#include "touchline/http_problem.hpp"

#include <cstddef>

namespace touchline::server {

/// Results on one page of a search.
inline constexpr std::size_t search_page_size = 25;
/// The longest search, in Unicode code points.
inline constexpr std::size_t max_search_code_points = 100;

/// Finds one page of what `who` may read; `Grant{}` is a visitor. Blocks.
tl::expected<SearchResults, http_problem> search_leagues(league_directory& directory,
                                                         front::consistency level,
                                                         const SearchRequest& request,
                                                         const Grant& who);

} // namespace touchline::server
