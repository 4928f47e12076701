// The live scores of a season, for everyone who may see its results. The match desk decides what
// they are. Address: live-scores/LEAGUE/SEASON.
#pragma once

#include "actors/league/live_scores/live_scores.pb.h"
#include "messages/league/matches/live_scores.hpp"
#include "touchline/entity.hpp"

#include <cstdint>
#include <string_view>

namespace touchline::actors {

/// How long a live score is shown after its last entry, in milliseconds.
inline constexpr int64_t live_score_lifetime_ms = 10'800'000;

/// The context "live-scores".
struct live_scores {
  static constexpr std::string_view kind = "live-scores";
  using state = LiveScoresState;
  using event = LiveScoresEvent;
  using messages = message_list<LivePublish, LiveList>;

  /// Replaces the match's live score.
  static decided<event> decide(const state&, const LivePublish&, const header&);

  /// Leaves out scores that have expired, even if the timer is late.
  static decided<event> decide(const state&, const LiveList&, const header&);

  /// Withdraws the scores that have expired.
  static decided<event> decide(const state&, const deadline_passed&, const header&);

  static void apply(state&, const event&);

  /// When the next score expires.
  static int64_t deadline_ms(const state&);
};

} // namespace touchline::actors
