#include "nodes/cluster/replicas/parts/member_placement.hpp"

#include "nodes/cluster/replicas/parts/replica_reports.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace touchline::cluster {

void member_placement::place(place_replicas&& x, bool leads) {
  wanted_ = std::move(x.wanted);
  layout_ = std::move(x.layout);
  if (x.pin.node != pin_.node)
    is_pin_new_ = leads && x.pin.node != 0;
  pin_ = std::move(x.pin);
}

int64_t member_placement::upkeep_pause_ms(int64_t now_ms) const {
  return now_ms < hurried_until_ms_ ? options_.step_ms : options_.upkeep_ms;
}

bool member_placement::is_connected(consensus::server_id id) const {
  return network_.connected(consensus::node_of(id));
}

group_view member_placement::view(const consensus::core& core) const {
  return {core.id(),
          core.members().servers,
          wanted_,
          [this](consensus::server_id id) { return is_connected(id); },
          [&core](consensus::server_id id) { return core.catch_up_of(id); },
          [&core](consensus::server_id id) { return core.match_index(id); },
          layout_,
          lag_.behind(),
          pin_};
}

bool member_placement::watch_lag(const consensus::core& core, int64_t now_ms) {
  lag_watch::members connected;
  for (const auto& server : core.members().servers)
    // A replaced replica never catches up, and would make its successor look slow too.
    if (server.id != core.id() && !is_replaced(wanted_, server.id) && is_connected(server.id))
      connected.emplace_back(server.id, core.match_index(server.id));
  return lag_.look(now_ms, core.commit_index(), connected);
}

member_step member_placement::next_step(const consensus::core& core) const {
  if (wanted_.empty() || core.members().index > core.commit_index() || !has_committed_in_term(core))
    return {member_move::wait, {}, 0};
  return next_member_step(view(core));
}

/// A member that has written nothing in this term may have a disk that hangs.
bool member_placement::keeps_up(const consensus::core& core, consensus::server_id id) const {
  return core.term_of(core.match_index(id)) == core.term() && is_connected(id)
         && std::ranges::count(lag_.behind(), consensus::node_of(id)) == 0
         && core.match_index(id) + options_.core.max_inflight_entries >= core.last_index();
}

uint32_t member_placement::ready_leader(const consensus::core& core) const {
  const auto group = view(core);
  const auto preferred = preferred_leader(group);
  const auto node = consensus::node_of(preferred);
  return successor_in(group, node) == preferred && keeps_up(core, preferred) ? node : 0;
}

std::optional<uint32_t> member_placement::due_leader(const consensus::core& core,
                                                     bool offers_snapshot, int64_t now_ms) {
  const auto preferred = preferred_leader(view(core));
  is_pin_new_ = is_pin_new_ && preferred != core.id();
  // A member that is copying a snapshot would have to start again.
  if (preferred == core.id() || offers_snapshot || !keeps_up(core, preferred)) {
    preferred_seen_ms_ = now_ms;
    return std::nullopt;
  }
  // The wait is for a node that has come back and may go again; a new cluster has none.
  if (!std::exchange(is_pin_new_, false) && now_ms >= new_until_ms_
      && now_ms - preferred_seen_ms_ < options_.balance_ms)
    return std::nullopt;
  preferred_seen_ms_ = now_ms;
  return consensus::node_of(preferred);
}

tl::expected<consensus::server_id, refusal> member_placement::successor(const consensus::core& core,
                                                                        uint32_t node) const {
  if (const auto id = successor_in(view(core), node); id != 0)
    return id;
  const auto group = group_of(partition_);
  return tl::unexpected{
    refusal{UNAVAILABLE, node == 0 ? "No other voter of partition " + group + " is connected."
                                   : "Node " + std::to_string(node)
                                       + " is not a connected voter of partition " + group + "."}};
}

void member_placement::put_into(ReplicaStatus& status, const consensus::core* core,
                                bool leads) const {
  if (pin_.node == 0)
    return;
  status.set_pinned(pin_.node);
  status.set_pin_state(core ? pin_state_of(view(*core), leads) : PIN_CATCHING_UP);
}

} // namespace touchline::cluster
