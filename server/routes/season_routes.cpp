// The list of divisions and their seasons.
#include "server/routes/route_groups.hpp"

#include "nodes/front/api/json_schema.hpp"

namespace touchline::front {

namespace json_schema {

namespace {

json leagues_schema() {
  auto former_keys = list_of(text());
  former_keys["description"] = "Keys under which its seasons as a separate league are listed.";
  auto entry = object_of({{"league", text("The division's key.")},
                          {"seasons", list_of(text())},
                          {"name", text("The division's name.")},
                          {"tier", number("1 for the highest.")},
                          {"age_group", text("Empty for open age.")},
                          {"former_keys", std::move(former_keys)},
                          {"pyramid", text("The key of the league that it belongs to now.")},
                          {"pyramid_name", text("That league's name.")}});
  return object_of(
    {{"leagues", list_of(std::move(entry))},
     {"truncated", flag("true when there are more leagues or seasons than the list can hold.")}},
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
  if (auto first = x.is_for_everybody ? services.leagues.first(is_shown) : std::nullopt)
    services.set_start_page({first->league, first->season, {}, {}});
  return read_response({std::move(*list), "application/json"}, x.request, x.is_for_everybody);
}

} // namespace

void add_season_routes(route_list& routes, league_services& services) {
  routes.add(
    {"GET", "/v1/leagues", "league.list", permission::reader,
     on_worker(services.base.store_worker, std::bind_front(serve_league_list, std::ref(services))),
     route_description{.summary = "The divisions that have a season, league by league",
                       .parameters = {if_none_match},
                       .response = {"Leagues", json_schema::leagues_schema()}}});
}

} // namespace touchline::front
