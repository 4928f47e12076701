// The commands about durable subscriptions.
#include "actors/runtime/subscriptions/feed.hpp"
#include "messages/runtime/subscriptions.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/subscriptions/stored_feed.hpp"
#include "touchline/signing.hpp"

#include <fmt/format.h>

namespace touchline::shell {

namespace {

tl::expected<WantedFeeds, std::string> feeds_to_list(session& with, const invocation& how) {
  WantedFeeds one;
  if (how.has("--tenant")) {
    one.add_feeds(feed_key(how.value("--tenant")));
    return one;
  }
  const std::string address{actors::wanted_feeds_address};
  const auto last = with.store().last_position(address);
  if (!last)
    return tl::unexpected{with.explain(last.error())};
  return *last == 0 ? one : nodes::read_state_of<WantedFeeds>(with.store(), address);
}

void add_subscription_row(report& out, const std::string& tenant, const Subscription& x,
                          const nodes::feed_end& end) {
  const auto lag = nodes::lag_of(end.length, x.position());
  const auto position = end.positions.shown(x.position());
  const char* type = x.has_webhook() ? "webhook" : "pull";
  out.table->rows.push_back({tenant.empty() ? "-" : tenant, x.name(), type, x.owner(),
                             std::to_string(position), std::to_string(lag),
                             nodes::time_text(x.acknowledged_ms())});
  out.data.push_back({{"tenant", tenant},
                      {"name", x.name()},
                      {"type", type},
                      {"owner", x.owner()},
                      {"position", position},
                      {"lag", lag},
                      {"acknowledged_ms", x.acknowledged_ms()},
                      {"complete", !end.is_full}});
}

tl::expected<report, std::string> list_subscriptions(session& with, const invocation& how) {
  const auto feeds = feeds_to_list(with, how);
  if (!feeds)
    return tl::unexpected{feeds.error()};
  report out{nlohmann::json::array(), text_table{{{"Tenant"},
                                                  {"Name"},
                                                  {"Type"},
                                                  {"Owner"},
                                                  {"Position", true},
                                                  {"Lag", true},
                                                  {"Acknowledged (UTC)"}},
                                                 {}}};
  for (const auto& feed : feeds->feeds()) {
    SubscriptionList question;
    question.set_feed(feed);
    const auto list = with.read<Subscriptions>(std::move(question));
    if (!list)
      return tl::unexpected{list.error()};
    const auto end = nodes::read_feed_end(with.store(), feed);
    if (!end)
      return tl::unexpected{with.explain(end.error())};
    for (const auto& x : list->subscriptions())
      add_subscription_row(out, tenant_of_feed(feed), x, *end);
    if (end->is_full)
      out.after += fmt::format("The feed {} has reached its limit of {} entities. Its "
                               "subscriptions miss the events of new ones.\n",
                               feed, actors::max_feed_entities);
  }
  return out;
}

std::string ask_to_unsubscribe(const invocation& how) {
  return "Delete the subscription " + how.argument(0) + "? Its consumer loses its position.";
}

tl::expected<report, std::string> delete_subscription(session& with, const invocation& how) {
  constexpr size_t id_bytes = 16;
  auto order = std::make_shared<SubscriptionDelete>();
  order->set_feed(feed_key(how.value("--tenant")));
  order->set_name(how.argument(0));
  const auto reply = with.send(random_hex(id_bytes), std::move(order),
                               *catalogue_data::find(number_of<SubscriptionDelete>));
  if (!reply.ok())
    return tl::unexpected{with.explain(refusal{reply.code, reply.text})};
  return sentence("Deleted the subscription " + how.argument(0) + '.');
}

} // namespace

std::vector<command> subscription_family() {
  return {
    {"subscriptions",
     {},
     {{"--tenant", "TENANT", word_kind::text, "list only those of this tenant"}},
     "List durable subscriptions and webhooks with their lag",
     "The lag is the number of records after the acknowledged position, before any filter.",
     "subscriptions",
     nullptr,
     list_subscriptions},
    {"subscriptions delete",
     {{"NAME"}},
     {{"--tenant", "TENANT", word_kind::text, "the tenant that it belongs to, if any"}},
     "Delete a durable subscription or webhook",
     "",
     "subscriptions delete website",
     ask_to_unsubscribe,
     delete_subscription},
  };
}

} // namespace touchline::shell
