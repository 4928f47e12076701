#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "league/timetable/annealing.hpp"
#include "league/timetable/drafted_match.hpp"
#include "league/timetable/wishes.hpp"

namespace touchline::timetable {

/// A wish that the list does not meet.
struct unmet_wish {
  /// Its place in `season_wishes::wishes`.
  std::size_t wish = 0;
  /// The matches that are not as it wants, as places in `season_draft::matches`.
  std::vector<std::size_t> matches;
  /// Wishes that would be broken in its place; empty when that was not looked for, or when nothing
  /// was found.
  std::vector<std::size_t> instead;
};

struct season_draft {
  /// By day and home team.
  std::vector<drafted_match> matches;
  std::vector<unmet_wish> unmet;
  /// Hard wishes for which no list was found together, though there is one without any of them.
  /// Empty when all hard wishes are met.
  std::vector<std::size_t> contradiction;
  std::uint64_t steps = 0;
  bool stopped = false;
};

/// About how many steps of a search for wishes one core does in a second.
inline constexpr std::uint64_t draft_steps_a_second = 2'000'000;

struct draft_options {
  std::uint64_t seed = 0;
  std::uint64_t steps = 2 * draft_steps_a_second;
  std::function<bool(const search_progress&)> report;
};

/// Makes a fixture list from wishes. A list that is there (`listed` and `played`) is mended with as
/// few changes as possible. When the season is too short for any list, the error says what would
/// have to give.
tl::expected<season_draft, std::string> draft_season(const season_wishes& wishes,
                                                     const draft_options& options);

/// True if the list breaks no hard wish.
bool is_playable(const season_wishes& wishes, const season_draft& draft);

} // namespace touchline::timetable
