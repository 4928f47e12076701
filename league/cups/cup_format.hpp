// The rounds of a cup, and how the missing ones are planned.
#pragma once

#include "league/cups/tie.hpp"
#include "touchline/phrase.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace touchline::cups {

/// A team's place in the cup's list of teams, from 0.
using team = int;
inline constexpr team no_team = -1;

inline constexpr std::size_t max_cup_teams = 256;
/// The most rounds of a cup, including its third-place match and plate.
inline constexpr std::size_t max_cup_rounds = 32;
/// The most sets of teams that a draw keeps apart.
inline constexpr std::size_t max_keep_apart_sets = 256;
/// The most matches of one group stage.
inline constexpr std::size_t max_group_matches = 2'048;

/// As DrawMethod in the catalogue.
enum class draw_method : std::uint8_t { each_round, drawn_bracket, seeded_bracket, reseeded };

enum class cup_section : std::uint8_t { main, third_place, plate, places };

struct group_rules {
  /// 0 for a knock-out round.
  std::size_t count = 0;
  std::size_t advance = 0;
  /// Further teams that qualify from position `advance + 1`.
  std::size_t best_placed = 0;
  std::size_t meetings = 1;
};

/// Teams that play each other for a range of places. A band of one team has its final position.
struct place_band {
  /// The round that they come from, and whether they are among its losers or its survivors.
  std::size_t round = 0;
  bool are_losers = false;
  /// The first of them in that list, from 0.
  std::size_t first = 0;
  std::size_t teams = 1;
  /// The best of their places, from 1.
  std::size_t place = 1;

  std::size_t last_place() const { return place + teams - 1; }
};

struct round_plan {
  cup_section section = cup_section::main;
  group_rules groups{};
  /// The round's other teams have byes. `plan_rounds` replaces 0 in a knock-out round.
  std::size_t ties = 0;
  tie_rules rules{};
  /// Best seed first.
  std::vector<team> entrants{};
  /// Lucky losers: teams that were knocked out and return.
  std::vector<team> reinstated{};
  /// Overrides the tie-breaks between teams that are level on points, highest first.
  std::vector<team> order{};
  /// Set by `plan_rounds`: how many teams the round has, including those with byes.
  std::size_t teams = 0;
  /// Set by `plan_rounds` in a round for places, best first.
  std::vector<place_band> bands{};

  bool has_groups() const { return groups.count > 0; }

  /// How many teams the largest group has. Only for a round with groups.
  std::size_t largest_group() const { return (teams + groups.count - 1) / groups.count; }

  /// How many teams reach the next round.
  std::size_t survivors() const {
    return has_groups() ? groups.count * groups.advance + groups.best_placed : teams - ties;
  }
};

struct cup_format {
  draw_method draw = draw_method::each_round;
  /// The main draw, then the third-place match, then the plate or the rounds for places.
  std::vector<round_plan> rounds{};
  bool has_preliminary_round = false;
  bool has_third_place = false;
  bool has_plate = false;
  /// Sets of teams that a random draw keeps apart.
  std::vector<std::vector<team>> keep_apart{};
  /// As CupFormat.keep_apart_until in the catalogue.
  std::size_t keep_apart_until = 0;
  /// Whether the plate leaves out the teams that have won a preliminary tie.
  bool is_plate_first_match_only = false;
  bool has_every_place = false;
  /// Set by `plan_rounds` with `has_every_place`: a band of one team for each place, best first.
  std::vector<place_band> final_places{};
};

/// Completes a format whose first round has its entrants: adds knock-out rounds until one team is
/// left, the third-place match, the plate and the rounds for places, and sizes every round. The
/// rounds that are given keep their places within their section. Byes go to the earliest possible
/// round.
tl::expected<cup_format, phrase> plan_rounds(cup_format format);

/// The fewest teams with which a group can fill its qualifying places.
std::size_t smallest_group(const group_rules& rules);

/// A format has more than `max_cup_rounds`.
phrase too_many_rounds();

/// The number of rounds in the main draw.
std::size_t main_rounds(const cup_format& format);

/// Whether the first round is a preliminary round: the format asks for one, and it has byes.
bool starts_with_preliminary_round(const cup_format& format);

/// The rounds whose losers play for the plate.
std::vector<std::size_t> plate_sources(const cup_format& format);

/// Whether only those of a round's losers enter the plate that have not played before.
bool filters_plate_entry(const cup_format& format, std::size_t round);

/// How many slots of the plate a round in `plate_sources` fills.
std::size_t plate_slots_from(const cup_format& format, std::size_t round);

/// Whether two of a round's losers play for third place.
bool feeds_third_place(const cup_format& format, std::size_t round);

/// The rounds that a round's teams come from. Empty for the first round.
std::vector<std::size_t> source_rounds(const cup_format& format, std::size_t round);

/// Whether a round is the last of its section.
bool is_last_round(const cup_format& format, std::size_t round);

/// Whether a round's pairings come from a draw, rather than from the bracket or the seeding.
bool needs_draw(const cup_format& format, std::size_t round);

/// Whether a round has just the survivors of the round before, and no byes, so that a bracket pairs
/// neighbours.
bool continues_bracket(const cup_format& format, std::size_t round);

/// "Preliminary round", "Round 2", "Semi-finals", "Plate final", "Group stage".
phrase round_name(const cup_format& format, std::size_t round);

/// "Group A" for 0, and "Group 27" after "Group Z".
phrase group_name(std::size_t group);

} // namespace touchline::cups
