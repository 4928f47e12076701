// A draft of all divisions while it is searched: its matches, and its cost after every change.
#pragma once

#include <algorithm>
#include <array>
#include <vector>

#include "league/scheduling/draft_tables.hpp"

namespace touchline::scheduling {

/// A match of a draft.
struct board_match {
  index home = 0;
  index away = 0;
  /// From 0.
  index round = 0;
  /// Its round's slot, unless it was moved out of the round.
  index slot = 0;
  /// In `draft_tables::times`. The board chooses it.
  index time = none;
  /// What it costs whatever the other matches are.
  draft_cost cost = {};
};

/// A division as the board has it. A phase is the rounds in which everyone meets everyone once.
struct board_division {
  index phase_rounds = 0;
  index phases = 0;
  /// Its matches are `first_match` and the following.
  index first_match = 0;
  index matches = 0;
  /// The slot of each round.
  std::vector<index> rounds;
};

/// A step of the search. After it, each team must still meet each other team once in each phase,
/// and have at most one match in a round.
struct board_change {
  struct round_move {
    index division;
    index round;
    index slot;
  };

  /// Matches by their index, each at most once, and what they become.
  std::vector<std::pair<index, board_match>> matches;
  std::vector<round_move> rounds;
};

class draft_board {
public:
  /// Starts with a mirrored round robin in each division, with teams in an order drawn from `seed`.
  /// `plan` and `dates` must outlive it.
  draft_board(const league_plan& plan, const std::vector<division_dates>& dates,
              std::uint64_t seed);

  [[nodiscard]] const draft_cost& cost() const noexcept { return cost_; }
  [[nodiscard]] const std::vector<board_match>& matches() const noexcept { return matches_; }
  [[nodiscard]] const std::vector<board_division>& divisions() const noexcept { return divisions_; }

  /// A team's match in a round; `none` for its bye.
  [[nodiscard]] index match_in(index member, index round) const noexcept {
    return in_round_[teams_[member].first_round + round];
  }

  /// The match of two teams of a division in a phase.
  [[nodiscard]] index meeting(index one, index other, index phase) const noexcept {
    return meetings_[meeting_entry(one, other) + phase];
  }

  /// The work done so far, in steps. A step is about what it takes to try one match in a slot that
  /// has one time.
  [[nodiscard]] std::uint64_t steps() const noexcept { return effort_ / effort_of_a_step; }

  /// Whether a match is part of a conflict or of a compromise.
  [[nodiscard]] bool is_troubled(index number) const noexcept;

  /// Makes a change, giving each of its matches the cheapest time in its slot. Keeps it and returns
  /// true if the weighed cost rises by at most `tolerance`.
  bool try_change(board_change& change, std::int64_t conflict_price, std::int64_t tolerance);

  /// A match with its date, time and ground, but without a pitch.
  [[nodiscard]] match dated(const board_match& x) const;

private:
  static constexpr std::uint64_t effort_of_a_step = 16;

  struct team_state {
    index division = 0;
    /// In its division.
    index position = 0;
    index first_round = 0;
    index first_meeting = 0;
    index first_slot = 0;
    /// A bit for each round of each phase.
    std::array<std::uint64_t, 4> at_home{};
    std::array<std::uint64_t, 4> playing{};
    /// Its matches that are not in the slots of their rounds.
    std::int16_t out_of_round = 0;
    std::int32_t run_cost = 0;
    bool is_changed = false;
  };

  [[nodiscard]] index meeting_entry(index one, index other) const noexcept {
    const auto& low = teams_[std::min(one, other)];
    return low.first_meeting
           + teams_[std::max(one, other)].position * divisions_[low.division].phases;
  }

  void add_division(index number, std::uint64_t seed);
  void add_existing_matches();
  void swap_with(board_change& change);
  void choose_time(board_match& x) noexcept;
  [[nodiscard]] draft_cost cost_beside_others(const board_match& x,
                                              const home_time& when) const noexcept;
  [[nodiscard]] bool meets(index rule, const board_match& x, index day) const noexcept;
  [[nodiscard]] std::int32_t cost_of_slot(const board_match& x) const noexcept;
  [[nodiscard]] std::int32_t cost_of_returns(const board_match& x) const noexcept;
  [[nodiscard]] std::int32_t cost_of_runs(const team_state& member) const noexcept;
  [[nodiscard]] std::int32_t cost_of_runs_by_slot(index member);
  void count(const board_match& x, index entry, std::int16_t step) noexcept;
  [[nodiscard]] draft_cost cost_of_adding(const board_match& x) const noexcept;
  void update_runs();

  const league_plan& plan_;
  const std::vector<division_dates>& dates_;
  draft_tables tables_;
  std::vector<board_division> divisions_;
  std::vector<team_state> teams_;
  std::vector<board_match> matches_;
  std::vector<index> in_round_;
  std::vector<index> meetings_;
  /// Numbers of matches: by team and slot, by team and day, by day, of each `alternate_at_home` by
  /// day, and that meet each `match_on`.
  std::vector<std::int16_t> in_slot_;
  std::vector<std::int16_t> on_day_;
  std::vector<std::int16_t> of_league_;
  std::vector<std::int16_t> at_home_;
  std::vector<std::int16_t> meeting_rule_;
  std::vector<index> changed_teams_;
  /// Working space: a team's slots, and whether it is at home in them.
  std::vector<std::pair<index, bool>> venues_;
  draft_cost cost_;
  std::uint64_t effort_ = 0;
};

} // namespace touchline::scheduling
