// The made-up accounts, teams, grounds and players of the demo league.
#pragma once

#include "messages/league/values.hpp"

#include <array>
#include <string>
#include <string_view>
#include <vector>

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

struct team {
  /// Index into `division_names`.
  size_t division;
  std::string_view name;
  std::string_view ground;
  /// Empty for a club with only this team.
  std::string_view club = {};
};

/// From the top division down.
inline constexpr std::array<std::string_view, 3> division_names{"Premier Division", "Division One",
                                                                "Division Two"};

/// Within a division, the strongest team comes first.
const std::vector<team>& teams();

/// A team's players, goalkeeper first and forwards last. `seed` tells teams apart.
std::vector<Player> squad_of(std::string_view seed);

} // namespace touchline::demo
