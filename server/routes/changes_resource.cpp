#include "server/routes/changes_resource.hpp"

#include "messages/disclosure.hpp"
#include "messages/pyramid.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/client/written_records.hpp"
#include "nodes/front/http/json_response.hpp"
#include "nodes/front/http/percent_encoding.hpp"
#include "nodes/front/http/problem.hpp"
#include "nodes/records/message_json.hpp"
#include "server/history/league_changes.hpp"

#include <nlohmann/json.hpp>

namespace touchline::front {

namespace {

using nlohmann::json;

json change_json(const nodes::league_change& x) {
  const auto value
    = [](const auto& of) { return of ? json::parse(nodes::message_json(*of)) : json{}; };
  return {{"id", x.id},
          {"at_ms", x.handled_ms},
          {"account", x.by.account()},
          {"from", x.by.from()},
          {"kind", x.kind},
          {"team", x.team},
          {"key", x.key},
          {"before", value(x.before)},
          {"after", value(x.after)},
          {"replaced", value(x.replaced)},
          {"latest", x.is_latest}};
}

} // namespace

http_response list_changes(const http_request& request, const Grant& holder,
                           const std::string& league, const std::string& season,
                           nodes::league_access& access) {
  if (!sees_all(holder, pyramid_of(league)))
    return response_of(wrong(FORBIDDEN, "Who changed what is for administrators of the league."));
  for (const auto& why :
       {check_key("The league's key", league), check_key("The season's key", season)})
    if (why)
      return response_of(wrong(INVALID_ARGUMENT, *why));
  const auto parameters = query_parameters(request.query);
  if (!parameters)
    return response_of(wrong(INVALID_ARGUMENT, "The query of the URL cannot be decoded."));
  std::string before;
  for (auto& [name, value] : *parameters) {
    if (name != "before")
      return response_of(
        wrong(INVALID_ARGUMENT, "The only parameter here is `before`.", excerpt(name)));
    before = value;
  }
  wait_for_all_records(access);
  const auto found = nodes::read_league_changes(access.store(), league, season, before);
  if (!found)
    return response_of(wrong(UNAVAILABLE, "The records cannot be read at the moment."));
  json out{{"changes", json::array()}, {"next", nullptr}, {"complete", found->is_complete}};
  for (auto& x : found->changes)
    out["changes"].push_back(change_json(x));
  if (found->has_more)
    out["next"] = found->changes.back().id;
  return json_response(out);
}

} // namespace touchline::front
