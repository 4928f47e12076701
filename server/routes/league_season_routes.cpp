#include "messages/calendars.hpp"
#include "server/routes/league_route.hpp"
#include "server/routes/route_groups.hpp"
#include "server/seasons/league_season.hpp"

namespace touchline::front {

namespace {

tl::expected<LeagueSeason, refusal> serve_league_season(nodes::league_access& access,
                                                        const CalendarGet& asked) {
  auto season = nodes::read_league_season(access, asked.pyramid(), asked.season());
  if (season && season->divisions().empty())
    return tl::unexpected{
      refusal{NOT_FOUND, phrase("route.league-not-found", "This league does not exist.")}};
  return season;
}

} // namespace

void add_league_season_routes(route_list& routes, league_services& services) {
  add_league_route<CalendarGet, LeagueSeason>(routes, services, services.league_reader,
                                              {"GET", "/v1/pyramids/{pyramid}/seasons/{season}",
                                               "leagueseason.get",
                                               "Get a season across a league's divisions and cups, "
                                               "with grounds, referees and double bookings"},
                                              serve_league_season);
}

} // namespace touchline::front
