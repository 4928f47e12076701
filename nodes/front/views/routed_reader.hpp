// Reads each group of a view on a gateway that builds it, and merges reads across groups.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/front/views/view_peers.hpp"
#include "nodes/front/views/view_requests.hpp"
#include "nodes/views/index_reader.hpp"

#include <atomic>
#include <memory>

namespace touchline::front {

/// The longest that one gateway is given for a read. It is less than a connection's limit.
inline constexpr int64_t max_slot_read_ms = 50'000;

/// Answers a read of some slots, or of one if `slots` is not given. Blocks.
tl::expected<cluster::ViewRows, refusal> read_slot_rows(
  nodes::index_reader& from, const cluster::ViewRead& read,
  const std::optional<nodes::view_slots>& slots);

/// What a routed reader uses of its gateway. All of it must outlive the reader.
struct view_routes {
  view_peers& peers;
  const nodes::league_access& access;
  const std::atomic<bool>& is_closed;
};

/// `own` reads this gateway's slots. Other gateways ignore `wanted.max_age_ms`.
std::unique_ptr<view_reader> make_routed_reader(const view_routes& routes,
                                                std::unique_ptr<nodes::index_reader> own,
                                                view_freshness wanted);

} // namespace touchline::front
