// A league's edition, which tells devices when to drop the pages that they have saved.
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "nodes/front/api/json_schema.hpp"
#include "nodes/front/http/json_response.hpp"
#include "server/routes/route_groups.hpp"

namespace touchline::front {

namespace {

void serve_edition(league_services& services, const shared_exchange& x) {
  const auto key = x->path.field("pyramid");
  if (auto why = check_key(field_names::league_key, key))
    return x->refuse(wrong(INVALID_ARGUMENT, *why, "pyramid"));
  const std::string pyramid{pyramid_of(key)};
  const auto respond = [&services, x, pyramid] {
    std::string edition;
    if (!services.editions.find(pyramid, edition))
      return false;
    x->respond(json_response({{"edition", edition}}));
    return true;
  };
  services.when_shown(x, "site/" + pyramid, [&services, x, respond] {
    services.base.models.ask(respond, [x](const problem& why) { x->refuse(why); });
  });
}

} // namespace

void add_edition_route(route_list& routes, league_services& services) {
  const auto edition = json_schema::text(
    "An opaque value that changes after an erasure or a change of the league's privacy rules. When "
    "it changes, discard the answers that you have saved.");
  routes.add({"GET", "/v1/pyramids/{pyramid}/edition", "edition.get", permission::reader,
              std::bind_front(serve_edition, std::ref(services)),
              route_description{
                .summary = "Find out whether saved copies of a league's data must be discarded",
                .parameters = {{"pyramid", "path", "The league's key, such as en"}},
                .response = {"Edition", json_schema::object_of({{"edition", edition}})}}});
}

} // namespace touchline::front
