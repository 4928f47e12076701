#include "nodes/front/dispatch/dispatcher.hpp"

#include "messages/runtime/permissions.hpp"
#include "messages/runtime/queries.hpp"
#include "messages/runtime/query_options.pb.h"
#include "messages/runtime/text.hpp"
#include "nodes/front/dispatch/authorization.hpp"
#include "nodes/front/dispatch/conditions.hpp"
#include "nodes/front/dispatch/consistency_headers.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "text/percent_encoding.hpp"

#include <algorithm>
#include <iterator>

namespace touchline::front {

namespace {

constexpr unsigned no_content = 204;
constexpr unsigned not_allowed = 405;

std::string joined(const std::vector<std::string>& methods) {
  std::string out;
  for (auto& x : methods)
    out += (out.empty() ? "" : ", ") + x;
  return out;
}

bool is_probe(std::string_view path) {
  return path == "/livez" || path == "/readyz" || path == "/metrics";
}

/// What a path that is there answers to OPTIONS, and to a method that it does not have.
http_response about_methods(const http_request& request, std::vector<std::string> methods) {
  methods.emplace_back("OPTIONS");
  http_response out;
  if (request.method == "OPTIONS") {
    out.status = no_content;
  } else {
    auto why = wrong(UNSUPPORTED,
                     "This path does not support the method " + excerpt(request.method) + '.');
    why.status = not_allowed;
    out = response_of(why);
  }
  out.set("Allow", joined(methods));
  return out;
}

} // namespace

void dispatcher::handle(http_request request, reply_function reply) {
  request.peer = client_address(services_.config.trusted_proxies, request.peer,
                                request.header("x-forwarded-for"));
  const auto x = services_.begin(std::move(request), std::move(reply));
  if (x->request.is_turned_away)
    return x->refuse(wrong(UNAVAILABLE, server_busy()));
  if (services_.around.is_held_back() && !is_probe(x->request.path))
    return x->refuse(wrong(UNAVAILABLE, records_unavailable()));
  shared_.handle(x);
}

/// True if other visitors may share the response.
bool dispatcher::pass_to_route(const shared_exchange& x) {
  if (x->request.method == "GET" || x->request.method == "HEAD") {
    x->request.query = without_marks(x->request.query);
    x->url_credential = hooks_.take_url_credential(x->request);
    const auto wanted = requirement_of(x->request);
    if (!wanted) {
      x->refuse(wanted.error());
      return false;
    }
    x->wanted = *wanted;
  }
  const bool is_visitor = x->url_credential.empty();
  bool is_shared = false;
  if (!handle_custom(x, is_shared))
    handle_message(x, is_shared);
  return is_visitor && is_shared;
}

/// False if the request is not for a hand-written route.
bool dispatcher::handle_custom(const shared_exchange& x, bool& is_shared) {
  std::vector<std::string> methods;
  auto method = x->request.method == "HEAD" ? std::string_view{"GET"} : x->request.method;
  // Most are of another length.
  const auto parts = std::ranges::count(x->request.path, '/');
  for (auto& route : routes_.all) {
    if (route.pattern.parts() != static_cast<size_t>(parts))
      continue;
    auto found = route.pattern.match(x->request.path);
    if (!found)
      continue;
    x->operation = route.operation;
    if (method == route.method && method != "GET" && !x->request.header("if-match").empty()) {
      x->refuse(changed_meanwhile({}));
      return true;
    }
    if (method == route.method) {
      x->path = std::move(*found);
      if (route.prepare)
        route.prepare(*x);
      if (const auto why = check_combined_read(x->wanted)) {
        x->refuse(*why);
        return true;
      }
      if (!route.reads_replicas)
        x->wanted = {};
      is_shared = route.is_shared;
      authorize(services_, hooks_, x, route);
      return true;
    }
    methods.emplace_back(route.method);
    if (methods.back() == "GET")
      methods.emplace_back("HEAD");
  }
  if (methods.empty())
    return false;
  // A message may have another method at the same path.
  auto of_message = services_.routes.match(x->request.method, x->request.path);
  if (of_message.found)
    return false;
  std::ranges::move(of_message.methods, std::back_inserter(methods));
  x->respond(about_methods(x->request, std::move(methods)));
  return true;
}

void dispatcher::handle_message(const shared_exchange& x, bool& is_shared) {
  x->where = services_.routes.match(x->request.method, x->request.path);
  auto& where = x->where;
  if (x->request.path == "*" && x->request.method == "OPTIONS")
    return x->respond(about_methods(x->request, {"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"}));
  if (where.methods.empty() && hooks_.serve_unknown_path(x))
    return;
  if (where.methods.empty())
    return x->refuse(
      wrong(NOT_FOUND, "This path does not exist. See /openapi.json for the list of routes."));
  if (!where.found)
    return x->respond(about_methods(x->request, where.methods));
  x->operation = where.found->info->name;
  x->is_reading = where.found->info->mode == message_mode::read;
  if (const auto& info = *where.found->info; is_query(info)) {
    if (const auto why = check_combined_read(x->wanted))
      return x->refuse(*why);
    if (!info.descriptor->options().GetExtension(reads_replicas))
      x->wanted = {};
    x->is_reading = is_open_to_viewers(info);
  } else {
    // Unlike a query, an entity is not told who reads it.
    is_shared = x->is_reading && !info.aside;
  }
  x->shown = hooks_.rendering_for(*where.found->info, x->request);
  authenticate(services_, hooks_, x, [this, x] { messages_.serve(x); });
}

} // namespace touchline::front
