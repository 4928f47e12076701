// Drafts, rearrangements and proposed calendars of whole leagues. They store nothing.
#include "messages/calendars.hpp"
#include "server/routes/fixture_draft.hpp"
#include "server/routes/league_route.hpp"
#include "server/routes/route_groups.hpp"
#include "server/seasons/calendar_proposal.hpp"
#include "server/seasons/league_season.hpp"
#include "server/seasons/planned_league.hpp"
#include "server/seasons/schedule_draft.hpp"
#include "server/seasons/schedule_rearrangement.hpp"

namespace touchline::front {

namespace {

tl::expected<ScheduleDraft, refusal> serve_schedule_draft(nodes::league_access& access,
                                                          const DraftRequest& asked) {
  lower_search_priority();
  if (asked.new_league()) {
    LeagueSeason empty;
    empty.mutable_league()->set_pyramid(asked.pyramid());
    empty.set_season(asked.season());
    return nodes::draft_schedule(std::move(empty), asked);
  }
  auto season = nodes::read_league_season(access, asked.pyramid(), asked.season());
  if (!season)
    return tl::unexpected{season.error()};
  return nodes::draft_schedule(std::move(*season), asked);
}

tl::expected<Rearrangement, refusal> serve_rearrangement(nodes::league_access& access,
                                                         const RearrangeRequest& asked) {
  lower_search_priority();
  auto season = nodes::read_league_season(access, asked.pyramid(), asked.season());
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
