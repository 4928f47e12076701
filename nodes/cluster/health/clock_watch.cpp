#include "nodes/cluster/health/clock_watch.hpp"

#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/membership/directory_rows.hpp"
#include "storage/store.hpp"
#include "storage/streams/record_facts.hpp"
#include "storage/writer.hpp"
#include "text/program_name.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <sstream>
#include <string_view>
#include <tuple>
#include <utility>

namespace touchline::cluster {

namespace {

storage::write_batch clock_batch(const actors::clock_state& x) {
  storage::write_batch batch;
  batch.put_meta(clock_row,
                 fmt::format("{} {} {} {:d} {} {} {}", x.trusted_ms, x.candidate_ms, x.waited_ms,
                             x.is_unconfirmed, x.outage_ms, x.later_outage_ms, x.jump_ms));
  return batch;
}

std::optional<actors::clock_state> saved_clock(const storage::store& store) {
  std::istringstream row{store.meta(clock_row).value_or(std::nullopt).value_or("")};
  actors::clock_state out;
  row >> out.trusted_ms >> out.candidate_ms >> out.waited_ms >> out.is_unconfirmed;
  if (!row)
    return std::nullopt;
  // Release 0.4.0 neither writes nor reads these.
  row >> out.outage_ms >> out.later_outage_ms >> out.jump_ms;
  return out;
}

/// For data of an earlier release, or from a restore. Empty if there are no records.
std::optional<actors::clock_state> clock_of_records(const storage::store& store) {
  int64_t newest_ms = 0;
  const auto addresses = store.addresses({}, {}, max_dating_entities);
  for (const auto& address : addresses.value_or(std::vector<std::string>{})) {
    const auto position = store.last_position(address).value_or(0);
    if (const auto record = store.read_record(address, position).value_or(std::nullopt))
      newest_ms = std::max(newest_ms, storage::facts_of(*record).handled_ms);
  }
  if (newest_ms == 0)
    return std::nullopt;
  return actors::clock_state{.trusted_ms = newest_ms};
}

/// "3 minutes", "24 hours", "365 days".
std::string rough_duration(int64_t ms) {
  constexpr std::array<std::pair<int64_t, std::string_view>, 3> units{
    {{86'400'000, "days"}, {3'600'000, "hours"}, {60'000, "minutes"}}};
  for (const auto& [unit_ms, name] : units)
    if (ms >= 2 * unit_ms)
      return fmt::format("{} {}", (ms + (unit_ms / 2)) / unit_ms, name);
  return fmt::format("{} s", std::max<int64_t>(ms, 0) / 1'000);
}

std::string rough_distance(int64_t ahead_ms) {
  return rough_duration(std::abs(ahead_ms)) + (ahead_ms > 0 ? " ahead of" : " behind");
}

} // namespace

clock_watch::clock_watch(const actors::clock& source, storage::store& store,
                         const actors::runtime_options& options)
  : saved_{saved_clock(store)},
    clock_{source, saved_ ? saved_ : clock_of_records(store), options} {
  if (saved_)
    return;
  // Before any record gets a time that may be wrong. On a full disk, `look` tries again.
  const std::array batches{clock_batch(clock_.state())};
  if (store.commit(batches))
    saved_ = clock_.state();
}

void clock_watch::introduce(News& gossip) const {
  const auto report = clock_.report();
  gossip.set_time_ms(report.system_ms);
  gossip.set_trusted_ms(report.trusted_ms);
  gossip.set_plausible_ms(report.plausible_ms);
}

int64_t clock_watch::hear(uint32_t node, const News& gossip, size_t nodes) {
  if (gossip.time_ms() == 0)
    return 0;
  // Releases before 0.4.0 always trust their clocks.
  const auto trusted_ms = gossip.trusted_ms() != 0 ? gossip.trusted_ms() : gossip.time_ms();
  clock_.hear(node, {gossip.time_ms(), trusted_ms, gossip.plausible_ms()});
  clock_.update(nodes);
  return gossip.time_ms() - clock_.report().system_ms;
}

void clock_watch::look(size_t nodes, storage::writer& writer) {
  clock_.update(nodes);
  const auto state = clock_.state();
  const auto is_saved = [&](int64_t actors::clock_state::*field) {
    return std::abs(state.*field - (*saved_).*field) < clock_save_interval_ms;
  };
  if (saved_ && is_saved(&actors::clock_state::trusted_ms)
      && is_saved(&actors::clock_state::outage_ms) && is_saved(&actors::clock_state::jump_ms)
      && state.is_unconfirmed == saved_->is_unconfirmed)
    return;
  // A write that fails makes the next start doubt its clock, which is safe.
  std::ignore = writer.submit(clock_batch(state), 0, storage::urgency::later);
  saved_ = state;
}

int64_t clock_watch::doubt_ms() const {
  const auto doubt = clock_.read().doubt;
  return std::max({doubt.ahead_ms, doubt.behind_ms, std::abs(clock_.system_error_ms())});
}

std::string clock_watch::trouble(uint32_t node) const {
  const auto doubt = clock_.read().doubt;
  const auto error_ms = clock_.system_error_ms();
  if (!doubt.is_doubted() && error_ms == 0)
    return {};
  if (!doubt.is_doubted())
    return fmt::format("the clock of node {} is in doubt: it is {} the cluster's time, which the "
                       "node uses instead; correct the clock",
                       node, rough_distance(error_ms));
  const auto ahead_ms = doubt.ahead_ms != 0 ? doubt.ahead_ms : -doubt.behind_ms;
  const auto is_outage = doubt.outage_ms == ahead_ms;
  return fmt::format("the clock of node {} is in doubt: it is {} the last trusted time{}; if it is "
                     "wrong, correct it; otherwise {} catch up after about {} of running time, or "
                     "when you run `{} confirm-time`",
                     node, rough_distance(ahead_ms), is_outage ? " after an outage" : "",
                     is_outage ? "deletion and expiry" : "deletion, expiry and timers",
                     rough_duration(clock_.remaining_delay_ms()), program_name());
}

} // namespace touchline::cluster
