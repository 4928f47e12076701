// A season's part in rollover.undo (actors/league/pyramid/undo_flow.cpp).
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/task_replies.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

SeasonContents::Counts count_season_contents(const state& now) {
  SeasonContents::Counts counts;
  const auto matches = [&now](auto holds) {
    return static_cast<uint32_t>(std::ranges::count_if(now.fixtures(), holds));
  };
  counts.set_matches(matches([](const Fixture& x) { return x.state() != REMOVED; }));
  counts.set_results(
    matches([](const Fixture& x) { return x.has_score() || x.state() == ABANDONED; }));
  counts.set_rearranged(matches([](const Fixture& x) { return x.revision() > 0; }));
  counts.set_requests(static_cast<uint32_t>(now.requests_size()));
  const auto& rules = now.rules();
  counts.set_decisions(static_cast<uint32_t>(rules.adjustments_size() + rules.withdrawn_size()
                                             + rules.mergers_size() + rules.moved_size()));
  counts.set_changes(now.changes() + now.removals());
  for (const auto& x : now.fixtures())
    counts.set_changes(counts.changes() + x.revision());
  return counts;
}

SeasonContents contents_of_season(const state& now, const SeasonUndoStep& message) {
  SeasonContents contents;
  contents.set_league(message.league());
  contents.set_season(message.season());
  if (!season_exists(now))
    return contents;
  contents.set_league_name(now.league_name());
  contents.set_cup(now.rules().cup());
  *contents.mutable_teams()
    = division_outcome(now, message.league(), message.season()).summary().teams();
  if (relegates_by_itself(now))
    *contents.mutable_relegated() = now.went_down();
  contents.set_next_season(now.next_season());
  contents.set_rolled_over(now.division().has_succession());
  *contents.mutable_counts() = count_season_contents(now);
  return contents;
}

DeskUndoStep step_for_desk(const state& now, const SeasonUndoStep& message) {
  DeskUndoStep step;
  step.set_league(message.league());
  step.set_season(message.season());
  step.set_step(message.step());
  if (message.step() == UNDO_INSPECT || message.step() == UNDO_HOLD)
    *step.mutable_contents() = contents_of_season(now, message);
  return step;
}

decided<event> remove_undone_season(const state& now, const SeasonUndoStep& message,
                                    const header& head) {
  if (!season_exists(now))
    return decision<event>{};
  SeasonRemove removal;
  removal.set_league(message.league());
  removal.set_season(message.season());
  removal.set_reason(message.reason());
  return fixture_manager::decide(now, removal, head).map([](decision<event> made) {
    made.reply.clear();
    made.reply_type = nullptr;
    return made;
  });
}

/// A team stores only the matches of its current season, and never their results.
InfoFixtureListGenerated resumed_list(const state& now, int team) {
  auto list = list_of_team(now, team);
  auto& matches = *list.mutable_fixtures();
  const auto is_removed = [](const Fixture& x) { return x.state() == REMOVED; };
  matches.erase(std::remove_if(matches.begin(), matches.end(), is_removed), matches.end());
  for (auto& x : matches) {
    x.clear_score();
    if (x.state() == PLAYED || x.state() == AWARDED)
      x.clear_state();
  }
  return list;
}

decision<event> resume_season(const state& now) {
  decision<event> result;
  if (now.division().has_succession())
    result.events.emplace_back().mutable_division()->set_hand_over_undone(true);
  if (!now.next_season().empty())
    result.events.emplace_back().set_succeeded("");
  const auto teams = division_outcome(now, now.league(), now.season()).summary().teams();
  for (int i = 0; i < now.teams_size(); ++i)
    if (std::ranges::count(teams, now.teams(i).team(), &TeamRef::team) > 0)
      result.send(resumed_list(now, i));
  return result;
}

} // namespace

decided<event> fixture_manager::decide(const state& now, const SeasonUndoStep& message,
                                       const header& head) {
  if (message.step() == UNDO_RESUME)
    return resume_season(now);
  decided<event> result;
  if (message.step() == UNDO_REMOVE)
    result = remove_undone_season(now, message, head);
  else if (message.step() != UNDO_INSPECT && season_exists(now))
    result->events.emplace_back().mutable_division()->set_undoing(message.step() == UNDO_HOLD);
  if (!result)
    return result;
  return forward_request(std::move(*result), head, step_for_desk(now, message));
}

decided<event> fixture_manager::decide(const state&, const replied<DeskUndoStep>& reply,
                                       const header&) {
  return relay_reply<event>(reply);
}

} // namespace touchline::actors
