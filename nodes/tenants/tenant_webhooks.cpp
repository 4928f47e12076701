#include "nodes/tenants/tenant_webhooks.hpp"

#include "actors/runtime/subscriptions/feed.hpp"
#include "actors/runtime/subscriptions/subscription_list.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/subscriptions/feed_scan.hpp"
#include "touchline/entity_access.hpp"

#include <utility>

namespace touchline::nodes {

namespace {

/// Without its past deliveries and failures. It stays paused if it was.
Subscription restarted_webhook(Subscription hook, uint64_t position) {
  const auto pause = hook.webhook().status().pause();
  hook.set_position(position);
  hook.clear_history_end();
  hook.mutable_webhook()->clear_deliveries();
  hook.mutable_webhook()->clear_status();
  hook.mutable_webhook()->mutable_status()->set_pause(pause);
  return hook;
}

} // namespace

std::string tenant_of_subscriptions(std::string_view address) {
  constexpr auto kind = actors::subscription_list::kind;
  return kind_of(address) == kind ? tenant_of_feed(address.substr(kind.size() + 1)) : std::string{};
}

tl::expected<tenant_webhooks, std::string> read_tenant_webhooks(
  const storage::store& from, const std::vector<std::string>& tenants) {
  tenant_webhooks out;
  for (const auto& tenant : tenants) {
    const auto address
      = std::string{actors::subscription_list::kind}.append("/").append(feed_key(tenant));
    if (from.last_position(address) == 0U)
      continue;
    const auto all = read_state_of<Subscriptions>(from, address);
    if (!all)
      return tl::unexpected{all.error()};
    for (const auto& x : all->subscriptions())
      if (x.has_webhook())
        out[tenant].push_back(x);
  }
  return out;
}

tenant_outcome add_tenant_webhooks(league_access& access, actors::client& client,
                                   const tenant_webhooks& webhooks) {
  for (const auto& [tenant, list] : webhooks) {
    const auto feed = update_feed(access, client, tenant);
    if (!feed)
      return tl::unexpected{feed.error()};
    for (const auto& hook : list) {
      SubscriptionCreate order;
      order.set_feed(feed_key(tenant));
      *order.mutable_subscription() = restarted_webhook(hook, feed->length());
      const auto done = client.ask(std::move(order));
      if (!done && done.error().code != CONFLICT)
        return tl::unexpected{done.error()};
    }
  }
  return {};
}

} // namespace touchline::nodes
