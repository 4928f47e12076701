// A link for parents: its page, and the only two routes that accept its key.
#include "nodes/front/api/operation_response.hpp"
#include "nodes/front/page_files.hpp"
#include "server/shared/gateway/route_groups.hpp"
#include "server/site/team_fixtures.hpp"

namespace touchline::server {

namespace {

constexpr const char* not_indexed = "noindex, nofollow";

using shared_fixtures_format = front::packed_text (*)(const shared_fixtures&);

front::packed_text shared_fixtures_json(const shared_fixtures& x) {
  return {front::answer_json(list_shared_fixtures(x)), "application/json"};
}

front::packed_text shared_fixtures_calendar(const shared_fixtures& x) {
  // Calendar programs give up on an address that fails, so one without matches is empty instead.
  return {season_calendar(x.parts, x.team).value_or(empty_calendar(x.name)),
          "text/calendar; charset=utf-8"};
}

front::http_response team_link_response(league_services& services, shared_fixtures_format format,
                                        const Grant& maker, const team_place& place,
                                        const front::exchange& x) {
  const auto found = read_shared_fixtures(services, maker, place);
  if (!found)
    return front::response_of(found.error());
  auto out = front::read_response(format(*found), x.request, false);
  out.set("X-Robots-Tag", not_indexed);
  return out;
}

/// The same for every team. The key follows "#" in its address, which browsers never send.
void serve_parents_page(const front::shared_exchange& x) {
  auto out = front::page_response(*front::find_page_file("/page/parents.html"), x->request);
  out.set("X-Robots-Tag", not_indexed);
  x->respond(std::move(out));
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void serve_team_link(league_services& services, shared_fixtures_format format,
                     const front::shared_exchange& x) {
  const auto with_team
    = [&services, format, x](const tl::expected<shared_team, front::problem>& team) {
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
  routes.add(
    {"GET", "/parents", "page", permission::anyone, serve_parents_page, front::outside_api});
  const front::route_parameter key{"key", "query", "The key of a link that was created for a team"};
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
