// The gateways that divide the views among them, as this one sees them, and whom to ask for a
// slot. See docs/adr/0150-views-are-divided.md.
#pragma once

#include "nodes/cluster/admin/gateway_link.hpp"
#include "nodes/views/slot_holders.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace touchline::front {

/// A gateway that is down keeps its slots for this long, so that a restart moves nothing.
inline constexpr int64_t gateway_absence_ms = 60'000;
/// A gateway keeps a slot that is not its own for this long after it was last needed.
inline constexpr int64_t spare_slot_ms = 30'000;
/// Others stand in for a connected gateway once it has failed to serve for this long.
inline constexpr int64_t holder_failure_ms = 2'000;

/// Knows no clock and no thread: `update` tells it the time.
class gateway_roster {
public:
  /// The slots that each node is asked for.
  using plan = std::map<uint32_t, nodes::view_slots>;

  gateway_roster(uint32_t self, uint64_t build) : self_{self}, build_{build} {}

  void update(const std::vector<cluster::gateway_peer>& peers, int64_t now_ms);

  /// The slots that are this gateway's own.
  const nodes::view_slots& assigned() const noexcept { return assigned_; }

  /// Those, and the others that it has needed recently.
  nodes::view_slots wanted() const;

  /// A reader needs these slots here. If it stands in for others, more such readers will follow, so
  /// it also takes all slots for which it is the first available gateway.
  void need(const nodes::view_slots& slots);

  /// `refused` have answered that they cannot serve the read, and nobody stands in for them.
  /// Nothing if a slot is left without a gateway.
  std::optional<plan> plan_read(const nodes::view_slots& slots,
                                const std::set<uint32_t>& refused) const;

  /// How a request to a node has ended: whether its gateway was running, and whether it served it.
  void note_outcome(uint32_t node, bool is_running, bool has_served);

private:
  struct peer {
    /// When it was last connected with this build, or was first heard of.
    int64_t seen_ms = 0;
    bool is_connected = false;
    /// It has no gateway, or one of another build.
    bool is_stranger = false;
    std::optional<int64_t> refused_ms = {};
    /// The first and the last of the failures since its gateway last answered.
    std::optional<int64_t> failing_since_ms = {};
    int64_t failed_ms = 0;
  };

  bool is_available(uint32_t node) const;
  bool is_avoided(uint32_t node) const;
  std::optional<uint32_t> choose(uint32_t slot, const std::set<uint32_t>& refused) const;
  void keep(const nodes::view_slots& slots);

  const uint32_t self_;
  const uint64_t build_;
  int64_t now_ms_ = 0;
  bool has_begun_ = false;
  std::map<uint32_t, peer> peers_;
  nodes::slot_holders holders_{{}};
  nodes::view_slots assigned_;
  /// Until when each slot is kept although it is not assigned.
  std::map<uint32_t, int64_t> spare_until_ms_;
};

} // namespace touchline::front
