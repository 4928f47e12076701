// node_actor: reports its load to the controller, and as the controller moves work by load.
#include "nodes/cluster/membership/node_actor.hpp"

#include "nodes/cluster/balance/load_moves.hpp"
#include "nodes/cluster/balance/load_planner.hpp"
#include "nodes/telemetry/shown_metrics.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <set>
#include <utility>

namespace touchline::cluster {

LoadReport node_actor::report_load() const {
  const auto self = environment_->self.id();
  const auto& metrics = environment_->runtime->metrics();
  LoadReport out;
  std::set<uint32_t> behind;
  auto has_failed_replica = false;
  for (const auto& [partition, state] : replica_states_) {
    has_failed_replica = has_failed_replica || !state.failure.empty();
    if (state.leader != environment_->replicas_of->self
        || std::cmp_greater_equal(partition, map_.placement_size()))
      continue;
    auto& x = *out.add_partition();
    x.set_partition(partition);
    x.set_load(static_cast<uint64_t>(metrics.partition_load[partition]->value()));
    x.set_records(static_cast<uint64_t>(metrics.partition_records[partition]->value()));
    x.set_is_settled(std::ranges::is_permutation(
      state.voters, map_.placement(static_cast<int>(partition)).node()));
    behind.insert(state.behind.begin(), state.behind.end());
  }
  out.mutable_behind()->Assign(behind.begin(), behind.end());
  out.set_is_unfit(has_failed_replica || environment_->peers->leaving(self)
                   || links_.has_broken_link(self, now_ms()) || !directory_.why_apart().empty());
  out.set_lacks_space(watch_.troubles().count(low_space_trouble) > 0);
  return out;
}

void node_actor::balance_load() {
  if (!environment_->balance_threshold)
    return;
  nodes::show_total(system(), "load-moves",
                    "Leaders and replicas that this node, as the controller, moved by load.",
                    load_moves_);
  const auto now = now_ms();
  if (!is_controller()) {
    loads_.restart(now);
    return;
  }
  loads_.hear(environment_->self.id(), report_load());
  if (!loads_.advance(now))
    return;
  auto next
    = with_load_moves(map_, {loads_.samples(), loads_.resting(now),
                             *environment_->balance_threshold, environment_->time->now_ms()});
  if (next)
    change_map(std::move(*next));
}

void node_actor::note_load_moves() {
  const auto moved = loads_.note_map(map_, now_ms(), environment_->time->now_ms());
  if (map_.version() != proposed_version_)
    return;
  for (const auto partition : moved) {
    const auto& move = *load_move_of(map_, partition);
    spdlog::info("{}, because {}", move_text(partition, move), reason_text(move));
    ++load_moves_;
  }
}

} // namespace touchline::cluster
