// The matches of the signed-in account's teams, and those that it referees.
#include "nodes/front/api/message_body.hpp"
#include "nodes/front/api/operation_response.hpp"
#include "server/routes/route_groups.hpp"
#include "server/seasons/account_matches.hpp"

namespace touchline::front {

namespace {

http_response serve_account_matches(league_services& services, const exchange& x) {
  AccountMatchesRequest asked;
  if (auto read = read_fields(x.path, x.request, false, asked); !read)
    return response_of(read.error());
  const auto& who = *x.holder;
  if (asked.account() != who.account() || !is_insider(who, asked.pyramid()))
    return response_of(
      wrong(FORBIDDEN, phrase("route.own-matches-only",
                              "An account can only list its own matches, in its own league.")));
  const auto matches = nodes::read_account_matches(
    services.base.access, who, asked,
    [&services](const std::string& address) { return services.published.wait_for(address); },
    services.base.time.now_ms());
  if (!matches)
    return response_of(problem_of(matches.error()));
  return read_response({answer_json(*matches), "application/json"}, x.request, false);
}

} // namespace

void add_account_match_routes(route_list& routes, league_services& services) {
  routes.add(
    {"GET", "/v1/pyramids/{pyramid}/accounts/{account}/matches", "account.matches",
     permission::signed_in,
     on_worker(services.account_match_reader,
               std::bind_front(serve_account_matches, std::ref(services))),
     route_description{
       .summary = "List the matches that the signed-in account's teams play and that it referees, "
                  "in all of a league's divisions and cups",
       .parameters
       = {{"pyramid", "path", "The league's key, such as en"},
          {"account", "path", "The caller's own account"},
          {"season", "query", "The season's key. By default, the seasons that are being played"},
          {"team", "query", "One team to list instead, whose results the account may report"},
          if_none_match},
       .response = {"AccountMatches"},
       .messages = {AccountMatches::descriptor()}}});
}

} // namespace touchline::front
