#include "actors/league/fixture_manager/invariants/season_barriers.hpp"

#include "actors/league/compatibility/old_meetings.hpp"
#include "actors/league/fixture_manager/departures.hpp"
#include "actors/league/fixture_manager/division_split.hpp"
#include "actors/league/fixture_manager/play_offs.hpp"
#include "actors/league/fixture_manager/rulings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/split_state.hpp"
#include "actors/league/season_phrases.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

/// A time zone can always be changed, and cards are not a decision.
bool changes_binding_rules(const season_change& change) {
  const auto binding = [](SeasonRules rules) {
    rules.clear_time_zone();
    rules.clear_fair_play();
    return rules.SerializeAsString();
  };
  return binding(change.rules()) != binding(change.before().rules());
}

/// Whether a match is to be played again, even after `go_on` has applied the teams' departures.
bool is_open_afterwards(const season_change& change, const Fixture& match) {
  const auto& rules = change.rules();
  return is_open(match) && counts_in_table(rules, match) && !has_departed(rules, match.home())
         && !has_departed(rules, match.away());
}

// -- the split ------------------------------------------------------------------------------------

/// Whether a match belongs to the regular season, and the split counted it as it is now. Without
/// IDs, a ruling is taken to be from before the split.
bool is_settled_by_split(const FixtureManagerState& season, const Fixture& match) {
  if (is_open(match) || !is_league_match(match)
      || ruling_in_force(season, match.number()) > season.division().split_ruling())
    return false;
  if (season.division().split_ruling() > 0)
    return match.number() <= season.division().split_after();
  return precedes_old_split(season, match);
}

bool is_undo_after_split(const season_change& change) {
  return change.kind() == decision_kind::undo && has_split_already(change.before().rules());
}

std::optional<refusal> check_split_rules(const season_change& change) {
  const auto& season = change.before();
  const auto& rules = change.rules();
  if (auto wrong = check_returning_teams(season, rules))
    return wrong;
  // The undo of the import that split the division removes the sections.
  if (!has_split_already(season.rules()) || rules.groups().empty())
    return std::nullopt;
  if (usual_meetings(rules) != usual_meetings(season.rules()) && !change.matches().empty())
    return refusal{CONFLICT,
                   phrase("rules.meetings-after-split",
                          "The division has already split, so you cannot change how often teams "
                          "play each other. Void or add individual matches instead.")};
  // The walkovers of a team that returns are reopened by `go_on`, even if the undo omits them.
  const auto is_reopened = [&](const Fixture& x) {
    return is_held_by_departure(x) && !has_departed(rules, x.home())
           && !has_departed(rules, x.away()) && is_settled_by_split(season, x);
  };
  if (is_undo_after_split(change) && change.cancels_withdrawal()
      && std::ranges::any_of(season.fixtures(), is_reopened))
    return refusal{CONFLICT, split_prevents_undo(season)};
  return std::nullopt;
}

// -- the play-offs --------------------------------------------------------------------------------

std::optional<refusal> check_play_off_barriers(const FixtureManagerState& season,
                                               const Fixture& was, const Fixture& is) {
  if (is.state() == REMOVED)
    return refusal{CONFLICT, play_off_needs_winner(season, was)};
  if (!was.has_score() || has_same_score(was, is))
    return std::nullopt;
  const phrase_parameter match{"match", match_phrase(season.teams(), was)};
  if (has_later_round(season, was))
    return refusal{CONFLICT, phrase("play-off.next-round-drawn",
                                    "The next round of the play-offs has been drawn, so the result "
                                    "of {match} can no longer be changed.",
                                    {match})};
  if (season.completed() && !is.has_score())
    return refusal{
      CONFLICT,
      phrase("play-off.decided-season",
             "{match} decided the {season} season, so its result can be corrected but not undone.",
             {match, {"season", season.season()}})};
  return std::nullopt;
}

} // namespace

std::optional<refusal> check_rule_barriers(const season_change& change) {
  if (!change.has_rules() || change.reopens_season() || !changes_binding_rules(change))
    return std::nullopt;
  if (auto over = check_decidable(change.before()))
    return over;
  return check_split_rules(change);
}

std::optional<refusal> check_match_barriers(const season_change& change, const Fixture& match) {
  const auto& season = change.before();
  const auto* was = change.earlier(match);
  // An import may list such a result after the last one that counts.
  const auto is_late_struck_result
    = was && is_open(*was) && match.has_score() && is_struck(season.rules(), match);
  if (change.reopens_season() || is_late_struck_result)
    return std::nullopt;
  if (auto over = check_match_decidable(season, was ? *was : match))
    return over;
  if (was && was->play_off())
    return check_play_off_barriers(season, *was, match);
  if ((was && is_open(*was)) || !is_open_afterwards(change, match))
    return std::nullopt;
  if (has_play_offs(season))
    return play_offs_prevent_reopening();
  if (was && is_undo_after_split(change) && is_settled_by_split(season, *was))
    return refusal{CONFLICT, split_prevents_undo(season)};
  return std::nullopt;
}

refusal play_offs_prevent_reopening() {
  return {CONFLICT, phrase("play-off.cannot-reopen-match",
                           "The play-offs have been played, so every league match must keep a "
                           "result. You can still correct results and adjust points.")};
}

phrase split_prevents_undo(const FixtureManagerState& season) {
  return phrase("season.split-prevents-undo",
                "This change cannot be undone, because {division} has split and a split is final. "
                "You can still correct results and adjust points.",
                {{"division", season.league_name()}});
}

} // namespace touchline::actors
