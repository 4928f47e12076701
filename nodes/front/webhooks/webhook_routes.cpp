#include "nodes/front/webhooks/webhook_routes.hpp"

#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/access/node_request.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/http/json_response.hpp"
#include "nodes/front/webhooks/webhook_chat.hpp"
#include "nodes/front/webhooks/webhook_connection.hpp"
#include "nodes/front/webhooks/webhook_json.hpp"
#include "nodes/front/webhooks/webhook_signature.hpp"
#include "text/json_schema.hpp"

#include <utility>

namespace touchline::front {

namespace {

/// False if the field is absent.
tl::expected<bool, problem> read_webhook_flag(const nlohmann::json& body, const std::string& name) {
  const auto given = body.value(name, nlohmann::json(false));
  if (!given.is_boolean())
    return tl::unexpected{
      wrong(INVALID_ARGUMENT, "The field " + name + " must be true or false.", name)};
  return given.get<bool>();
}

/// Whether the field content_type asks for plain JSON. False if it is absent.
tl::expected<bool, problem> read_plain_json(const nlohmann::json& body) {
  const auto given = body.value("content_type", nlohmann::json(cloud_event_content_type));
  if (given != cloud_event_content_type && given != plain_json_content_type)
    return tl::unexpected{wrong(INVALID_ARGUMENT,
                                std::string{"The field content_type must be "}
                                  + cloud_event_content_type + " or " + plain_json_content_type
                                  + '.',
                                "content_type")};
  return given == plain_json_content_type;
}

/// Plain JSON is left out only if the upgrade is known to be unfinished.
nlohmann::json usable_content_types(nodes::league_access& access) {
  const auto& field = *Webhook::descriptor()->FindFieldByNumber(Webhook::kPlainJsonFieldNumber);
  cluster::Request question;
  question.set_map(true);
  const auto reply = nodes::ask_node(access, question);
  auto out = nlohmann::json::array({cloud_event_content_type});
  if (!reply || cluster::revisions_in_use(reply->map()).includes(added_in(field)))
    out.push_back(plain_json_content_type);
  return out;
}

/// The part of a chat's URL that is not a secret.
std::string chat_origin(const std::string& url) {
  return parse_webhook_url(url).value_or(webhook_url{}).origin();
}

} // namespace

webhook_routes::webhook_routes(route_list& routes, gateway& services, webhook_sender& sender)
  : services_{services},
    sender_{sender} {
  using self = webhook_routes;
  const auto add = [&routes](const char* method, const std::string& path, const std::string& name,
                             route_handler handle, route_description description) {
    if (!path.empty())
      description.parameters.push_back({"name", "path", "The name of the webhook"});
    description.parameters.push_back(tenant_parameter);
    routes.add({method, "/v1/webhooks" + path, "webhooks." + name, permission::signed_in,
                std::move(handle), std::move(description)});
  };
  const auto on = [this](job_queue& queue, handler handle) {
    return on_queue(queue, [this, handle](const exchange& x) { return serve(x, handle); });
  };
  const auto start_test = [this](const shared_exchange& x) {
    if (!sender_.start_test([this, x] { x->respond(serve(*x, &self::test)); }, x->request.share))
      x->refuse(wrong(OVERLOADED, server_busy()));
  };
  const auto one = json_schema::webhook_schema();
  auto& scans = services.pools.subscription_scans;
  auto& others = services.pools.subscription_jobs;
  add("GET", "", "list", on(others, &self::list),
      {.summary = "List a tenant's webhooks, and the hosts that they may call",
       .response = json_schema::webhook_list_schema()});
  add("POST", "", "create", on(scans, &self::create),
      {.summary = "Create a webhook, and get its secret",
       .request = json_schema::new_webhook_schema(),
       .status = "201",
       .response = one});
  add("GET", "/{name}", "get", on(others, &self::get),
      {.summary = "Get a webhook and its recent deliveries", .response = one});
  add("PATCH", "/{name}", "update", on(others, &self::update),
      {.summary = "Pause or resume a webhook, or change its URL, content type or chat",
       .request = json_schema::webhook_change_schema(),
       .response = one});
  add("DELETE", "/{name}", "delete", on(others, &self::remove),
      {.summary = "Delete a webhook", .response = one});
  add("POST", "/{name}/replay", "replay", on(scans, &self::replay),
      {.summary = "Send the events after a position again",
       .request = {"WebhookPosition", json_schema::object_of(position_fields())},
       .response = one});
  add("POST", "/{name}/secret", "secret", on(others, &self::rotate),
      {.summary = "Replace a webhook's secret. The old one also signs for another 24 hours",
       .response = one});
  add("POST", "/{name}/test", "test", start_test,
      {.summary = "Send a signed test event", .response = json_schema::delivery_schema()});
}

http_response webhook_routes::serve(const exchange& x, handler handle) {
  const auto query = read_subscription_query(x);
  if (!query)
    return response_of(query.error());
  if (!policy().sees_all(*x.holder, query->tenant))
    return response_of(
      wrong(FORBIDDEN, phrase("webhook.forbidden", "Only an administrator can manage webhooks.")));
  const auto body = (this->*handle)(x, *query);
  if (!body)
    return response_of(body.error());
  constexpr unsigned status_of_new_webhook = 201;
  auto out = json_response(*body);
  if (handle == &webhook_routes::create)
    out.status = status_of_new_webhook;
  return out;
}

webhook_routes::outcome webhook_routes::list(const exchange& x, const subscription_query& query) {
  SubscriptionList question;
  question.set_feed(query.feed);
  const auto all = ask_for<Subscriptions>(services_, x, std::move(question));
  // An unfinished upgrade has no webhooks yet.
  if (!all && all.error().code != UNSUPPORTED)
    return tl::unexpected{all.error()};
  return feed_end_of(services_, query.feed).map([&](const nodes::feed_end& end) {
    auto shown = nlohmann::json::array();
    for (const auto& one : (all ? *all : Subscriptions::default_instance()).subscriptions())
      if (one.has_webhook())
        shown.push_back(webhook_json(query.tenant, one, end));
    return nlohmann::json{{"allowed_hosts", services_.config.webhooks.hosts.entries()},
                          {"content_types", usable_content_types(services_.access)},
                          {"webhooks", std::move(shown)}};
  });
}

webhook_routes::outcome webhook_routes::create(const exchange& x, const subscription_query& query) {
  const auto body = read_json_object(
    x.request, {"name", "url", "filter", "start", "private_data", "content_type", "chat"});
  if (!body)
    return tl::unexpected{body.error()};
  const auto url = read_url(*body);
  if (!url)
    return tl::unexpected{url.error()};
  const auto private_data = read_webhook_flag(*body, "private_data");
  if (!private_data)
    return tl::unexpected{private_data.error()};
  const auto plain_json = read_plain_json(*body);
  if (!plain_json)
    return tl::unexpected{plain_json.error()};
  const auto secret = new_webhook_secret();
  Subscription wanted;
  wanted.mutable_webhook()->set_url(*url);
  wanted.mutable_webhook()->set_private_data(*private_data);
  wanted.mutable_webhook()->set_plain_json(*plain_json);
  wanted.mutable_webhook()->mutable_secrets()->set_current(secret);
  if (body->contains("chat")) {
    if (*private_data)
      return tl::unexpected{wrong(INVALID_ARGUMENT,
                                  "A chat gets only public data. Omit the field private_data.",
                                  "private_data")};
    const auto chat = read_webhook_chat(body->at("chat"), query.tenant, sender_.services().hooks);
    if (!chat)
      return tl::unexpected{chat.error()};
    *wanted.mutable_webhook()->mutable_chat() = *chat;
    wanted.mutable_webhook()->mutable_secrets()->set_chat_url(*url);
    wanted.mutable_webhook()->set_url(chat_origin(*url));
  }
  auto out = create_subscription(services_, x, query, *body, std::move(wanted))
               .and_then([&](const Subscription& added) { return describe(query, added); });
  if (out && !body->contains("chat"))
    (*out)["secret"] = secret;
  return out;
}

webhook_routes::outcome webhook_routes::get(const exchange& x, const subscription_query& query) {
  const auto found = find(x, query);
  if (!found)
    return tl::unexpected{found.error()};
  return feed_end_of(services_, query.feed).map([&](const nodes::feed_end& end) {
    auto deliveries = nlohmann::json::array();
    for (auto call : found->webhook().deliveries()) {
      call.set_position(end.positions.shown(call.position()));
      deliveries.insert(deliveries.begin(), delivery_json(call));
    }
    auto out = webhook_json(query.tenant, *found, end);
    out["deliveries"] = std::move(deliveries);
    return out;
  });
}

webhook_routes::outcome webhook_routes::remove(const exchange& x, const subscription_query& query) {
  auto last_seen
    = find(x, query).and_then([&](const Subscription& found) { return describe(query, found); });
  if (!last_seen)
    return last_seen;
  SubscriptionDelete order;
  order.set_feed(query.feed);
  order.set_name(x.path.field("name"));
  if (const auto done = ask_for<reply_of<SubscriptionDelete>>(services_, x, std::move(order));
      !done)
    return tl::unexpected{done.error()};
  return last_seen;
}

webhook_routes::outcome webhook_routes::update(const exchange& x, const subscription_query& query) {
  const auto body = read_json_object(x.request, {"paused", "url", "content_type", "chat"});
  if (!body)
    return tl::unexpected{body.error()};
  if (body->empty())
    return tl::unexpected{wrong(
      INVALID_ARGUMENT, "Set at least one of the fields paused, url, content_type and chat.")};
  WebhookChange order;
  if (body->contains("paused")) {
    const auto paused = read_webhook_flag(*body, "paused");
    if (!paused)
      return tl::unexpected{paused.error()};
    order.set_paused(*paused);
  }
  if (body->contains("url")) {
    const auto url = read_url(*body);
    if (!url)
      return tl::unexpected{url.error()};
    order.set_url(*url);
  }
  if (body->contains("content_type")) {
    const auto plain_json = read_plain_json(*body);
    if (!plain_json)
      return tl::unexpected{plain_json.error()};
    order.set_plain_json(*plain_json);
  }
  if (body->contains("chat")) {
    const auto chat = read_webhook_chat(body->at("chat"), query.tenant, sender_.services().hooks);
    if (!chat)
      return tl::unexpected{chat.error()};
    *order.mutable_chat() = *chat;
  }
  return change(x, query, std::move(order));
}

webhook_routes::outcome webhook_routes::replay(const exchange& x, const subscription_query& query) {
  return read_move(services_, x, query, true).and_then([&](const subscription_move& move) {
    WebhookChange order;
    order.set_position(move.position);
    order.set_history_end(move.history_end);
    return change(x, query, std::move(order));
  });
}

webhook_routes::outcome webhook_routes::rotate(const exchange& x, const subscription_query& query) {
  WebhookChange order;
  order.set_new_secret(new_webhook_secret());
  auto out = change(x, query, order);
  if (out)
    (*out)["secret"] = order.new_secret();
  return out;
}

webhook_routes::outcome webhook_routes::test(const exchange& x, const subscription_query& query) {
  return find(x, query).and_then([&](const Subscription& found) -> outcome {
    if (const auto delivery = send_webhook_test(sender_.services(), query.feed, found))
      return delivery_json(*delivery);
    return tl::unexpected{wrong(UNAVAILABLE, server_stopping())};
  });
}

webhook_routes::outcome webhook_routes::change(const exchange& x, const subscription_query& query,
                                               WebhookChange order) {
  order.set_feed(query.feed);
  order.set_name(x.path.field("name"));
  return find(x, query)
    .and_then([&](const Subscription& found) {
      if (found.webhook().has_chat() && order.has_url()) {
        order.set_chat_url(order.url());
        order.set_url(chat_origin(order.chat_url()));
      }
      return ask_for<Subscription>(services_, x, order);
    })
    .and_then([&](const Subscription& changed) { return describe(query, changed); });
}

webhook_routes::outcome webhook_routes::describe(const subscription_query& query,
                                                 const Subscription& subscription) {
  return feed_end_of(services_, query.feed).map([&](const nodes::feed_end& end) {
    return webhook_json(query.tenant, subscription, end);
  });
}

tl::expected<Subscription, problem> webhook_routes::find(const exchange& x,
                                                         const subscription_query& query) {
  return find_for_caller(services_, x, query, subscription_type::webhook);
}

tl::expected<std::string, problem> webhook_routes::read_url(const nlohmann::json& body) const {
  const auto given = body.find("url");
  auto text = given != body.end() && given->is_string() ? given->get<std::string>() : "";
  const auto url = parse_webhook_url(text);
  if (!url)
    return tl::unexpected{
      wrong(INVALID_ARGUMENT,
            phrase("webhook.invalid-url",
                   "Enter an address such as https://example.org/hook, with at most {limit} "
                   "characters and without a user name, spaces or \"#\".",
                   {{"limit", max_webhook_url_bytes}}),
            "url")};
  if (!services_.config.webhooks.hosts.allows(*url))
    return tl::unexpected{
      wrong(INVALID_ARGUMENT,
            phrase("webhook.host-not-allowed",
                   "Webhooks are not allowed to call {host}. Ask the person who runs this server "
                   "to add it to front.webhooks.hosts.",
                   {{"host", url->origin()}}),
            "url")};
  return text;
}

} // namespace touchline::front
