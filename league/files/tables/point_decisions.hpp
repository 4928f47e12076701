#pragma once

// Points that a league took from its teams or gave to them, as Touchline's own tables have them
// beside the matches.

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::league {

/// The headings under which they stand, in the row of the team's first match.
inline constexpr const char* home_points_heading = "home_adjustment";
inline constexpr const char* away_points_heading = "away_adjustment";

/// One decision.
struct point_decision {
  std::string team;   ///< its name, or its key
  int points = 0;     ///< negative when they were taken
  std::string date;   ///< YYYY-MM-DD; empty for none
  std::string reason; ///< empty for none

  friend bool operator==(const point_decision&, const point_decision&) = default;
};

/// What was decided about one team, as a cell has it: "3 taken on 2026-10-01: late accounts".
std::string point_text(std::span<const point_decision> all);

/// Adds the decisions in a cell that point_text() has written.
void read_point_text(std::string_view cell, std::string_view team,
                     std::vector<point_decision>& out);

} // namespace touchline::league
