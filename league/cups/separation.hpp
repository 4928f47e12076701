// Which teams should not meet yet, and how well a draw keeps them apart.
#pragma once

#include "league/cups/cup_state.hpp"
#include "league/simulation/counter_draw.hpp"

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace touchline::cups {

/// The most pairs that `early_meetings` lists.
inline constexpr std::size_t max_early_meetings = 64;

/// Which of a format's `keep_apart` sets a team belongs to, or the teams of a slot.
using set_mask = std::bitset<max_keep_apart_sets>;

/// Judges the draws for one round. In a drawn bracket, that includes the later rounds that they
/// fix.
class separation {
public:
  /// `slots` must outlive it.
  separation(const cup_format& format, std::size_t round, std::span<const slot> slots);

  /// How many rounds, from this one on, the draw has to keep teams apart in. At least 1.
  std::size_t rounds() const { return rounds_; }

  /// The cost of having slot `a` in an entry. It is 0 if the slot is kept apart from all others,
  /// and much higher for each round that it can meet one of them earlier.
  std::uint64_t cost(std::span<const draw_entry> entries, std::size_t entry, std::size_t a) const;

  /// The sum over all slots.
  std::uint64_t cost(std::span<const draw_entry> entries) const;

  /// Whether that sum is 0.
  bool is_kept(std::span<const draw_entry> entries) const;

  /// Whether a slot belongs to several sets. If none does, nothing is better than `deal`.
  bool has_overlaps() const;

  /// Fills the entries again at random, with each set spread evenly over the bracket's halves,
  /// quarters and so on. They keep their sizes.
  void deal(std::span<draw_entry> entries, const league::counter_draw& hat) const;

private:
  void deal_part(std::span<draw_entry> entries, std::size_t width, std::vector<std::size_t> members,
                 const league::counter_draw& hat) const;

  std::span<const slot> slots_;
  std::vector<set_mask> sets_;
  /// By slot: its first set, or a number of its own if it has none.
  std::vector<std::size_t> clubs_;
  std::size_t rounds_ = 1;
};

/// Two teams that should be kept apart, and the first round in which they can meet.
struct early_meeting {
  team first = no_team;
  team second = no_team;
  std::size_t round = 0;
  /// False if that depends on results.
  bool is_certain = false;
};

/// The early meetings in the ties and groups that are drawn and undecided, by round.
std::vector<early_meeting> early_meetings(const cup_state& cup, const bracket& now);

} // namespace touchline::cups
