// The league's routes on the public interface.
// See docs/adr/0137-league-routes-on-the-public-interface.md.
#pragma once

#include "server/shared/gateway/league_query.hpp"
#include "touchline/route.hpp"

#include <nlohmann/json.hpp>

#include <functional>

namespace touchline::server {

/// For `route_options::queue`: the queues of the default pool and of `league_pool`.
inline constexpr const char* default_pool_queue = "queries-default";
inline constexpr const char* league_pool_queue = "queries-leagues";

inline constexpr const char* json_media_type = "application/json";

/// No cache keeps it. Bytes that are not UTF-8, which records and files can have, are replaced.
inline route_response json_reply(const nlohmann::json& body) {
  return json_response(body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
}

/// Registers `route_response function(const route_request&, const league_query&)`. As released,
/// these routes do not refuse unknown query parameters.
template <class Function>
void add_league_route(application& app, std::string_view http, Function function,
                      route_options options) {
  options.parses_query = false;
  const auto run
    = [function](const route_request& request, query_context& current) -> route_result {
    return function(request, league_query{current});
  };
  app.route(http, run, options);
}

/// A function for `add_league_route` that calls a member of a feature's service.
template <class Service, class Member>
auto service_member(Member member) {
  return [member](const route_request& request, const league_query& query) {
    return std::invoke(member, query.services.get<Service>(), request, query);
  };
}

} // namespace touchline::server
