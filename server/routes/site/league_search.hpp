// Finds leagues and teams by name, for GET /v1/search and the HTML that the server writes.
#pragma once

#include "messages/league/site/home.pb.h"
#include "nodes/front/dispatch/gateway.hpp"
#include "server/routes/access/league_sources.hpp"

#include <cstddef>
#include <functional>

namespace touchline::front {

/// Results on one page of a search.
inline constexpr std::size_t search_page_size = 25;
/// The longest search, in Unicode code points.
inline constexpr std::size_t max_search_code_points = 100;

/// Finds one page of what `who` may read; `Grant{}` is a visitor. Thread safe. Calls `done` at once
/// or later, on any thread.
void search_leagues(const league_sources& from, bool has_public_reads, const SearchRequest& request,
                    const Grant& who,
                    const std::function<void(tl::expected<SearchResults, problem>)>& done);

} // namespace touchline::front
