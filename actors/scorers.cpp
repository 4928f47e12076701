#include "actors/scorers.hpp"

#include "actors/season_rules.hpp"
#include "messages/runtime/text.hpp"

namespace touchline::actors {

std::optional<std::string> check_scorers(const Fixture& fixture, const Score& score,
                                         const google::protobuf::RepeatedPtrField<Goal>& goals) {
  uint32_t home = 0;
  uint32_t away = 0;
  for (auto& goal : goals) {
    if (goal.team() != fixture.home() && goal.team() != fixture.away())
      return "A goal names the team \"" + excerpt(goal.team()) + "\", which does not play.";
    if (auto wrong = check_name("A scorer's name", goal.player()))
      return wrong;
    ++(goal.team() == fixture.home() ? home : away);
  }
  if (home > score.home() || away > score.away())
    return "More scorers are listed than the score " + score_text(score) + " has goals.";
  return std::nullopt;
}

} // namespace touchline::actors
