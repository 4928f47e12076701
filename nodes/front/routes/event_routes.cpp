// The route of live events.
#include "nodes/front/routes/built_in_routes.hpp"

#include "nodes/front/api/gateway_extension.hpp"
#include "nodes/front/dispatch/authorization.hpp"
#include "nodes/front/events/event_request.hpp"

namespace touchline::front {

namespace {

void open_stream(gateway& services, gateway_hooks& hooks, event_hub& events, exchange& x) {
  if (x.holder->role() == ROLE_UNSPECIFIED)
    return x.refuse(wrong(FORBIDDEN, "This account has no role, so it cannot receive events."));
  auto asked = read_event_request(x.request);
  if (!asked)
    return x.refuse(asked.error());
  if (x.request.method == "HEAD") {
    http_response head;
    head.set("Content-Type", "text/event-stream");
    // Its body would have no length.
    head.stream = [](const std::shared_ptr<response_stream>&) {};
    return x.respond(std::move(head));
  }
  auto stream = events.open(
    services.caller_of(x, gatekeeper::token_of(x.request)),
    {*x.holder, grant_source_of(services, hooks, x), !asked->is_event_source, x.request.share},
    std::move(asked->filter), std::move(asked->from));
  if (!stream)
    return x.refuse(stream.error());
  x.respond(std::move(*stream));
}

std::vector<route_parameter> stream_parameters() {
  std::vector<route_parameter> out;
  for (const auto& x : installed_gateway_extension().event_parameters())
    out.push_back({x.name, "query", x.description});
  out.push_back({"message", "query", "Only messages with these names, separated by commas"});
  out.push_back({"eventsource", "query", "Set to true if the client is a browser's EventSource"});
  out.push_back(
    {"Last-Event-ID", "header", "The ID of the last event received. The stream resumes after it."});
  return out;
}

} // namespace

void add_event_routes(route_list& routes, gateway& services, gateway_hooks& hooks,
                      event_hub& events) {
  auto follow = [&services, &hooks, &events](const shared_exchange& x) {
    open_stream(services, hooks, events, *x);
  };
  auto& added
    = routes.add({"GET", "/v1/events", "events.follow", permission::reader, follow,
                  route_description{.summary = "Stream committed changes as server-sent events",
                                    .parameters = stream_parameters(),
                                    .content_type = "text/event-stream"}});
  // The rate limit and the token check must also refuse in the form that EventSource understands.
  added.prepare = [](exchange& x) {
    if (auto asked = read_event_request(x.request))
      x.is_event_source = asked->is_event_source;
  };
}

} // namespace touchline::front
