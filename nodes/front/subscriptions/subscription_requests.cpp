#include "nodes/front/subscriptions/subscription_requests.hpp"

#include "actors/runtime/subscriptions/feed.hpp"
#include "actors/runtime/subscriptions/subscription_list.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/account_name.hpp"
#include "nodes/front/api/message_body.hpp"
#include "nodes/front/events/event_request.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/subscriptions/feed_scan.hpp"
#include "text/json_schema.hpp"
#include "text/percent_encoding.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>

namespace touchline::front {

namespace {

tl::unexpected<problem> wrong_subscription(std::string detail, std::string field) {
  return tl::unexpected{wrong(INVALID_ARGUMENT, std::move(detail), std::move(field))};
}

tl::expected<void, problem> check_subscriber(const Grant& who, const std::string& tenant) {
  const auto own = tenant_of_account(who.account());
  if (who.role() == ROLE_UNSPECIFIED)
    return tl::unexpected{
      wrong(FORBIDDEN, "This account has no role, so it cannot receive events.")};
  if (tenant == own)
    return {};
  if (!tenant.empty() && policy().check_tenant(tenant))
    return wrong_subscription(fmt::format("\"{}\" is not a valid tenant.", excerpt(tenant)),
                              "tenant");
  if (own.empty() || policy().sees_all(who, tenant))
    return {};
  return tl::unexpected{
    wrong(FORBIDDEN, "An account can subscribe only to the events of its own tenant.", "tenant")};
}

tl::expected<void, problem> take_subscription_filter(const nlohmann::json& given,
                                                     Subscription& out) {
  const auto is_text = [](const nlohmann::json& x) { return x.is_string(); };
  if (!given.is_object() || !std::all_of(given.begin(), given.end(), is_text))
    return wrong_subscription(
      R"(The filter must be an object with text values, such as {"message": "a.b,c.d"}.)",
      "filter");
  for (const auto& x : given.items()) {
    auto& added = *out.add_filter();
    added.set_parameter(x.key());
    added.set_value(x.value().get<std::string>());
  }
  return filter_of(out).map([](const nodes::event_filter&) {});
}

/// The feed's length once it has everything that is committed now.
tl::expected<uint64_t, problem> prepare_feed(gateway& services, const exchange& x,
                                             const subscription_query& query) {
  const auto ends = nodes::scan_streams(services.access, query.tenant);
  if (!ends)
    return tl::unexpected{problem_of(ends.error())};
  const auto is_empty = std::ranges::all_of(
    *ends, [](const StreamEnd& end) { return nodes::is_replacement(end.address()); });
  if (is_empty && query.tenant != tenant_of_account(x.holder->account()))
    return tl::unexpected{
      wrong(NOT_FOUND, fmt::format("There is no tenant \"{}\".", query.tenant), "tenant")};
  const auto reply = nodes::extend_feed(*services.client_for({}), query.feed, *ends);
  if (!reply)
    return tl::unexpected{problem_of(reply.error())};
  if (reply->is_full())
    return tl::unexpected{
      wrong(TOO_LARGE, fmt::format("A subscription can follow at most {} entities, and there are "
                                   "more. Subscribe to one tenant, or use /v1/events.",
                                   actors::max_feed_entities))};
  return reply->length();
}

nlohmann::json filter_schema() {
  auto out = json_schema::map_of(json_schema::text("The value of the parameter."));
  out["description"] = "The filters of /v1/events, by the names of their parameters.";
  return out;
}

} // namespace

tl::expected<subscription_query, problem> read_subscription_query(
  const exchange& x, std::initializer_list<std::string_view> numbers) {
  const auto parameters = query_parameters(x.request.query);
  if (!parameters)
    return wrong_subscription("The URL's query string cannot be decoded.", {});
  subscription_query out{std::string{tenant_of_account(x.holder->account())}, {}};
  for (const auto& [name, value] : *parameters) {
    if (name == tenant_parameter.name) {
      out.tenant = value;
      continue;
    }
    if (std::ranges::count(numbers, name) == 0)
      return wrong_subscription(fmt::format("Unknown parameter {}. This route accepts tenant{}{}.",
                                            excerpt(name), numbers.size() == 0 ? "" : ", ",
                                            fmt::join(numbers, ", ")),
                                excerpt(name));
    const auto* end = value.data() + value.size();
    if (const auto read = std::from_chars(value.data(), end, out.numbers[name]);
        read.ec != std::errc{} || read.ptr != end)
      return wrong_subscription(fmt::format("The parameter {} must be a whole number.", name),
                                name);
  }
  out.feed = feed_key(out.tenant);
  return check_subscriber(*x.holder, out.tenant).map([&out] { return std::move(out); });
}

tl::expected<nlohmann::json, problem> read_json_object(
  const http_request& request, std::initializer_list<std::string_view> fields) {
  if (auto typed = check_content_type(request); !typed)
    return tl::unexpected{std::move(typed.error())};
  // Deeper values are never valid, and copying them would be recursive.
  bool is_too_deep = false;
  const auto check_depth = [&is_too_deep](int depth, auto, auto&) {
    constexpr int max_depth = 3;
    is_too_deep = is_too_deep || depth > max_depth;
    return !is_too_deep;
  };
  auto body = nlohmann::json::parse(request.body, check_depth, false);
  const auto known = fmt::format("{}", fmt::join(fields, ", "));
  if (is_too_deep || !body.is_object())
    return wrong_subscription("The body must be a JSON object. Its fields are " + known + '.', {});
  for (const auto& x : body.items())
    if (std::ranges::count(fields, x.key()) == 0)
      return wrong_subscription(
        fmt::format("Unknown field {}. The fields are {}.", excerpt(x.key()), known),
        excerpt(x.key()));
  return body;
}

tl::expected<nodes::feed_end, problem> feed_end_of(gateway& services, const std::string& feed) {
  if (const auto written = services.access.wait_for(nodes::feed_address(feed)); !written)
    return tl::unexpected{problem_of(written.error())};
  return nodes::read_feed_end(services.access.store(), feed).map_error([](const auto&) {
    return wrong(UNAVAILABLE, records_unavailable());
  });
}

bool may_manage(const Grant& who, const std::string& tenant, const Subscription& subscription) {
  return subscription.owner() == who.account() || policy().sees_all(who, tenant);
}

tl::expected<Subscription, problem> find_for_caller(gateway& services, const exchange& x,
                                                    const subscription_query& query,
                                                    subscription_type type) {
  const auto name = x.path.field("name");
  const tl::unexpected unknown{problem_of(actors::unknown_subscription(name))};
  if (actors::check_subscription_name(name))
    return unknown;
  SubscriptionGet question;
  question.set_feed(query.feed);
  question.set_name(name);
  auto found = ask_for<Subscription>(services, x, std::move(question));
  if (found
      && (found->has_webhook() != (type == subscription_type::webhook)
          || !may_manage(*x.holder, query.tenant, *found)))
    return unknown;
  return found;
}

tl::expected<Subscription, problem> create_subscription(gateway& services, const exchange& x,
                                                        const subscription_query& query,
                                                        const nlohmann::json& body,
                                                        Subscription wanted) {
  if (const auto name = body.find("name"); name != body.end() && name->is_string())
    wanted.set_name(name->get<std::string>());
  if (auto why = actors::check_subscription_name(wanted.name()))
    return tl::unexpected{wrong(INVALID_ARGUMENT, std::move(*why), "name")};
  if (const auto filter = body.find("filter"); filter != body.end())
    if (auto taken = take_subscription_filter(*filter, wanted); !taken)
      return tl::unexpected{std::move(taken.error())};
  const auto start = body.value("start", nlohmann::json("now"));
  if (start != "now" && start != "beginning")
    return wrong_subscription(R"(The field start must be "now" or "beginning".)", "start");
  const auto length = prepare_feed(services, x, query);
  if (!length)
    return tl::unexpected{length.error()};
  wanted.set_owner(x.holder->account());
  wanted.set_position(start == "now" ? *length : 0);
  wanted.set_history_end(start == "now" ? 0 : *length);
  SubscriptionCreate order;
  order.set_feed(query.feed);
  *order.mutable_subscription() = std::move(wanted);
  return ask_for<Subscription>(services, x, std::move(order));
}

tl::expected<uint64_t, problem> position_in_feed(const nodes::feed_end& end, uint64_t shown,
                                                 const std::string& field) {
  if (const auto position = end.positions.own(shown))
    return *position;
  return tl::unexpected{
    wrong(CONFLICT,
          "This position is from before a restore, which has undone its event. Discard it, and "
          "read from the subscription's acknowledged position.",
          field)};
}

tl::expected<subscription_move, problem> read_move(gateway& services, const exchange& x,
                                                   const subscription_query& query,
                                                   bool is_replay) {
  const auto body = read_json_object(x.request, {"position"});
  if (!body)
    return tl::unexpected{body.error()};
  const auto end = feed_end_of(services, query.feed);
  if (!end)
    return tl::unexpected{end.error()};
  const auto given = body->find("position");
  const auto last = end->positions.shown(end->length);
  if (given == body->end() || !given->is_number_unsigned() || given->get<uint64_t>() > last)
    return wrong_subscription(
      fmt::format("The position must be a whole number from 0 to {}.", last), "position");
  if (!is_replay || given->get<uint64_t>() > 0)
    return position_in_feed(*end, given->get<uint64_t>(), "position").map([](uint64_t position) {
      return subscription_move{.position = position};
    });
  // The collector may not have reached all loaded records yet.
  return nodes::update_feed(services.access, *services.client_for({}), query.tenant)
    .map([](const FeedExtended& reply) { return subscription_move{.history_end = reply.length()}; })
    .map_error([](const refusal& why) { return problem_of(why); });
}

tl::expected<nodes::event_filter, problem> filter_of(const Subscription& subscription) {
  nodes::event_filter out;
  for (const auto& x : subscription.filter())
    if (auto taken = add_to_filter(x.parameter(), x.value(), out); !taken)
      return tl::unexpected{std::move(taken.error())};
  return out;
}

nlohmann::json subscription_json(const std::string& tenant, const Subscription& subscription,
                                 const nodes::feed_end& end) {
  auto filter = nlohmann::json::object();
  for (const auto& x : subscription.filter())
    filter[x.parameter()] = x.value();
  return {{"name", subscription.name()},
          {"tenant", tenant},
          {"owner", subscription.owner()},
          {"filter", std::move(filter)},
          {"position", end.positions.shown(subscription.position())},
          {"lag", nodes::lag_of(end.length, subscription.position())},
          {"complete", !end.is_full},
          {"created_ms", subscription.created_ms()},
          {"acknowledged_ms", subscription.acknowledged_ms()}};
}

nlohmann::json subscription_fields() {
  using namespace json_schema;
  return {
    {"name", text("The name, which is unique in the tenant.")},
    {"tenant", text("The tenant whose events it gets, or empty for all tenants.")},
    {"owner", text("The account whose rights decide what it shows.")},
    {"filter", filter_schema()},
    {"position", number("The last position that was acknowledged.")},
    {"lag", number("The number of records after that position, before the filter.")},
    {"complete", flag("False if it has too many entities, and misses the events of new ones.")},
    {"created_ms", number("When it was created, in milliseconds since the Unix epoch.")},
    {"acknowledged_ms",
     number("When it was last acknowledged, in milliseconds since the Unix epoch, or 0.")}};
}

nlohmann::json new_subscription_fields() {
  auto start = json_schema::text("Whether it also gets past events. The default is now.");
  start["enum"] = {"now", "beginning"};
  return {{"name", json_schema::text("Lower-case letters, digits, hyphens and dots.")},
          {"filter", filter_schema()},
          {"start", std::move(start)}};
}

nlohmann::json position_fields() {
  return {
    {"position", json_schema::number("The position of a page, or the sequence of an event.")}};
}

} // namespace touchline::front
