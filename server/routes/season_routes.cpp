// The list of divisions and their seasons.
#include "server/routes/route_groups.hpp"

#include "nodes/front/api/json_schema.hpp"

namespace touchline::front {

namespace json_schema {

namespace {

json leagues_schema() {
  auto former_keys = list_of(text());
  former_keys["description"] = "The keys that the division had as part of a separate league. Its "
                               "earlier seasons are listed under them.";
  auto entry
    = object_of({{"league", text("The key of the division or cup.")},
                 {"seasons", list_of(text())},
                 {"name", text("The name of the division or cup.")},
                 {"cup", flag("True for a cup. A league's cups follow its divisions.")},
                 {"tier", number("The division's tier, where 1 is the highest. 0 for a cup.")},
                 {"age_group", text("The age group, or empty for open age.")},
                 {"former_keys", std::move(former_keys)},
                 {"pyramid", text("The key of the league that the division now belongs to.")},
                 {"pyramid_name", text("That league's name.")}});
  return object_of(
    {{"leagues", list_of(std::move(entry))},
     {"truncated", flag("True if there are more divisions or seasons than the list can hold.")}},
    {"truncated"});
}

} // namespace

} // namespace json_schema

namespace {

http_response serve_league_list(league_services& services, const exchange& x) {
  auto is_shown = [&](const std::string& pyramid) {
    return may_read(*x.holder, pyramid, services.shown.known(pyramid).disclosure,
                    x.config.public_reads);
  };
  auto list = services.leagues.get(x.began, is_shown);
  if (!list)
    return response_of(list.error());
  return read_response({std::move(*list), "application/json"}, x.request, x.is_for_everybody);
}

} // namespace

void add_season_routes(route_list& routes, league_services& services) {
  routes.add(
    {"GET", "/v1/leagues", "league.list", permission::reader,
     on_worker(services.base.store_worker, std::bind_front(serve_league_list, std::ref(services))),
     route_description{.summary
                       = "List the divisions and cups that have a season, grouped by league",
                       .parameters = {if_none_match},
                       .response = {"Leagues", json_schema::leagues_schema()}}});
}

} // namespace touchline::front
