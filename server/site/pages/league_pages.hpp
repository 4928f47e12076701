// The pages about a whole league, and the search.
#pragma once

#include "messages/league/site/home.pb.h"
#include "messages/league/site/notices.hpp"
#include "server/shared/formats/page_address.hpp"
#include "server/site/pages/page.hpp"

namespace touchline::pages {

page home_page(const LeagueHome& home, const language& words);

page notices_page(const page_league& league, const Notices& notices, const language& words);

/// `area` is `privacy` or `legal`, and `text` is not empty.
page legal_page(const page_league& league, page_area area, const std::string& text,
                const language& words);

page search_page(const SearchRequest& request, const SearchResults& found, const language& words);

} // namespace touchline::pages
