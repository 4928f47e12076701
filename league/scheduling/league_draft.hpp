// Fixture lists for all of a league's divisions at once.
#pragma once

#include <vector>

#include <tl/expected.hpp>

#include "league/scheduling/match_diary.hpp"
#include "league/scheduling/round_dates.hpp"

namespace touchline::scheduling {

/// The most matches that one draft has.
inline constexpr std::size_t max_drafted_matches = 20'000;

/// The most that `count_home_times` may give. It bounds the memory of a draft.
inline constexpr std::size_t max_home_times = 1'000'000;

/// An obstacle that the draft could not avoid.
struct draft_problem {
  obstacle cause;
  /// In `league_draft::matches`. Empty for a fixed match that is not on its date.
  std::vector<index> matches;
};

struct league_draft {
  /// By division, round, date and time.
  std::vector<match> matches;
  /// Usual days of the drafted divisions on which no division plays.
  std::vector<date> spare_dates;
  std::vector<draft_problem> problems;
};

/// About how many dates and kick-off times the drafted teams have for their home matches, together.
std::size_t count_home_times(const league_plan& plan);

/// The steps that a draft of the plan usually gets: one to two seconds at most.
std::uint64_t usual_draft_steps(const league_plan& plan);

/// Drafts the divisions that have `meetings`, which need 2 to 64 teams and 1 to 4 meetings, around
/// the plan's matches. In the order of rounds everyone meets everyone once before anyone twice. No
/// match is on a closed date. A match leaves its round's date only to avoid a conflict, and keeps
/// its round. The same arguments give the same draft on every machine.
tl::expected<league_draft, date_shortage> draft_league(const league_plan& plan, std::uint64_t seed,
                                                       std::uint64_t steps);

} // namespace touchline::scheduling
