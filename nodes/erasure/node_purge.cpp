#include "nodes/erasure/node_purge.hpp"

#include "nodes/access/node_request.hpp"
#include "touchline/signing.hpp"

#include <xxhash.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <set>
#include <thread>
#include <utility>

namespace touchline::nodes {

namespace {

constexpr std::chrono::milliseconds purge_poll_interval{50};

/// What the nodes' statuses say about one purge.
struct purge_view {
  purge_report report;
  /// Why it is not complete; empty if it is.
  std::string obstacle;
  bool is_moving = false;
};

std::string purge_node_name(uint32_t id) {
  return "node " + std::to_string(id);
}

purge_view view_purge(const cluster::AdminReply& reply, uint64_t number, uint32_t partitions) {
  purge_view view;
  std::set<uint32_t> connected;
  std::set<uint32_t> led;
  for (const auto& node : reply.statuses().node()) {
    connected.insert(node.connected().begin(), node.connected().end());
    for (const auto& replica : node.replica())
      if (replica.leader() != 0)
        led.insert(replica.partition());
    const auto& purge = node.purge();
    if (purge.completed() >= number)
      continue;
    view.obstacle = purge_node_name(node.node().id()).append(" has not finished");
    if (!purge.waiting_for().empty())
      view.obstacle.append(": ").append(purge.waiting_for());
    view.is_moving = view.is_moving || purge.is_cleaning()
                     || std::ranges::any_of(node.replica(), &cluster::ReplicaStatus::installing);
  }
  // A node that is merely slow would go on serving without knowing that it was left out.
  for (const auto id : reply.unreached())
    if (connected.contains(id))
      view.obstacle = purge_node_name(id).append(" is not responding");
    else
      view.report.waiting_nodes.push_back(purge_node_name(id));
  // The nodes that are down could otherwise serve such a partition without hearing of the purge.
  if (view.obstacle.empty() && led.size() < partitions)
    view.obstacle = "a partition has no leader";
  std::ranges::sort(view.report.waiting_nodes);
  return view;
}

/// Earlier failures are ignored, because their cause may have been fixed since.
std::optional<refusal> find_new_failure(const cluster::AdminReply& reply, uint64_t number,
                                        std::map<uint32_t, uint64_t>& failures) {
  for (const auto& node : reply.statuses().node()) {
    const auto& purge = node.purge();
    auto& known = failures.try_emplace(node.node().id(), purge.failures()).first->second;
    const auto is_new = std::exchange(known, purge.failures()) < purge.failures();
    if (is_new && purge.completed() < number && purge.code() != 0)
      return refusal{static_cast<ErrorCode>(purge.code()),
                     "Node " + std::to_string(node.node().id())
                       + " could not purge erased data from its files, and will keep trying. "
                       + purge.error()};
  }
  return std::nullopt;
}

} // namespace

tl::expected<uint64_t, refusal> order_purge(league_access& access, std::string_view reason) {
  constexpr size_t drawn_bytes = 16;
  constexpr int max_orders = 10;
  const auto text = reason.empty() ? random_hex(drawn_bytes) : std::string{reason};
  cluster::Request order;
  order.set_purge(XXH3_64bits(text.data(), text.size()));
  // Another change of the map may take the place of this one.
  for (int i = 0; i < max_orders; ++i) {
    const auto reply = ask_node(access, order);
    if (!reply)
      return tl::unexpected{reply.error()};
    if (reply->has_purge() && reply->purge().key() == order.purge())
      return reply->purge().number();
  }
  return refuse(UNAVAILABLE, "The purge could not be ordered because of other cluster changes. "
                             "Try again.");
}

tl::expected<purge_report, refusal> purge_nodes(league_access& access,
                                                const std::function<bool()>& stop,
                                                std::string_view reason) {
  const auto number = order_purge(access, reason);
  if (!number)
    return tl::unexpected{number.error()};
  cluster::Request question;
  question.mutable_admin()->set_statuses(true);
  std::map<uint32_t, uint64_t> failures;
  const auto& time = actors::system_clock();
  for (auto moved_ms = time.steady_ms(); !stop || !stop();
       std::this_thread::sleep_for(purge_poll_interval)) {
    const auto reply = ask_node(access, question);
    if (!reply)
      return tl::unexpected{reply.error()};
    auto view = view_purge(reply->admin(), *number, access.routes().partitions());
    if (view.obstacle.empty())
      return std::move(view.report);
    if (auto failure = find_new_failure(reply->admin(), *number, failures))
      return tl::unexpected{std::move(*failure)};
    if (auto failure = access.failure())
      return tl::unexpected{std::move(*failure)};
    if (view.is_moving)
      moved_ms = time.steady_ms();
    if (time.steady_ms() - moved_ms > purge_timeout_ms)
      return refuse(UNAVAILABLE, "Erased data has not been purged yet, because " + view.obstacle
                                   + ". Check the cluster's health; the nodes keep trying.");
  }
  return refuse(UNAVAILABLE, "The purge was interrupted. A running server continues it.");
}

} // namespace touchline::nodes
