// The made-up teams, grounds and players of the demo league.
#pragma once

#include "messages/values.hpp"

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::demo {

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
