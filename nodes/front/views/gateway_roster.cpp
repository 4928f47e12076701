#include "nodes/front/views/gateway_roster.hpp"

#include "nodes/cluster/admin/gateway_relay.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace touchline::front {

void gateway_roster::update(const std::vector<cluster::gateway_peer>& peers, int64_t now_ms) {
  now_ms_ = now_ms;
  std::erase_if(spare_until_ms_, [now_ms](const auto& x) { return x.second < now_ms; });
  std::erase_if(peers_, [&peers](const auto& x) {
    return !std::ranges::contains(peers, x.first, &cluster::gateway_peer::node);
  });
  std::vector members{self_};
  for (const auto& x : peers) {
    // The nodes that start with this one probably have gateways too. A later one must say so.
    auto& known = peers_.try_emplace(x.node, peer{.seen_ms = now_ms, .is_stranger = has_begun_})
                    .first->second;
    known.is_connected = x.build == build_;
    if (x.build)
      known.is_stranger = !known.is_connected;
    if (known.is_connected)
      known.seen_ms = now_ms;
    if (!known.is_stranger && now_ms - known.seen_ms <= gateway_absence_ms)
      members.push_back(x.node);
  }
  has_begun_ = true;
  std::ranges::sort(members);
  if (members == holders_.members())
    return;
  holders_ = nodes::slot_holders{std::move(members)};
  // Readers may still be using them.
  keep(std::exchange(assigned_, holders_.slots_of(self_)));
}

void gateway_roster::keep(const nodes::view_slots& slots) {
  for (uint32_t slot = 0; slot < nodes::view_slot_count; ++slot)
    if (slots[slot] && !assigned_[slot])
      spare_until_ms_[slot] = now_ms_ + spare_slot_ms;
}

nodes::view_slots gateway_roster::wanted() const {
  auto out = assigned_;
  for (const auto slot : spare_until_ms_ | std::views::keys)
    out.set(slot);
  return out;
}

void gateway_roster::need(const nodes::view_slots& slots) {
  if (nodes::includes(assigned_, slots))
    return;
  if (!nodes::includes(wanted(), slots))
    keep(holders_.first_choice_of(self_, [this](uint32_t x) { return is_available(x); }));
  keep(slots);
}

bool gateway_roster::is_available(uint32_t node) const {
  if (node == self_)
    return true;
  const auto& x = peers_.at(node);
  const bool is_failing = x.failing_since_ms
                          && x.failed_ms - *x.failing_since_ms >= holder_failure_ms
                          && now_ms_ - x.failed_ms < cluster::gateway_avoidance_ms;
  return x.is_connected && !is_failing;
}

bool gateway_roster::is_avoided(uint32_t node) const {
  const auto& refused_ms = peers_.at(node).refused_ms;
  return refused_ms && now_ms_ - *refused_ms < cluster::gateway_avoidance_ms;
}

std::optional<uint32_t> gateway_roster::choose(uint32_t slot,
                                               const std::set<uint32_t>& refused) const {
  if (assigned_[slot])
    return self_;
  auto all = holders_.ranking(slot);
  // This gateway is not among the holders, so there are more members than those.
  const auto holders = std::ranges::subrange{all.begin(), all.begin() + nodes::view_copies};
  // Different gateways begin with different holders, which spreads a popular slot's readers.
  std::ranges::rotate(holders, holders.begin() + (self_ % nodes::view_copies));
  std::ranges::stable_sort(holders, {}, [this](uint32_t x) {
    return is_avoided(x) ? peers_.at(x).refused_ms : std::nullopt;
  });
  const auto is_refusing = [&refused](uint32_t x) { return refused.contains(x); };
  for (const auto node : holders)
    if (is_available(node) && !is_refusing(node))
      return node;
  if (std::ranges::any_of(holders, is_refusing))
    return std::nullopt;
  const auto first = *std::ranges::find_if(all, [this](uint32_t x) { return is_available(x); });
  return is_refusing(first) ? std::nullopt : std::optional{first};
}

std::optional<gateway_roster::plan> gateway_roster::plan_read(
  const nodes::view_slots& slots, const std::set<uint32_t>& refused) const {
  plan out;
  for (uint32_t slot = 0; slot < nodes::view_slot_count; ++slot) {
    if (!slots[slot])
      continue;
    const auto node = choose(slot, refused);
    if (!node)
      return std::nullopt;
    out[*node].set(slot);
  }
  return out;
}

void gateway_roster::note_outcome(uint32_t node, bool is_running, bool has_served) {
  const auto found = peers_.find(node);
  if (found == peers_.end())
    return;
  auto& x = found->second;
  x.refused_ms = has_served ? std::nullopt : std::optional{now_ms_};
  if (is_running)
    return x.failing_since_ms.reset();
  if (!x.failing_since_ms || now_ms_ - x.failed_ms > gateway_absence_ms)
    x.failing_since_ms = now_ms_;
  x.failed_ms = now_ms_;
}

} // namespace touchline::front
