// Ordering erasures and carrying them out. All of this needs an operator's rights and a finished
// upgrade, and is safe to repeat after a failure or a crash.
#pragma once

#include "messages/runtime/erasure.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/erasure/node_purge.hpp"

#include <functional>

namespace touchline::nodes {

/// People of one tenant who are removed in the same pass over its records.
inline constexpr size_t max_people_per_pass = 200;

/// How long to wait for committed records to become readable, in milliseconds.
inline constexpr int64_t erasure_settle_ms = 5'000;

/// The refusal of any erasure while the application has text fields without a `personal` class.
std::optional<refusal> check_classified();

/// Queues an erasure. A running node or server then carries it out.
tl::expected<void, refusal> order_erasure(league_access& access, const Erasure& erasure);

/// The erasures that are not complete.
tl::expected<Erasures, refusal> pending_erasures(league_access& access);

/// Completes all erasures that are queued now. Ends early with UNAVAILABLE if `stop` says so.
/// `leaders_store` is the store of a node that leads all partitions, which is several times faster
/// to read than a connection. `stop` must return true as soon as that node does not.
tl::expected<purge_report, refusal> finish_erasures(league_access& access,
                                                    const std::function<bool()>& stop = {},
                                                    const storage::store* leaders_store = nullptr);

} // namespace touchline::nodes
