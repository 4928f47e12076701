#include "nodes/cluster/peers/link_map.hpp"

#include "nodes/cluster/health/troubles.hpp"
#include "touchline/retry_policy.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>

namespace touchline::cluster {

void link_map::connected(uint32_t node, uint32_t via) {
  connections_[node].via = via;
  attempts_.erase(node);
  if (via == 0)
    unlinked_ms_.erase(node);
}

void link_map::lost(uint32_t node, int64_t now_ms) {
  connections_.erase(node);
  const auto is_lower = self_ != 0 && self_ < node;
  attempts_[node] = {now_ms + (is_lower ? lower_relay_delay_ms : relay_delay_ms), 0};
}

void link_map::hear(uint32_t node, const News& news, int64_t now_ms) {
  const auto at = connections_.find(node);
  if (at == connections_.end() || !news.has_links())
    return;
  auto& peer = at->second;
  const auto& links = news.links();
  peer.accepts_relays = true;
  peer.has_broken_link = links.has_broken();
  const auto before = std::exchange(peer.relayable, {});
  for (const auto other : links.relayable())
    peer.relayable[other] = before.contains(other) ? before.at(other) : now_ms;
  peer.reached = {links.direct().begin(), links.direct().end()};
  peer.reached.insert(links.relayed().begin(), links.relayed().end());
}

void link_map::introduce(News& news) const {
  auto& links = *news.mutable_links();
  links.set_has_broken(has_broken_);
  for (const auto& [node, peer] : connections_) {
    (peer.via == 0 ? links.mutable_direct() : links.mutable_relayed())->Add(node);
    if (can_relay_to(node))
      links.add_relayable(node);
  }
}

std::vector<relayed_node> link_map::look(std::span<const uint32_t> nodes, int64_t now_ms) {
  std::vector<relayed_node> calls;
  const auto before = std::exchange(unlinked_ms_, {});
  for (const auto node : nodes) {
    if (node == self_ || is_direct(node) || !is_running(node))
      continue;
    unlinked_ms_[node] = before.contains(node) ? before.at(node) : now_ms;
    if (connections_.contains(node))
      continue;
    if (const auto via = next_relay(node, now_ms))
      calls.push_back({node, *via});
  }
  has_broken_ = !broken(now_ms).empty();
  return calls;
}

std::optional<uint32_t> link_map::next_relay(uint32_t node, int64_t now_ms) {
  const auto wait_ms = self_ == 0     ? client_relay_wait_ms
                       : self_ < node ? node_relay_wait_ms + lower_relay_delay_ms
                                      : node_relay_wait_ms;
  std::vector<uint32_t> relays;
  for (const auto& [id, peer] : connections_)
    if (const auto since = peer.relayable.find(node);
        peer.via == 0 && since != peer.relayable.end() && now_ms - since->second >= wait_ms)
      relays.push_back(id);
  if (relays.empty())
    return std::nullopt;
  auto& tried = attempts_.try_emplace(node, attempts{now_ms, 0}).first->second;
  if (now_ms < tried.next_ms)
    return std::nullopt;
  constexpr retry_policy retries{min_relay_attempt_ms, max_relay_attempt_ms};
  tried.next_ms = now_ms + retries.delay_ms(uint64_t{tried.count} + 1);
  // The ids spread different links over the relays.
  return relays[(self_ + node + tried.count++) % relays.size()];
}

std::vector<relayed_node> link_map::broken(int64_t now_ms) const {
  std::vector<relayed_node> out;
  for (const auto& [node, since_ms] : unlinked_ms_)
    if (now_ms - since_ms >= broken_link_ms)
      out.push_back({node, relay_of(node)});
  return out;
}

bool link_map::has_broken_link(uint32_t node, int64_t now_ms) const {
  if (node == self_)
    return has_broken_;
  const auto peer = connections_.find(node);
  return (peer != connections_.end() && peer->second.has_broken_link)
         || std::ranges::count(broken(now_ms), node, &relayed_node::node) > 0;
}

bool link_map::is_direct(uint32_t node) const {
  return connections_.contains(node) && relay_of(node) == 0;
}

bool link_map::can_relay_to(uint32_t node) const {
  return is_direct(node) && connections_.at(node).accepts_relays;
}

uint32_t link_map::relay_of(uint32_t node) const {
  const auto at = connections_.find(node);
  return at == connections_.end() ? 0 : at->second.via;
}

bool link_map::is_running(uint32_t node) const {
  return std::ranges::any_of(connections_, [node](const auto& x) {
    return x.first == node || x.second.reached.contains(node);
  });
}

Trouble broken_link(uint32_t node, uint32_t other, uint32_t via) {
  auto out
    = make_trouble(broken_link_trouble, node,
                   fmt::format("the link between node {} and node {} is broken, {}",
                               std::min(node, other), std::max(node, other),
                               via == 0 ? "and no node relays their traffic"
                                        : fmt::format("so node {} relays their traffic", via)));
  out.set_subject(std::to_string(other));
  return out;
}

} // namespace touchline::cluster
