// Drafts, rearrangements and proposed calendars of whole leagues. They store nothing.
#include "messages/league/matches/schedules.hpp"
#include "messages/league/privacy/committee.hpp"
#include "server/seasons/clash_warnings.hpp"
#include "server/seasons/league_season.hpp"
#include "server/seasons/schedules/calendar_proposal.hpp"
#include "server/seasons/schedules/fixture_draft.hpp"
#include "server/seasons/schedules/planned_league.hpp"
#include "server/seasons/schedules/schedule_draft.hpp"
#include "server/seasons/schedules/schedule_rearrangement.hpp"
#include "server/seasons/season_routes.hpp"
#include "server/shared/gateway/league_query.hpp"

#include <set>
#include <string>

namespace touchline::server {

namespace {

/// Planning for all divisions must not quietly cover only the first ones of a large league.
tl::expected<LeagueSeason, refusal> read_season_to_plan(entity_access& access,
                                                        const std::string& pyramid,
                                                        const std::string& season,
                                                        const season_focus& focus) {
  auto read = read_league_season(access, pyramid, season, focus);
  if (!read || read->omitted_competitions() == 0 || !focus.is_empty())
    return read;
  return refuse(INVALID_ARGUMENT,
                phrase("schedule.choose-divisions",
                       "This league has more than {most} divisions and cups, which is too many to "
                       "plan at once. Choose the divisions or matches to plan.",
                       {{"most", max_read_competitions}}));
}

season_focus focus_of(const DraftRequest& asked) {
  season_focus focus;
  for (const auto& x : asked.divisions()) {
    focus.competitions.push_back(x.league());
    for (const auto& team : x.teams())
      focus.teams.push_back(team.team());
  }
  return focus;
}

season_focus focus_of(const RearrangeRequest& asked) {
  season_focus focus;
  auto& keys = focus.competitions;
  keys = {asked.league(), asked.draw().league()};
  for (const auto& x : asked.matches())
    keys.push_back(x.league());
  for (const auto& x : asked.changes())
    keys.push_back(x.league());
  std::erase(keys, "");
  return focus;
}

query_result<DraftRequest> serve_schedule_draft(const DraftRequest& asked,
                                                const league_query& query) {
  lower_search_priority();
  if (asked.new_league()) {
    LeagueSeason empty;
    empty.mutable_league()->set_pyramid(asked.pyramid());
    empty.set_season(asked.season());
    return draft_schedule(std::move(empty), asked);
  }
  auto season = read_season_to_plan(query.access, asked.pyramid(), asked.season(), focus_of(asked));
  if (!season)
    return tl::unexpected{season.error()};
  const auto is_incomplete = season->incomplete_clashes();
  auto draft = draft_schedule(std::move(*season), asked);
  if (draft && is_incomplete)
    *draft->add_warnings() = partly_checked_warning();
  return draft;
}

query_result<RearrangeRequest> serve_rearrangement(const RearrangeRequest& asked,
                                                   const league_query& query) {
  lower_search_priority();
  auto season = read_season_to_plan(query.access, asked.pyramid(), asked.season(), focus_of(asked));
  if (!season)
    return tl::unexpected{season.error()};
  const auto intended = preview_intended(query.access, *season, asked);
  if (!intended)
    return tl::unexpected{intended.error()};
  const auto today = today_in(season->league().settings().time_zone());
  std::set<std::string> fixed;
  if (!sees_all(query.who, asked.pyramid()))
    for (const auto& x : season->divisions())
      if (!is_secretary_of(query.who, x.division().league()))
        fixed.insert(x.division().league());
  return rearrange_schedule(std::move(*season), asked, today, *intended, fixed);
}

} // namespace

void add_schedule_queries(application& app) {
  // Its thread runs at a low priority, so no other query may use it.
  constexpr query_pool planner{"planning", 1, front::max_waiting_jobs, std::chrono::minutes{5}};
  add_league_query<Wishes>(app, draft_fixture_list, planner);
  add_whole_league_query<DraftRequest>(app, serve_schedule_draft, planner);
  add_whole_league_query<RearrangeRequest>(app, serve_rearrangement, planner);
  add_whole_league_query<CalendarPropose>(app, [](auto& asked, const league_query& query) {
    return propose_calendar(query.access, asked.pyramid(), asked.season());
  });
}

} // namespace touchline::server
