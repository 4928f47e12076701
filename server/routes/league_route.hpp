// Hand-written routes for a league's administrators whose bodies are Protobuf messages as JSON.
#pragma once

#include "nodes/front/api/custom_route.hpp"
#include "nodes/front/api/operation_response.hpp"
#include "server/routes/league_services.hpp"

#include <functional>
#include <memory>
#include <string>

namespace touchline::front {

/// What a route is called. Its path begins with /v1/pyramids/{pyramid}.
struct league_route {
  std::string method;
  std::string path;
  std::string operation;
  std::string summary;
};

/// Makes the JSON of an answer from a request. May block.
using league_route_handler = std::function<tl::expected<std::string, refusal>(
  nodes::league_access&, const google::protobuf::Message& request)>;

/// Adds a route that runs on `who`. `request` is an empty message of the request's type, which has
/// a string field for each parameter of the path. A GET takes its other fields from the query.
void add_league_route(route_list& routes, league_services& services, worker& who,
                      league_route route, const google::protobuf::Message& request,
                      const google::protobuf::Descriptor& reply, league_route_handler handle);

/// The same with types: `handle(league_access&, const Request&)` gives a Reply or a refusal.
template <class Request, class Reply, class Handler>
void add_league_route(route_list& routes, league_services& services, worker& who,
                      league_route route, Handler handle) {
  add_league_route(
    routes, services, who, std::move(route), Request::default_instance(), *Reply::descriptor(),
    [handle](nodes::league_access& access, const google::protobuf::Message& request) {
      const tl::expected<Reply, refusal> reply
        = handle(access, static_cast<const Request&>(request));
      return reply.map(answer_json);
    });
}

} // namespace touchline::front
