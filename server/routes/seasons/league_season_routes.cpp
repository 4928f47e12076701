#include "actors/league/calendar.hpp"
#include "actors/league/season_phrases.hpp"
#include "messages/league/matches/calendars.hpp"
#include "server/routes/league_route.hpp"
#include "server/routes/route_groups.hpp"
#include "server/seasons/clashes.hpp"
#include "server/seasons/league_season.hpp"

namespace touchline::front {

namespace {

tl::expected<LeagueSeason, refusal> serve_league_season(nodes::league_access& access,
                                                        const LeagueSeasonRequest& asked) {
  nodes::season_focus focus{.lists_all = asked.all_divisions()};
  if (!asked.league().empty())
    focus.competitions.push_back(asked.league());
  auto season = nodes::read_league_season(access, asked.pyramid(), asked.season(), focus);
  if (season && season->divisions().empty())
    return tl::unexpected{
      refusal{NOT_FOUND, phrase("route.league-not-found", "This league does not exist.")}};
  return season;
}

tl::expected<Matchday, refusal> serve_matchday(nodes::league_access& access,
                                               const MatchdayRequest& asked) {
  if (!actors::parse_date(asked.date()))
    return tl::unexpected{refusal{INVALID_ARGUMENT, actors::not_a_date(asked.date())}};
  LeagueSeasonRequest whole;
  whole.set_league(asked.league());
  whole.set_pyramid(asked.pyramid());
  whole.set_season(asked.season());
  return serve_league_season(access, whole).map([&asked](const LeagueSeason& season) {
    return nodes::find_matchday(season, asked.date());
  });
}

} // namespace

void add_league_season_routes(route_list& routes, league_services& services) {
  add_league_route<LeagueSeasonRequest, LeagueSeason>(
    routes, services, services.league_reader,
    {"GET", "/v1/pyramids/{pyramid}/seasons/{season}", "leagueseason.get",
     "Get a season across a league's divisions and cups, "
     "with grounds, referees and double bookings"},
    serve_league_season);
  add_league_route<MatchdayRequest, Matchday>(
    routes, services, services.league_reader,
    {"GET", "/v1/pyramids/{pyramid}/seasons/{season}/matchdays/{date}", "matchday.get",
     "List a league's matches on one date, with their overlaps and the unavailable referees"},
    serve_matchday);
}

} // namespace touchline::front
