// Who wins a knock-out tie. Cups and promotion play-offs both use this.
#pragma once

#include "league/rules/table.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

namespace touchline::cups {

/// The most replays of one tie.
inline constexpr std::size_t max_replays = 8;

enum class tie_format : std::uint8_t { one_match, replay, two_legs };

/// A tie that is still level after its last match goes to penalties.
struct tie_rules {
  tie_format format = tie_format::one_match;
  bool away_goals = false;
  /// Used by `tie_format::replay`.
  std::size_t replays = 1;
  bool is_neutral = false;

  std::size_t most_matches() const {
    if (format == tie_format::replay)
      return 1 + replays;
    return format == tie_format::two_legs ? 2 : 1;
  }
};

/// As Score.Ruling in the catalogue.
enum class tie_ruling : std::uint8_t { none, disqualified, later_result_stands };

/// The goals include extra time.
struct match_result {
  int home_goals = 0;
  int away_goals = 0;
  /// An award decides the whole tie, whatever the goals.
  league::award awarded = league::award::by_goals;
  league::shoot_out_winner shoot_out = league::shoot_out_winner::none;
  /// Only with an award to one team.
  tie_ruling ruling = tie_ruling::none;

  /// The same result with the home and away teams swapped.
  match_result reversed() const;
};

/// One match of a tie between a first and a second team.
struct tie_leg {
  bool is_first_at_home = true;
  std::optional<match_result> result{};
  /// One of two legs may be void. The other then decides the tie alone.
  bool is_void = false;
};

enum class tie_decision : std::uint8_t {
  undecided,
  goals,
  away_goals,
  penalties,
  award,
  unopposed,
};

/// Why the results of a tie cannot be right.
enum class tie_problem : std::uint8_t {
  none,
  needs_shoot_out,
  /// A shoot-out follows a match that has a winner.
  shoot_out_not_needed,
  /// A shoot-out follows a first leg, or a match that is to be replayed.
  shoot_out_too_early,
  first_leg_missing,
  /// No match is left that could decide the tie.
  cannot_be_void,
};

struct tie_verdict {
  /// How many matches the tie needs, as far as its results tell.
  std::size_t legs = 1;
  tie_decision decision = tie_decision::undecided;
  /// Both are false if the tie is undecided or was awarded to nobody.
  bool first_wins = false;
  bool second_wins = false;
  /// Over both legs, or in the latest match of a tie without legs.
  int first_goals = 0;
  int second_goals = 0;
  tie_problem problem = tie_problem::none;
  /// The match that has the problem, from 0.
  std::size_t problem_leg = 0;
  /// That of the award which decided the tie.
  tie_ruling ruling = tie_ruling::none;
};

/// Judges a tie by its matches, in order. Those beyond the end of `legs` have not been played. A
/// tie with a problem is undecided.
tie_verdict judge_tie(const tie_rules& rules, std::span<const tie_leg> legs);

} // namespace touchline::cups
