// The only two routes that accept the key of a link for parents.
#include "messages/runtime/direct_json.hpp"
#include "server/site/site_routes.hpp"
#include "server/site/team_fixtures.hpp"

namespace touchline::server {

namespace {

using shared_fixtures_format
  = front::http_response (*)(const shared_fixtures&, const front::exchange&);

front::http_response shared_fixtures_json(const shared_fixtures& found, const front::exchange& x) {
  return read_response_for(x, plain_json(list_shared_fixtures(found)));
}

front::http_response shared_fixtures_calendar(const shared_fixtures& found,
                                              const front::exchange& x) {
  // Calendar programs give up on an address that fails, so one without matches is empty instead.
  return read_response_for(
    x, season_calendar(found.parts, found.team).value_or(empty_calendar(found.name)),
    "text/calendar; charset=utf-8");
}

front::http_response team_link_response(league_services& services, shared_fixtures_format format,
                                        const Grant& maker, const team_place& place,
                                        const front::exchange& x) {
  const auto found = read_shared_fixtures(services, maker, place);
  if (!found)
    return front::response_of(found.error());
  auto out = format(*found, x);
  out.set("X-Robots-Tag", not_indexed);
  return out;
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void serve_team_link(league_services& services, shared_fixtures_format format,
                     const front::shared_exchange& x) {
  const auto with_team
    = [&services, format, x](const tl::expected<shared_team, http_problem>& team) {
        if (!team)
          return x->refuse(team.error());
        front::run_on(services.base.pools.short_reads, x,
                      std::bind_front(team_link_response, std::ref(services), format, team->maker,
                                      team->place));
      };
  check_team_link(services, x->url_credential, with_team);
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

} // namespace

void add_team_link_routes(front::route_list& routes, league_services& services) {
  const route_parameter key{"key", "query", "The key of a link that was created for a team"};
  routes.add(
    {"GET", "/v1/team-link", "team-link.get", permission::anyone,
     std::bind_front(serve_team_link, std::ref(services), shared_fixtures_json),
     front::route_description{
       .summary = "List the fixtures and grounds of a link's team, without people or results",
       .parameters = {key, front::if_none_match},
       .response = {"TeamFixtures"},
       .messages = {TeamFixtures::descriptor()}}});
  routes.add(
    {"GET", "/v1/team-link/fixtures.ics", "team-link.ics", permission::anyone,
     std::bind_front(serve_team_link, std::ref(services), shared_fixtures_calendar),
     front::route_description{.summary = "Subscribe to the fixtures of a link's team as a calendar",
                              .parameters = {key, front::if_none_match},
                              .content_type = "text/calendar"}});
}

} // namespace touchline::server
