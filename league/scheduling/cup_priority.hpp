// New dates for league and cup matches together. League matches give way to cup matches.
#pragma once

#include <optional>
#include <vector>

#include "league/scheduling/rearrangement.hpp"

namespace touchline::scheduling {

/// The matches of a rearrangement. No match is in more than one of the lists.
struct open_matches {
  /// Cup matches that may be moved. Each has its `cup` window.
  std::vector<open_match> cup{};
  /// League matches that may be moved.
  std::vector<open_match> league{};
  /// League matches that may be moved only if a cup match or a match in `placed` displaces them.
  std::vector<open_match> yielding{};
  /// Matches that have just been given their date, time or ground.
  std::vector<index> placed{};
};

/// As `rearrange`. Cup matches get their dates first, as if no league match that can move were in
/// their way, though they prefer a free date nearby. A cup match that has lost its pitch displaces
/// nothing, unless it would otherwise find no date or hold up its next round.
std::optional<rearrangement> rearrange_around_cups(const league_plan& plan,
                                                   const open_matches& open, date today,
                                                   date earliest);

} // namespace touchline::scheduling
