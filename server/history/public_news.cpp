#include "server/history/public_news.hpp"

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "server/history/history_text.hpp"

#include <algorithm>

namespace touchline::nodes {

namespace {

bool is_match_news(const history_fact& fact, bool shows_results, const news_team_filter& wants) {
  const auto& before = history_as<Fixture>(fact.before);
  const auto& after = history_as<Fixture>(fact.after);
  if ((!wants(after.home()) && !wants(after.away()))
      || (!shows_results && (before.has_score() || after.has_score())))
    return false;
  if (fact.kind == HistoryEntry::RESULT_CORRECTED)
    return !has_same_score(before, after);
  if (fact.kind == HistoryEntry::MATCH_CHANGED)
    return is_void(before) && !is_void(after);
  return fact.kind != HistoryEntry::MATCH_ROUND_CHANGED;
}

bool is_public_news(const history_fact& fact, bool shows_results, const news_team_filter& wants) {
  if (is_match_change(fact.kind) || fact.kind == HistoryEntry::PLAY_OFF_DRAWN)
    return is_match_news(fact, shows_results, wants);
  switch (fact.kind) {
    case HistoryEntry::FIXTURES_CREATED:
      return std::ranges::any_of(
        history_as<actors::FixtureManagerEvent::Generated>(fact.after).teams(),
        [&wants](const TeamRef& x) { return wants(x.team()); });
    case HistoryEntry::POINTS_ADJUSTED:
    case HistoryEntry::ADJUSTMENT_REMOVED:
      return shows_results && wants(fact.team);
    case HistoryEntry::TEAM_WITHDRAWN:
    case HistoryEntry::WITHDRAWAL_CANCELLED:
      return wants(fact.team);
    default:
      return false;
  }
}

} // namespace

std::vector<phrase> public_news(const history_entry& entry, const publication& rules,
                                const news_team_filter& wants) {
  const auto pyramid = pyramid_of(rules.competition);
  const auto level = rules.published_to({}, pyramid);
  std::vector<phrase> out;
  if (level == NOT_PUBLISHED || rules.is_removed)
    return out;
  for (auto fact : entry.facts) {
    if (!is_public_news(fact, level == FIXTURES_AND_RESULTS, wants))
      continue;
    // The name of a ground or a round may contain a text that the league has struck.
    if (const auto* match = dynamic_cast<const Fixture*>(fact.after.get())) {
      auto shown = *match;
      filter_message({}, pyramid, rules, shown);
      fact.after = history_copy(shown);
    }
    out.push_back(season_fact_sentence(fact));
  }
  return out;
}

} // namespace touchline::nodes
