// What a cup's bracket follows from, and what it consists of.
#pragma once

#include "league/cups/cup_format.hpp"
#include "league/rules/rules.hpp"
#include "league/rules/table.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace touchline::cups {

/// Positions in a round's `slots`: a tie with the home team first, a bye, or a group.
using draw_entry = std::vector<std::size_t>;

struct round_draw {
  std::vector<draw_entry> entries{};
  /// A group stage's matches, if they are not a round robin.
  std::vector<draw_entry> matches{};
};

/// A match and its place in the cup. All numbers start at 0.
struct cup_match {
  std::size_t round = 0;
  /// The number of its tie or group.
  std::size_t tie = 0;
  /// Its number within the tie or group.
  std::size_t leg = 0;
  team home = no_team;
  team away = no_team;
  std::optional<match_result> result{};
  bool is_void = false;
};

struct cup_withdrawal {
  team who = no_team;
  /// The last round in which it had a match. It does not qualify from that round's group, and does
  /// not drop into the plate or the third-place match.
  std::size_t round = 0;
};

/// Everything that a bracket follows from.
struct cup_state {
  /// As `plan_rounds` returns it.
  cup_format format{};
  /// By round. Rounds that have no draw are empty, or beyond the end.
  std::vector<std::optional<round_draw>> draws{};
  /// In any order. Matches that the bracket does not need are ignored.
  std::vector<cup_match> matches{};
  std::vector<cup_withdrawal> withdrawn{};
  /// Points, tie-breaks, deductions and expelled teams for the groups, by the cup's team numbers.
  league::rules table_rules{};
};

/// As CupSide.Source in the catalogue.
enum class slot_source : std::uint8_t {
  entrant,
  winner,
  loser,
  group_position,
  best_placed,
  undrawn,
};

/// A place in a round, and the team that takes it.
struct slot {
  /// `no_team` while it is not known, or if the place is vacant.
  team who = no_team;
  bool is_known = false;
  slot_source source = slot_source::entrant;
  std::size_t from_round = 0;
  /// The tie or group in that round.
  std::size_t from = 0;
  /// From 0, in the group or among the best-placed teams.
  std::size_t position = 0;
  /// Lower is better.
  int seed = 0;
  /// The group that it came through, or -1.
  int group = -1;
  /// Whether any team that can take this place has had a bye.
  bool had_bye = false;
  /// The teams that can still take this place, except those that would come as best-placed teams.
  std::vector<team> candidates{};
  /// The team holds this place only so that the result of its next tie stands, and goes no further.
  bool is_disqualified = false;
};

/// Whether a place is taken by a team from a group stage.
inline bool is_from_group(const slot& x) {
  return x.source == slot_source::group_position || x.source == slot_source::best_placed;
}

/// A match that the bracket needs.
struct needed_match {
  /// Its teams are `no_team` until both are known. Once it exists, it is a copy of that match.
  cup_match match{};
  /// Which of the round's dates it is planned for: its leg, or its group's matchday.
  std::size_t day = 0;
  /// Its place in `cup_state::matches`, if it exists.
  std::optional<std::size_t> found{};
};

struct cup_tie {
  /// Positions in the round's `slots`. `home` is at home in the first match.
  std::size_t home = 0;
  std::size_t away = 0;
  std::vector<needed_match> matches{};
  /// Its first team is `home`.
  tie_verdict verdict{};
  team winner = no_team;
  team loser = no_team;

  bool is_decided() const { return verdict.decision != tie_decision::undecided; }
};

struct group_row {
  /// Its `team` is the cup's number for the team.
  league::standing row{};
  /// True if `round_plan::order` put the team here.
  bool is_ordered = false;
};

/// A match of a group, between two positions in the round's slots.
struct group_pairing {
  std::size_t home = 0;
  std::size_t away = 0;
  /// The matchday, from 0.
  std::size_t day = 0;
};

struct cup_group {
  draw_entry slots{};
  std::vector<group_pairing> pairings{};
  /// One for each pairing.
  std::vector<needed_match> matches{};
  /// Empty until all of the group's teams are known.
  std::vector<group_row> table{};
  bool is_complete = false;
};

struct cup_round {
  std::vector<slot> slots{};
  /// Whether the ties or groups are known.
  bool is_drawn = false;
  bool is_ready_to_draw = false;
  bool is_complete = false;
  std::vector<cup_tie> ties{};
  /// Positions in `slots`.
  std::vector<std::size_t> byes{};
  std::vector<cup_group> groups{};
  /// The ranking of the teams just below the qualifying positions, if some of them qualify.
  std::vector<group_row> best_placed{};
  /// The places that go on to the next round, and the others, best first after a group stage.
  std::vector<slot> survivors{};
  std::vector<slot> losers{};
};

struct bracket {
  std::vector<cup_round> rounds{};
  team winner = no_team;
  team runner_up = no_team;
  team third = no_team;
  team plate_winner = no_team;
  bool is_complete = false;
  /// If the cup plays for every place: the teams from first to last. `no_team` for a place that is
  /// undecided or vacant.
  std::vector<team> positions{};
};

/// The matches of a round whose teams are known, by day and then by tie or group.
std::vector<needed_match> matches_of_round(const cup_round& round);

/// Whether a team has withdrawn from the cup.
bool has_withdrawn(const cup_state& cup, team who);

/// Whether a team withdrew without having a match after this round.
bool has_left_by(const cup_state& cup, team who, std::size_t round);

/// Who is awarded a match because a team has withdrawn. `by_goals` if neither has.
league::award walkover_in(const cup_state& cup, const cup_match& match);

/// A tie's matches for `judge_tie`, from the point of view of one of its teams.
std::vector<tie_leg> legs_of(const std::vector<needed_match>& matches, team first);

/// The seed of a round's best entrant. Teams that enter later have better seeds.
int first_seed_in(std::size_t round);

/// The seed of the best team from a round's groups.
int first_seed_after(std::size_t round);

} // namespace touchline::cups
