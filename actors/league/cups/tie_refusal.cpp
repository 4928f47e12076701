#include "actors/league/cups/tie_refusal.hpp"

#include "actors/league/season_phrases.hpp"

namespace touchline::actors {

refusal refusal_of_tie(cups::tie_problem problem, const phrase& match, const Score& result) {
  Score goals;
  goals.set_home(result.home());
  goals.set_away(result.away());
  const auto score = score_phrase(goals);
  switch (problem) {
    case cups::tie_problem::needs_shoot_out:
      return {INVALID_ARGUMENT,
              phrase("cup.shoot-out-needed",
                     "{match}: {score} leaves the tie level. Enter the result of the penalty "
                     "shoot-out.",
                     {{"match", match}, {"score", score}})};
    case cups::tie_problem::shoot_out_not_needed:
      return {INVALID_ARGUMENT, phrase("cup.shoot-out-not-needed",
                                       "{match}: {score} decides the tie. Remove the penalty "
                                       "shoot-out.",
                                       {{"match", match}, {"score", score}})};
    case cups::tie_problem::shoot_out_too_early:
      return {INVALID_ARGUMENT,
              phrase("cup.shoot-out-too-early",
                     "{match} cannot have a penalty shoot-out, because a second leg or a replay "
                     "follows it. Remove the shoot-out.",
                     {{"match", match}})};
    case cups::tie_problem::first_leg_missing:
      return {CONFLICT, phrase("cup.first-leg-missing",
                               "{match} is a second leg, so it can have a result only while the "
                               "first leg has one.",
                               {{"match", match}})};
    default:
      return {INVALID_ARGUMENT,
              phrase("cup.tie-needs-winner",
                     "{match} needs a winner, so it cannot be void. Replay it, or award it to one "
                     "team or to neither.",
                     {{"match", match}})};
  }
}

} // namespace touchline::actors
