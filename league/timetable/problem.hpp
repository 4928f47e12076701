#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <string>
#include <vector>

namespace touchline::timetable {

/// Teams and slots are numbered from 0. A slot is a time at which a team plays once at most: a
/// round of the competition, or a weekend.
using team_number = std::uint8_t;
using slot_number = std::uint8_t;

/// Whether a team is one of these.
inline bool contains(const std::vector<team_number>& teams, team_number team) {
  return std::find(teams.begin(), teams.end(), team) != teams.end();
}

/// The bounds of a problem; teams as in a league's table.
inline constexpr std::uint32_t most_teams = 64;
inline constexpr std::uint32_t most_slots = 128;
inline constexpr std::uint32_t most_meetings = 4;
/// The most that breaking a rule once can cost, and the most rules.
inline constexpr std::uint32_t most_weight = 100'000;
inline constexpr std::size_t most_rules = 20'000;

/// A match by its teams, without a time.
struct pairing {
  team_number home = 0;
  team_number away = 0;

  friend bool operator==(const pairing&, const pairing&) = default;
};

/// A match at its time.
struct placed_match {
  team_number home = 0;
  team_number away = 0;
  slot_number slot = 0;

  friend bool operator==(const placed_match&, const placed_match&) = default;
};

/// Every match of a season, by slot and home team.
using placed_matches = std::vector<placed_match>;

/// Which of a team's matches a rule is about.
enum class venue : std::uint8_t { home, away, either };

/// What a rule limits. The names in brackets are those of the RobinX format (Van Bulck, Goossens,
/// Schönberger, Guajardo, "RobinX: A three-field classification and unified data format for
/// round-robin sports timetabling", European Journal of Operational Research 280, 2020).
enum class rule_kind : std::uint8_t {
  /// Each of `teams` plays `least` to `most` matches at `where` in `slots`, against `opponents` if
  /// there are any (CA1, CA2).
  matches_of_team,
  /// The same in every `window` consecutive slots (CA3); without `opponents` in so many consecutive
  /// matches, when teams may rest.
  matches_in_a_row,
  /// `least` to `most` of `pairings` are in `slots` together (CA4, GA1).
  matches_together,
  /// Each of `teams` has at most `most` breaks in `slots`: matches at the same kind of venue,
  /// `where`, as its match before (BR1).
  breaks_of_team,
  /// All of `teams` together have at most `most` breaks in `slots` (BR2).
  breaks_together,
  /// No two of `teams` ever differ by more than `most` in home matches played; the worst moment
  /// counts (FA2).
  even_home_matches,
  /// Two meetings of two of `teams` have at least `least` slots between them (SE1).
  apart,
};

/// The `rule::origin` of what nobody asked for.
inline constexpr std::uint32_t no_origin = 0xffff'ffff;

/// One rule. Breaking it costs `weight` for each match, break or slot too many or too few.
struct rule {
  rule_kind kind = rule_kind::matches_of_team;
  venue where = venue::either;
  /// No list with a broken hard rule can be played; soft ones are wishes.
  bool hard = true;
  std::uint32_t weight = 1;
  std::uint32_t least = 0;
  std::uint32_t most = 0;
  /// For `matches_in_a_row`.
  std::uint32_t window = 0;
  std::vector<team_number> teams;
  std::vector<team_number> opponents;
  std::vector<pairing> pairings;
  /// All slots when empty.
  std::vector<slot_number> slots;
  /// What asked for it: the caller's own number.
  std::uint32_t origin = 0;
};

/// A season to be arranged: every two teams meet `meetings` times, at both grounds as evenly as
/// they can.
struct problem {
  std::uint32_t teams = 0;
  std::uint32_t slots = 0;
  std::uint32_t meetings = 2;
  /// Every two teams meet once in each half of the slots. Needs two meetings.
  bool halves = false;
  std::vector<rule> rules;

  /// How many matches each team has.
  [[nodiscard]] std::uint32_t matches_of_a_team() const noexcept { return (teams - 1) * meetings; }

  /// True if there are slots in which a team has no match.
  [[nodiscard]] bool has_rests() const noexcept { return slots > matches_of_a_team(); }
};

/// True if a rule looks at all matches of a team, whoever the opponent is.
inline bool against_everybody(const problem& given, const rule& one, team_number team) {
  if (one.opponents.empty())
    return true;
  std::uint64_t all = std::uint64_t{1} << team;
  for (const auto other : one.opponents)
    all |= std::uint64_t{1} << other;
  return static_cast<std::uint32_t>(std::popcount(all)) == given.teams;
}

/// What a timetable costs: the broken hard rules first, then the wishes.
struct cost {
  std::int64_t hard = 0;
  std::int64_t soft = 0;

  friend auto operator<=>(const cost&, const cost&) = default;
};

} // namespace touchline::timetable
