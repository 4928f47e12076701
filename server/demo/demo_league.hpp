// A made-up Sunday league in the middle of its season, for looking around.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/security/identity_key.hpp"

#include <tl/expected.hpp>

#include <array>
#include <chrono>
#include <string>

namespace touchline::demo {

struct account {
  const char* account;
  const char* name;
  Role role;
  /// Whom a visitor plays by signing in with it.
  const char* part;
};

inline constexpr account secretary{"millbrook/secretary", "Pat Morgan", LEAGUE_ADMINISTRATOR,
                                   "league secretary"};
inline constexpr account official{"millbrook/club", "Alex Reid", TEAM_OWNER, "Red Lion official"};
inline constexpr account referee{"millbrook/referee", "Chris Bell", VIEWER, "referee"};
inline constexpr std::array accounts{secretary, official, referee};

/// Of every account.
inline constexpr const char* password = "millbrook demo";

/// The division that a visitor sees first.
inline constexpr const char* top_division = "millbrook.1";

/// Creates the league in an empty store, with results up to `today` and a few things for each
/// account to do. The same date gives the same league.
tl::expected<void, refusal> create_league(nodes::league_access& access,
                                          const nodes::identity_key& key,
                                          std::chrono::sys_days today);

} // namespace touchline::demo
