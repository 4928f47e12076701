#include "nodes/front/subscriptions/subscription_routes.hpp"

#include "nodes/front/dispatch/authorization.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/http/json_response.hpp"
#include "nodes/front/subscriptions/subscription_events.hpp"
#include "nodes/telemetry/shown_metrics.hpp"
#include "text/json_schema.hpp"

#include <fmt/format.h>

#include <utility>

namespace touchline::front {

namespace json_schema {

using namespace touchline::json_schema;

namespace {

json event_page_schema() {
  auto event
    = object_of({{"specversion", text("The version of CloudEvents: 1.0.")},
                 {"id", text("The event's ID, which is the same whenever it is delivered.")},
                 {"source", text("A slash and the application's name.")},
                 {"type", text("The name of the message that caused the event.")},
                 {"subject", text("The address of the entity.")},
                 {"time", text("When it happened, in RFC 3339 format.")},
                 {"sequence", text("The event's position in the subscription, as 20 digits.")},
                 {"datacontenttype", text("Always application/json.")},
                 {"data",
                  {{"type", "object"},
                   {"additionalProperties", true},
                   {"description", "The same as the data of a live event."}}}});
  auto events = list_of(std::move(event));
  events["description"] = "The events, as CloudEvents.";
  return object_of({{"events", std::move(events)},
                    {"position", number("Acknowledge this after handling the events, if any.")},
                    {"lag", subscription_fields()["lag"]},
                    {"complete", subscription_fields()["complete"]}});
}

json subscription_list_schema() {
  auto all = list_of(reference("DurableSubscription"));
  all["description"] = "The subscriptions, sorted by name.";
  return object_of({{"subscriptions", std::move(all)}});
}

} // namespace

} // namespace json_schema

namespace {

http_response page_response(const event_page& page) {
  auto out = json_response({});
  out.body = R"({"events":[)";
  for (const auto& x : page.events)
    out.body.append(&x == page.events.data() ? "" : ",").append(x.json);
  out.body += fmt::format(R"(],"position":{},"lag":{},"complete":{}}})",
                          page.end.positions.shown(page.position), page.lag, !page.end.is_full);
  return out;
}

uint64_t number_in(const subscription_query& query, std::string_view name, uint64_t otherwise) {
  const auto given = query.numbers.find(name);
  return given == query.numbers.end() ? otherwise : given->second;
}

tl::unexpected<problem> beyond_range(const std::string& name, uint64_t least, uint64_t most) {
  return tl::unexpected{
    wrong(INVALID_ARGUMENT,
          fmt::format("The parameter {} must be from {} to {}.", name, least, most), name)};
}

/// The position in the feed after which a request reads.
tl::expected<uint64_t, problem> start_of_pull(gateway& services, const subscription_query& query,
                                              const Subscription& subscription) {
  const auto given = query.numbers.find("after");
  if (given == query.numbers.end())
    return subscription.position();
  const auto end = feed_end_of(services, query.feed);
  if (!end)
    return tl::unexpected{end.error()};
  if (const auto last = end->positions.shown(end->length); given->second > last)
    return beyond_range("after", 0, last);
  return position_in_feed(*end, given->second, "after");
}

} // namespace

subscription_routes::subscription_routes(route_list& routes, gateway& services,
                                         gateway_hooks& hooks)
  : services_{services},
    hooks_{hooks} {
  using self = subscription_routes;
  using json_schema::object_of;
  const auto add = [&routes](const char* method, const std::string& path, const std::string& name,
                             route_handler handle, route_description description) {
    if (!path.empty())
      description.parameters.insert(description.parameters.begin(), subscription_parameter);
    description.parameters.push_back(tenant_parameter);
    routes.add({method, "/v1/subscriptions" + path, "subscriptions." + name, permission::signed_in,
                std::move(handle), std::move(description)});
  };
  const named_schema one{"DurableSubscription", object_of(subscription_fields())};
  const named_schema position{"SubscriptionPosition", object_of(position_fields())};
  auto& scans = services.pools.subscription_scans;
  auto& others = services.pools.subscription_jobs;
  add("POST", "", "create", serve_on(scans, &self::create),
      {.summary = "Create a durable subscription",
       .request = {"NewSubscription", object_of(new_subscription_fields(), {"filter", "start"})},
       .status = "201",
       .response = one});
  add("GET", "", "list", serve_on(others, &self::list),
      {.summary = "List your subscriptions, or all of a tenant that you administer",
       .response = {"DurableSubscriptions", json_schema::subscription_list_schema()}});
  add("GET", "/{name}", "get", serve_on(others, &self::get),
      {.summary = "Get a subscription's position and lag", .response = one});
  add("DELETE", "/{name}", "delete", serve_on(others, &self::remove),
      {.summary = "Delete a subscription", .response = one});
  add(
    "GET", "/{name}/events", "events", [this](const shared_exchange& x) { post_pull(x, true); },
    {.summary = "Get the events after a subscription's acknowledged position",
     .parameters
     = {{"limit", "query", "The most events to return: 1 to 1,000. The default is 100.", "integer"},
        {"wait_ms", "query", "How long to wait if there are none, up to 10,000", "integer"},
        {"after", "query", "A position to read after, instead of the acknowledged one", "integer"}},
     .response = {"EventPage", json_schema::event_page_schema()}});
  add("POST", "/{name}/acknowledgements", "acknowledge", serve_on(others, &self::acknowledge),
      {.summary = "Acknowledge all events up to a position", .request = position, .response = one});
  add("POST", "/{name}/replay", "replay", serve_on(scans, &self::replay),
      {.summary = "Go back to a position, to get the events after it again",
       .request = position,
       .response = one});
}

route_handler subscription_routes::serve_on(job_queue& queue, handler handle) {
  return on_queue(queue, [this, handle](const exchange& x) {
    auto out = read_subscription_query(x).and_then(
      [&](const subscription_query& query) { return (this->*handle)(x, query); });
    return out ? std::move(*out) : response_of(out.error());
  });
}

subscription_routes::outcome subscription_routes::describe(const subscription_query& query,
                                                           const Subscription& subscription) {
  return feed_end_of(services_, query.feed).map([&](const nodes::feed_end& end) {
    return json_response(subscription_json(query.tenant, subscription, end));
  });
}

subscription_routes::outcome subscription_routes::create(const exchange& x,
                                                         const subscription_query& query) {
  constexpr unsigned created = 201;
  auto out
    = read_json_object(x.request, {"name", "filter", "start"})
        .and_then([&](const auto& body) { return create_subscription(services_, x, query, body); })
        .and_then([&](const Subscription& added) { return describe(query, added); });
  if (out)
    out->status = created;
  return out;
}

subscription_routes::outcome subscription_routes::list(const exchange& x,
                                                       const subscription_query& query) {
  SubscriptionList question;
  question.set_feed(query.feed);
  const auto all = ask_for<Subscriptions>(services_, x, std::move(question));
  if (!all)
    return tl::unexpected{all.error()};
  return feed_end_of(services_, query.feed).map([&](const nodes::feed_end& end) {
    auto shown = nlohmann::json::array();
    for (const auto& one : all->subscriptions())
      if (!one.has_webhook() && may_manage(*x.holder, query.tenant, one))
        shown.push_back(subscription_json(query.tenant, one, end));
    return json_response({{"subscriptions", std::move(shown)}});
  });
}

subscription_routes::outcome subscription_routes::get(const exchange& x,
                                                      const subscription_query& query) {
  return find_for_caller(services_, x, query, subscription_type::pull)
    .and_then([&](const Subscription& found) { return describe(query, found); });
}

subscription_routes::outcome subscription_routes::remove(const exchange& x,
                                                         const subscription_query& query) {
  return get(x, query).and_then([&](http_response last_seen) {
    SubscriptionDelete order;
    order.set_feed(query.feed);
    order.set_name(x.path.field("name"));
    return ask_for<reply_of<SubscriptionDelete>>(services_, x, std::move(order))
      .map([&](const auto&) { return std::move(last_seen); });
  });
}

subscription_routes::outcome subscription_routes::acknowledge(const exchange& x,
                                                              const subscription_query& query) {
  return seek(x, query, false);
}

subscription_routes::outcome subscription_routes::replay(const exchange& x,
                                                         const subscription_query& query) {
  return seek(x, query, true);
}

subscription_routes::outcome subscription_routes::seek(const exchange& x,
                                                       const subscription_query& query,
                                                       bool is_replay) {
  return find_own(x, query)
    .and_then([&](const Subscription&) { return read_move(services_, x, query, is_replay); })
    .and_then([&](const subscription_move& move) {
      SubscriptionMove order;
      order.set_feed(query.feed);
      order.set_name(x.path.field("name"));
      order.set_position(move.position);
      order.set_history_end(move.history_end);
      order.set_is_replay(is_replay);
      return ask_for<Subscription>(services_, x, std::move(order));
    })
    .and_then([&](const Subscription& moved) { return describe(query, moved); });
}

tl::expected<Subscription, problem> subscription_routes::find_own(const exchange& x,
                                                                  const subscription_query& query) {
  auto found = find_for_caller(services_, x, query, subscription_type::pull);
  if (found && found->owner() != x.holder->account())
    return tl::unexpected{
      wrong(FORBIDDEN, "Only its owner can read or acknowledge a subscription's events.")};
  return found;
}

void subscription_routes::post_pull(const shared_exchange& x, bool may_wait) {
  const auto job = [this, x, may_wait] {
    if (const auto done = pull(x, may_wait); !done)
      x->refuse(done.error());
    nodes::show_gauge(services_.access.system(), "front-pulls-waiting",
                      "Requests that wait for a subscription's next events.", waiting_.size());
  };
  if (!services_.pools.subscription_reads.post(job, x->request.share))
    x->refuse(wrong(OVERLOADED, server_busy()));
}

tl::expected<void, problem> subscription_routes::pull(const shared_exchange& x, bool may_wait) {
  const auto query = read_subscription_query(*x, {"limit", "wait_ms", "after"});
  if (!query)
    return tl::unexpected{query.error()};
  const auto limit = number_in(*query, "limit", default_page_events);
  const auto wait_ms = number_in(*query, "wait_ms", 0);
  if (limit == 0 || limit > max_page_events)
    return beyond_range("limit", 1, max_page_events);
  if (wait_ms > max_pull_wait_ms)
    return beyond_range("wait_ms", 0, max_pull_wait_ms);
  const auto found = find_own(*x, *query);
  if (!found)
    return tl::unexpected{found.error()};
  const auto start = start_of_pull(services_, *query, *found);
  if (!start)
    return tl::unexpected{start.error()};
  const auto after = *start;
  const auto page = read_events(services_, hooks_, *x->holder, query->feed, *found, after, limit);
  if (!page)
    return tl::unexpected{page.error()};
  if (!may_wait || wait_ms == 0 || page->position > after) {
    x->respond(page_response(*page));
    return {};
  }
  // The owner's rights can change while the request waits.
  const auto resume = [this, x, rights = grant_source_of(services_, hooks_, *x)] {
    rights([this, x](tl::expected<Grant, problem> grant) {
      if (!grant)
        return x->refuse(grant.error());
      x->holder = std::move(*grant);
      post_pull(x, false);
    });
  };
  waiting_.add(x->request.share, query->feed, after,
               services_.time.steady_ms() + static_cast<int64_t>(wait_ms), resume);
  return {};
}

} // namespace touchline::front
