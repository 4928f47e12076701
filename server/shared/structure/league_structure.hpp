// Assembles a league from the rows of the view `league`. Nothing here is filtered for a caller.
#pragma once

#include "server/shared/structure/league_view.hpp"

#include <map>
#include <string>
#include <vector>

namespace touchline::server {

/// A division or cup that has a season.
struct stored_competition {
  /// Sorted, and never empty.
  std::vector<std::string> seasons;
  SeasonRow newest;
};

/// What is stored under one league's key.
struct stored_league {
  /// As pyramid.update left it. It always has the key.
  League described;
  /// Includes the shared play-offs. A league whose rules cannot be read is private.
  Disclosure disclosure;
  /// False before its team manager is created, and after that is deleted.
  bool has_rules = false;
  bool is_suspended = false;
  /// By key, including former keys.
  std::map<std::string, stored_competition> competitions;
};

/// Ignores the leagues that it is joined with.
tl::expected<stored_league, refusal> read_stored_league(view_reader& views,
                                                        const std::string& pyramid);

/// A league, together with those that have joined it.
struct league_structure {
  /// Includes the cups, and the divisions that pyramid.update has not described. `joined_to` is set
  /// only if both leagues say so, and the competitions that have moved there are then left out.
  League league;
  /// By key: the league itself and those that have joined it.
  std::map<std::string, stored_league, std::less<>> tenants;

  const stored_league& own() const { return tenants.at(league.pyramid()); }

  /// Null if the competition has no season in these leagues.
  const stored_competition* find(const std::string& competition) const;
};

/// The league with this key. It is empty if there is none.
tl::expected<league_structure, refusal> read_structure(view_reader& views,
                                                       const std::string& pyramid);

/// The league that this one has joined, or else the league itself.
tl::expected<league_structure, refusal> read_joined_structure(view_reader& views,
                                                              const std::string& pyramid);

} // namespace touchline::server
