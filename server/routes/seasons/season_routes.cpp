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
                 {"pyramid_name", text("That league's name.")},
                 {"time_zone", text("That league's time zone. Absent if it has none.")},
                 {"published", text("What visitors get: FIXTURES_AND_RESULTS, FIXTURES_ONLY or "
                                    "NOT_PUBLISHED. Absent if the league has not chosen.")}},
                {"time_zone", "published"});
  return object_of(
    {{"leagues", list_of(std::move(entry))},
     {"next",
      or_null("string", "Pass this as `after` to get the next page. Null on the last page.")},
     {"truncated", flag("True if there is a next page.")}},
    {"truncated"});
}

} // namespace

} // namespace json_schema

namespace {

void serve_league_list(league_services& services, const shared_exchange& x) {
  const auto query = read_league_list_query(x->request.query);
  if (!query)
    return x->refuse(query.error());
  const league_rights rights{*x->holder, x->config.public_reads};
  const auto from = services.sources_for(*x);
  const auto respond = [&services, from, x, query = *query, rights] {
    const auto page = from.leagues.page(query, rights);
    services.note_staleness(*x, from);
    if (page)
      x->respond(read_response(*page, x->request, x->is_for_everybody));
    return page != nullptr;
  };
  from.models.ask(respond, [x](const problem& why) { x->refuse(why); });
}

} // namespace

void add_season_routes(route_list& routes, league_services& services) {
  routes
    .add(
      {"GET", "/v1/leagues", "league.list", permission::reader,
       std::bind_front(serve_league_list, std::ref(services)),
       route_description{
         .summary
         = "List the divisions and cups that have a season, grouped by league, one page at a time",
         .parameters = {{"pyramid", "query", "Only this league, and the league that it has joined"},
                        {"after", "query", "The value of `next` from the previous page"},
                        {"limit", "query",
                         "The maximum number of divisions and cups, from 1 to 512", "integer"},
                        if_none_match},
         .response = {"Leagues", json_schema::leagues_schema()}}})
    .reads_replicas
    = true;
}

} // namespace touchline::front
