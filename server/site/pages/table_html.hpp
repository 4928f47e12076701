// A table as HTML, with the classes of web/tables/league_table.js.
#pragma once

#include "messages/league/competitions/tables.hpp"
#include "server/site/pages/page.hpp"

namespace touchline::pages {

/// The rows in their groups, and the footnotes about deductions and the league's decisions.
html table_html(const LeagueTable& table, const language& words);

/// "1. Ash Rovers 12 · 2. Elm Town 10": the first rows with their points.
std::string table_summary(const LeagueTable& table);

} // namespace touchline::pages
