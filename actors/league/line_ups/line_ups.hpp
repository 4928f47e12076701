// Who played in the matches of a season, for everybody who may read about the league. What only
// some may know of a match stays at its match desk. Address: line-ups/LEAGUE/SEASON.
#pragma once

#include "actors/league/line_ups/line_ups.pb.h"
#include "messages/league/matches/match_sheets.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// The context "line-ups".
struct line_ups {
  static constexpr std::string_view kind = "line-ups";
  using state = LineUpsState;
  using event = LineUpsEvent;
  using messages = message_list<LineUpPublish, LineUpGet>;

  /// Takes the place of what was shown of the team in the match.
  static decided<event> decide(const state&, const LineUpPublish&, const header&);

  /// An empty answer for a season without line-ups.
  static decided<event> decide(const state&, const LineUpGet&, const header&);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
