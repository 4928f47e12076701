#include "server/imports/report_phrases.hpp"

#include "messages/match_rules.hpp"

namespace touchline::nodes {

namespace {

std::string reported_goals(uint32_t home, uint32_t away) {
  return std::to_string(home) + '-' + std::to_string(away);
}

phrase score_with_award(const Score& score) {
  auto goals = reported_goals(score.home(), score.away());
  if (score.award() == BY_GOALS)
    return goals;
  if (score.award() == TO_NOBODY)
    return phrase("import.score-both-lost", "{score} (lost by both)", {{"score", goals}});
  if (score.award() == TO_HOME)
    return phrase("import.score-home-walkover", "{score} (home walkover)", {{"score", goals}});
  return phrase("import.score-away-walkover", "{score} (away walkover)", {{"score", goals}});
}

} // namespace

phrase reported_score(const Score& score) {
  if (!has_shoot_out(score))
    return score_with_award(score);
  return phrase("import.score-shoot-out", "{score} ({penalties} on penalties)",
                {{"score", score_with_award(score)},
                 {"penalties", reported_goals(score.shootout_home(), score.shootout_away())}});
}

phrase reported_state(FixtureState state) {
  if (state == POSTPONED)
    return phrase("import.postponed", "postponed");
  return state == VOID ? phrase("import.void", "void") : phrase("import.abandoned", "abandoned");
}

phrase reported_no_result() {
  return phrase("import.no-result", "no result");
}

} // namespace touchline::nodes
