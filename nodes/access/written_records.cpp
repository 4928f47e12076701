#include "nodes/access/written_records.hpp"

#include "actors/runtime/local_messages.hpp"
#include "actors/runtime/partitions/inspection.hpp"
#include "actors/runtime/time/clock.hpp"

#include <caf/scoped_actor.hpp>
#include <caf/telemetry/metric_registry.hpp>

#include <chrono>
#include <limits>
#include <optional>
#include <thread>

namespace touchline::nodes {

namespace {

constexpr std::chrono::milliseconds record_wait_timeout{entity_wait_ms};

/// The pause before a partition that is restarting is asked again.
constexpr std::chrono::milliseconds store_retry_pause{50};

/// True as well when the store does not answer: whoever reads it next says so.
bool is_written(const storage::store& store, const actors::entity_row& x) {
  auto last = store.last_position(x.address);
  return !last || *last >= x.position;
}

/// A local partition that is asked for its activity writes at once, unless it has more to do.
void hasten_writing(caf::scoped_actor& self, const caf::actor& partition) {
  if (partition)
    self->request(partition, record_wait_timeout, actors::activity_query{})
      .receive([](const actors::activity&) {}, [](const caf::error&) {});
  std::this_thread::sleep_for(std::chrono::milliseconds{1});
}

/// False if it cannot tell, for example because the partition is restarting or on another node.
/// Entities that are not in memory have written everything.
bool wait_for_rows(league_access& league, const caf::actor& partition,
                   const actors::entity_rows_query& query) {
  if (!partition)
    return false;
  const auto& time = actors::system_clock();
  const auto deadline = time.steady_ms() + entity_wait_ms;
  caf::scoped_actor self{league.system()};
  std::optional<actors::entity_rows> found;
  self->request(partition, record_wait_timeout, query)
    .receive([&found](const actors::entity_rows& x) { found = x; }, [](const caf::error&) {});
  if (!found)
    return false;
  for (auto& x : found->rows)
    for (; !is_written(league.store(), x); hasten_writing(self, partition))
      if (time.steady_ms() >= deadline)
        return false;
  return true;
}

} // namespace

tl::expected<void, refusal> league_access::wait_for(const std::string& address) {
  if (wait_for_rows(*this, routes().here(routes().index_of(address)), {address, {}, {}, 1}))
    return {};
  return wait_for_all();
}

bool wait_for_position(league_access& league, const std::string& address, uint64_t position) {
  const auto& time = actors::system_clock();
  const auto deadline = time.steady_ms() + entity_wait_ms;
  const auto& routes = league.routes();
  for (;;) {
    const auto last = league.store().last_position(address);
    if (!last || *last >= position)
      return last || last.error().code == storage::error_code::damaged;
    const auto deleted = league.store().read_tombstone(address).value_or(std::nullopt);
    if (deleted && deleted->position >= position)
      return true;
    if (time.steady_ms() >= deadline)
      return false;
    caf::scoped_actor self{league.system()};
    hasten_writing(self, routes.here(routes.index_of(address)));
  }
}

tl::expected<void, refusal> league_access::wait_for_kind(const std::string& kind) {
  const actors::entity_rows_query all{{}, kind + "/*", {}, std::numeric_limits<size_t>::max()};
  for (uint32_t i = 0; i < routes().partitions(); ++i)
    if (!wait_for_rows(*this, routes().here(i), all))
      return wait_for_all();
  return {};
}

tl::expected<void, refusal> league_access::wait_for_all() {
  const auto& time = actors::system_clock();
  const auto deadline = time.steady_ms() + max_wait_for_records_ms;
  for (auto left = max_wait_for_records_ms; left > 0; left = deadline - time.steady_ms()) {
    if (wait_until_readable(left))
      return {};
    if (failure())
      break;
    std::this_thread::sleep_for(store_retry_pause);
  }
  system()
    .metrics()
    .counter_singleton(
      "touchline", "store-wait-timeouts",
      "Reads refused because acknowledged changes did not reach the store in time.", "1", true)
    ->inc();
  return refuse(
    UNAVAILABLE,
    phrase("http.store-behind",
           "The server is still saving recent changes, so it cannot read them yet. Try "
           "again in a minute. If this continues, ask its operator to check the disk."));
}

} // namespace touchline::nodes
