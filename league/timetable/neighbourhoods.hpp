#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>

#include "league/simulation/counter_draw.hpp"
#include "league/timetable/board.hpp"

namespace touchline::timetable {

/// Random numbers of one part of a search, in their order.
class dice {
public:
  explicit dice(std::uint64_t seed, std::uint64_t part = 0) noexcept
    : draws_{league::counter_draw{seed, league::draw_purpose::timetable}.stream(part + 1)} {
    // nop
  }

  std::uint64_t bits() noexcept { return draws_.bits(counter_++); }

  /// From 0 to `bound - 1`. What it lacks in evenness is below `bound` in 2^32.
  std::uint32_t below(std::uint32_t bound) noexcept {
    return static_cast<std::uint32_t>((bits() >> 32) * bound >> 32);
  }

  std::size_t below(std::size_t bound) noexcept { return below(static_cast<std::uint32_t>(bound)); }

  /// Two different ones from 0 to `count - 1`, from one draw.
  std::pair<std::size_t, std::size_t> two_of(std::size_t count) noexcept {
    const auto drawn = bits();
    const auto one = static_cast<std::size_t>((drawn >> 32) * count >> 32);
    const auto other = static_cast<std::size_t>((drawn & 0xffff'ffffU) * (count - 1) >> 32);
    return {one, other < one ? other : other + 1};
  }

  /// One of some slots; there has to be one.
  template <class Set>
  std::uint32_t any_of(Set slots) noexcept {
    for (auto skip = below(size_of(slots)); skip > 0; --skip)
      slots &= slots - 1;
    return first_of(slots);
  }

private:
  league::counter_draw draws_;
  std::uint64_t counter_ = 0;
};

/// The ways from one timetable to the next. All of them keep that nobody plays twice in a slot and
/// that every two teams meet as often as they must. They are those of the literature on round
/// robins (Anagnostopoulos, Michel, Van Hentenryck, Vergados, "A simulated annealing approach to
/// the traveling tournament problem", Journal of Scheduling 9, 2006; Rosati, Petris, Di Gaspero,
/// Schaerf, "Multi-neighborhood simulated annealing for the sports timetabling competition
/// ITC2021", Journal of Scheduling 25, 2022), carried over to seasons with rests.
enum class neighbourhood : std::uint8_t {
  /// Two teams exchange the venues of their meetings.
  venues,
  /// Two slots exchange all matches.
  slots,
  /// Two slots exchange the matches that hang together with one team's.
  part_of_slots,
  /// Two teams exchange all opponents.
  teams,
  /// Two teams exchange an opponent, and what follows from it.
  part_of_teams,
  /// The same within one half of the season.
  part_of_half,
};

/// Writes a random neighbour of `from` into `change`; false if the draw hits nothing to change, or
/// one that moves more than `most` matches, which is found out early.
template <class Set>
bool draw_move(neighbourhood which, const board<Set>& from, dice& random, move& change,
               std::size_t most = move::most_matches) noexcept;

extern template bool draw_move(neighbourhood, const board<short_slot_set>&, dice&, move&,
                               std::size_t) noexcept;
extern template bool draw_move(neighbourhood, const board<long_slot_set>&, dice&, move&,
                               std::size_t) noexcept;

} // namespace touchline::timetable
