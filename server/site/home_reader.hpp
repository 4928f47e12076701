// Reads what a league's home page is made of, before it is filtered for a caller.
#pragma once

#include "messages/league/site/home.pb.h"
#include "messages/runtime/error.hpp"
#include "server/shared/gateway/league_services.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <string>
#include <vector>

namespace touchline::server {

/// Divisions and cups on a home page. The others are counted.
inline constexpr std::size_t max_home_competitions = 64;
/// Results on a home page, and as many fixtures.
inline constexpr int max_home_matches = 8;

struct home_material {
  /// False if there is no such league.
  bool exists = false;
  /// Everything but `competitions`, `results` and `fixtures`. It has a whole page of notices.
  LeagueHome league;
  /// For each division and cup, one entry of `competitions` with its whole table, and its own
  /// `results` and `fixtures`. They may belong to joined leagues, which have their own rules.
  std::vector<LeagueHome> parts;
  /// Nothing in it is newer than this time, in milliseconds since 1970.
  int64_t changed_ms = 0;
};

/// Reads the league that `pyramid` is or has joined. It reads one season of each competition, and
/// nothing of other leagues. Blocks.
tl::expected<home_material, refusal> read_home_material(league_services& services,
                                                        view_reader& views,
                                                        front::consistency level,
                                                        const std::string& pyramid);

/// Keeps the latest `results` and the earliest `fixtures`, in that order.
void keep_nearest_matches(LeagueHome& home);

} // namespace touchline::server
