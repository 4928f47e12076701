// Drafts, rearrangements and proposed calendars of whole leagues. They store nothing.
#include "messages/league/matches/calendars.hpp"
#include "server/routes/league_route.hpp"
#include "server/routes/route_groups.hpp"
#include "server/routes/seasons/fixture_draft.hpp"
#include "server/seasons/calendar_proposal.hpp"
#include "server/seasons/clash_warnings.hpp"
#include "server/seasons/league_season.hpp"
#include "server/seasons/planned_league.hpp"
#include "server/seasons/schedule_draft.hpp"
#include "server/seasons/schedule_rearrangement.hpp"
#include "touchline/entity.hpp"

namespace touchline::front {

namespace {

/// Planning for all divisions must not quietly cover only the first ones of a large league.
tl::expected<LeagueSeason, refusal> read_season_to_plan(nodes::league_access& access,
                                                        const std::string& pyramid,
                                                        const std::string& season,
                                                        const nodes::season_focus& focus) {
  auto read = nodes::read_league_season(access, pyramid, season, focus);
  if (!read || read->omitted_competitions() == 0 || !focus.is_empty())
    return read;
  return refuse(INVALID_ARGUMENT,
                phrase("schedule.choose-divisions",
                       "This league has more than {most} divisions and cups, which is too many to "
                       "plan at once. Choose the divisions or matches to plan.",
                       {{"most", nodes::max_read_competitions}}));
}

nodes::season_focus focus_of(const DraftRequest& asked) {
  nodes::season_focus focus;
  for (const auto& x : asked.divisions()) {
    focus.competitions.push_back(x.league());
    for (const auto& team : x.teams())
      focus.teams.push_back(team.team());
  }
  return focus;
}

nodes::season_focus focus_of(const RearrangeRequest& asked) {
  nodes::season_focus focus;
  auto& keys = focus.competitions;
  keys = {asked.league(), asked.draw().league()};
  for (const auto& x : asked.matches())
    keys.push_back(x.league());
  for (const auto& x : asked.changes())
    keys.push_back(x.league());
  std::erase(keys, "");
  return focus;
}

tl::expected<ScheduleDraft, refusal> serve_schedule_draft(nodes::league_access& access,
                                                          const DraftRequest& asked) {
  lower_search_priority();
  if (asked.new_league()) {
    LeagueSeason empty;
    empty.mutable_league()->set_pyramid(asked.pyramid());
    empty.set_season(asked.season());
    return nodes::draft_schedule(std::move(empty), asked);
  }
  auto season = read_season_to_plan(access, asked.pyramid(), asked.season(), focus_of(asked));
  if (!season)
    return tl::unexpected{season.error()};
  const auto is_incomplete = season->incomplete_clashes();
  auto draft = nodes::draft_schedule(std::move(*season), asked);
  if (draft && is_incomplete)
    *draft->add_warnings() = nodes::partly_checked_warning();
  return draft;
}

tl::expected<Rearrangement, refusal> serve_rearrangement(nodes::league_access& access,
                                                         const RearrangeRequest& asked) {
  lower_search_priority();
  auto season = read_season_to_plan(access, asked.pyramid(), asked.season(), focus_of(asked));
  if (!season)
    return tl::unexpected{season.error()};
  const auto intended = nodes::preview_intended(access, *season, asked);
  if (!intended)
    return tl::unexpected{intended.error()};
  const auto today = nodes::today_in(season->league().settings().time_zone());
  return nodes::rearrange_schedule(std::move(*season), asked, today, *intended);
}

tl::expected<Calendar, refusal> serve_calendar_proposal(nodes::league_access& access,
                                                        const CalendarGet& asked) {
  return nodes::propose_calendar(access, asked.pyramid(), asked.season());
}

} // namespace

void add_schedule_routes(route_list& routes, league_services& services) {
  add_league_route<DraftRequest, ScheduleDraft>(
    routes, services, services.planner,
    {"POST", "/v1/pyramids/{pyramid}/seasons/{season}/draft", "schedule.draft",
     "Draft fixture lists for a league's divisions together, without saving them"},
    serve_schedule_draft);
  add_league_route<RearrangeRequest, Rearrangement>(
    routes, services, services.planner,
    {"POST", "/v1/pyramids/{pyramid}/seasons/{season}/rearrangement", "schedule.rearrange",
     "Suggest new dates for matches, without saving them"},
    serve_rearrangement);
  add_league_route<CalendarGet, Calendar>(
    routes, services, services.league_reader,
    {"GET", "/v1/pyramids/{pyramid}/seasons/{season}/calendar/proposal", "calendar.propose",
     "Suggest a season's calendar, based on its fixtures or on the previous season"},
    serve_calendar_proposal);
}

} // namespace touchline::front
