// The changes that a search tries on a draft.
#pragma once

#include "league/scheduling/draft_board.hpp"
#include "league/simulation/counter_draw.hpp"

namespace touchline::scheduling {

/// Random numbers that depend only on the seed.
class search_dice {
public:
  explicit search_dice(std::uint64_t seed) noexcept
    : draws_{league::counter_draw{seed, league::draw_purpose::timetable}.stream("league")} {}

  /// From 0 to `bound - 1`.
  index below(std::size_t bound) noexcept {
    return static_cast<index>((draws_.bits(counter_++) >> 32) * bound >> 32);
  }

private:
  league::counter_draw draws_;
  std::uint64_t counter_ = 0;
};

enum class move_kind : std::uint8_t {
  /// Two teams exchange all their matches.
  swap_teams,
  /// The same, and so do the teams with which they take turns at home.
  swap_partners,
  /// A match and its return match are reversed.
  reverse,
  /// The same for a chain of matches, so that teams that take turns at home still do.
  reverse_chain,
  /// Matches are exchanged between two rounds of a phase, as few as possible.
  swap_rounds,
  /// A round leaves its date and pushes the next ones along, up to a date that its division does
  /// not use: one on which other divisions play, or any.
  shift_within,
  shift_division,
  /// The same in all divisions with the same dates.
  shift_league,
  /// A match goes to its round's slot, at the best time there.
  retime,
  /// A match goes to another slot and keeps its round.
  move_out,
};

class move_maker {
public:
  /// The arguments must outlive it.
  move_maker(const league_plan& plan, const std::vector<division_dates>& dates,
             const draft_board& board, search_dice& dice);

  /// A change that concerns the match with this index; empty when there is none of the kind. Valid
  /// until the next call.
  board_change& draw(move_kind kind, index number);

private:
  [[nodiscard]] const board_division& division_of(index member) const;
  [[nodiscard]] bool has(index number) const;
  index draw_other(const std::vector<index>& members, index member);
  index draw_rival(index member);
  index draw_partner(index member);
  void swap_teams(index one, index other);
  void swap_partners(index one);
  void reverse(index number);
  void reverse_chain(index number);
  void swap_rounds(index number);
  void shift_rounds(move_kind kind, index number);
  void move_rounds(index number, const std::vector<index>& new_slots);
  void move_out(index number);

  const league_plan& plan_;
  const std::vector<division_dates>& dates_;
  const draft_board& board_;
  search_dice& dice_;
  /// Drafted teams that share a ground or alternate at home, and the groups that each team is in.
  std::vector<std::vector<index>> groups_;
  std::vector<std::vector<index>> groups_of_;
  /// By division: those with the same slots, itself included.
  std::vector<std::vector<index>> same_slots_;
  board_change change_;
};

} // namespace touchline::scheduling
