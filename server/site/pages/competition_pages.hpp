// The pages of a division or a cup.
#pragma once

#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/grounds.hpp"
#include "server/shared/formats/page_address.hpp"
#include "server/site/pages/page.hpp"

#include <map>
#include <optional>
#include <string>

namespace touchline::pages {

/// The parameters of a request's query.
using page_query = std::map<std::string, std::string, std::less<>>;

/// What the pages about matches are made of.
struct season_material {
  page_league league;
  FixtureList list;
  Grounds grounds;
  /// False if the competition publishes fixtures only.
  bool has_results = true;
};

/// A division's table.
page table_page(const page_league& league, const LeagueTable& table, const language& words);

/// Any other page. Nothing if the address names a match or a team that the season does not have.
std::optional<page> competition_page(const season_material& season, const page_address& where,
                                     const page_query& query, const language& words);

} // namespace touchline::pages
