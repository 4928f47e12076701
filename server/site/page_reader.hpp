// Reads what the page at an address shows to a visitor.
#pragma once

#include "server/site/pages/competition_pages.hpp"
#include "server/site/visitor_reads.hpp"

namespace touchline::server {

/// The league that a competition or league belongs to now. What a visitor cannot read is left
/// empty.
pages::page_league read_page_league(const visitor_reads& reads, const std::string& key);

/// NOT_FOUND if there is no such page, and UNAUTHENTICATED if its league is private. Blocks until
/// the deadline of `reads` at the latest.
tl::expected<pages::page, http_problem> read_page(const visitor_reads& reads,
                                                  const pages::page_address& where,
                                                  const pages::page_query& query,
                                                  const pages::language& words);

} // namespace touchline::server
