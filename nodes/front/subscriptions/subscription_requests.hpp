// What the routes of subscriptions and of webhooks share. Functions that take the gateway block.
#pragma once

#include "messages/runtime/subscriptions.hpp"
#include "nodes/access/league_event.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/subscriptions/stored_feed.hpp"
#include "touchline/entity_access.hpp"

#include <nlohmann/json.hpp>

#include <cstdint>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace touchline::front {

inline constexpr route_parameter tenant_parameter{
  "tenant", "query",
  "The tenant whose events are meant. The default is the caller's own, or all tenants for an "
  "account that belongs to none."};
inline constexpr route_parameter subscription_parameter{"name", "path",
                                                        "The name of the subscription"};

/// The query of a request about subscriptions.
struct subscription_query {
  std::string tenant;
  /// The key of the tenant's feed.
  std::string feed;
  /// The other parameters.
  std::map<std::string, uint64_t, std::less<>> numbers = {};
};

/// Reads `tenant` and the parameters in `numbers`, and refuses any other. Also refuses a tenant
/// that the caller neither belongs to nor administers.
tl::expected<subscription_query, problem> read_subscription_query(
  const exchange& x, std::initializer_list<std::string_view> numbers = {});

/// The request's body, which must be a JSON object with no other fields than `fields`.
tl::expected<nlohmann::json, problem> read_json_object(
  const http_request& request, std::initializer_list<std::string_view> fields);

/// Sends a message for the caller, and waits for its reply.
template <class Reply, class Message>
tl::expected<Reply, problem> ask_for(gateway& services, const exchange& x, Message message) {
  return services.client_for(x.sender())->ask(std::move(message)).map_error([](const refusal& why) {
    return problem_of(why);
  });
}

tl::expected<nodes::feed_end, problem> feed_end_of(gateway& services, const std::string& feed);

/// Whether an account may know of a subscription and delete it: its owner and administrators may.
bool may_manage(const Grant& who, const std::string& tenant, const Subscription& subscription);

enum class subscription_type { pull, webhook };

/// The subscription that the path's {name} means. NOT_FOUND if it is of the other type, or if the
/// caller may not manage it.
tl::expected<Subscription, problem> find_for_caller(gateway& services, const exchange& x,
                                                    const subscription_query& query,
                                                    subscription_type type);

/// Creates a subscription for the caller from the fields `name`, `filter` and `start` of `body`.
/// `wanted` has its webhook, if any.
tl::expected<Subscription, problem> create_subscription(gateway& services, const exchange& x,
                                                        const subscription_query& query,
                                                        const nlohmann::json& body,
                                                        Subscription wanted = {});

/// The feed's own position for one that a subscriber gave in `field`. CONFLICT if a restore has
/// undone it.
tl::expected<uint64_t, problem> position_in_feed(const nodes::feed_end& end, uint64_t shown,
                                                 const std::string& field);

/// Where an acknowledgement or a replay takes a subscription.
struct subscription_move {
  uint64_t position = 0;
  /// For a replay from the beginning; see Subscription.
  uint64_t history_end = 0;
};

/// Reads the field `position` of the request's body. Refuses one beyond the feed's end.
tl::expected<subscription_move, problem> read_move(gateway& services, const exchange& x,
                                                   const subscription_query& query, bool is_replay);

/// A subscription's filter.
tl::expected<nodes::event_filter, problem> filter_of(const Subscription& subscription);

/// The fields that subscriptions and webhooks have in common, and their schemas by name.
nlohmann::json subscription_json(const std::string& tenant, const Subscription& subscription,
                                 const nodes::feed_end& end);
nlohmann::json subscription_fields();

/// The schemas, by name, of the fields that `create_subscription` and `read_move` read.
nlohmann::json new_subscription_fields();
nlohmann::json position_fields();

} // namespace touchline::front
