#include "actors/league/scorers.hpp"

#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "messages/runtime/text.hpp"

namespace touchline::actors {

bool is_unnamed_own_goal(const Goal& goal) {
  return goal.own_goal() && goal.player().empty();
}

std::optional<phrase> check_scorers(const Fixture& fixture, const Score& score,
                                    const google::protobuf::RepeatedPtrField<Goal>& goals) {
  static constexpr field_name scorer_name{"result.scorer-name", "The scorer's name"};
  uint32_t home = 0;
  uint32_t away = 0;
  for (auto& goal : goals) {
    if (goal.team() != fixture.home() && goal.team() != fixture.away())
      return phrase("result.scorer-of-other-team",
                    "A goal is credited to \"{team, team}\", who are not playing in this match.",
                    {{"team", excerpt(goal.team())}});
    if (auto wrong = check_name(scorer_name, goal.player()); wrong && !is_unnamed_own_goal(goal))
      return wrong;
    ++(goal.team() == fixture.home() ? home : away);
  }
  if (home > score.home() || away > score.away())
    return phrase("result.too-many-scorers",
                  "There are more scorers than goals in the score {score}. Remove a scorer or "
                  "correct the score.",
                  {{"score", score_phrase(score)}});
  return std::nullopt;
}

phrase too_many_goals() {
  return phrase("result.too-many-goals", "Enter a score of 0 to {most} goals for each team.",
                {{"most", max_goals}});
}

} // namespace touchline::actors
