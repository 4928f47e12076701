#include "nodes/cluster/admin/changed_entities.hpp"

#include "nodes/cluster/admin/operator_questions.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"
#include "nodes/records/stored_state.hpp"

namespace touchline::cluster {

std::set<std::string> changed_entities::take() {
  const auto& routes = runtime_.routes();
  std::set<std::string> out;
  std::set<uint32_t> unknown;
  for (uint32_t i = 0; i < routes.partitions(); ++i) {
    const auto leader = routes.here(i);
    auto& log = logs_[i];
    const bool is_new = log.leader != leader;
    // The log is read from its start, because it may have entries that the store lacks so far.
    if (is_new)
      log = {leader, 0};
    if (leader && (!read_log(i, log, out) || is_new))
      unknown.insert(i);
  }
  if (unknown.empty())
    return out;
  const auto all = nodes::addresses_with(runtime_.store(), kind_ + '/');
  if (!all) {
    logs_.clear();
    return out;
  }
  for (const auto& address : *all)
    if (unknown.contains(routes.index_of(address)))
      out.insert(address);
  return out;
}

/// False if changes may have been missed.
bool changed_entities::read_log(uint32_t partition, followed_log& log,
                                std::set<std::string>& out) const {
  const auto bounds = runtime_.store().log_bounds(group_of(partition)).value_or(std::nullopt);
  if (!bounds)
    return false;
  TailQuery query;
  query.set_in_order(true);
  query.set_limit(max_tail);
  query.add_kind(kind_);
  auto& cursor = *query.add_cursor();
  cursor.set_partition(partition);
  bool is_complete = true;
  while (log.seen < bounds->last) {
    cursor.set_index(log.seen);
    const auto batch = read_tail(runtime_.store(), query, {{partition, bounds->last}},
                                 runtime_.routes().partitions());
    for (const auto& x : batch.record())
      out.insert(x.address());
    if (batch.lost_entries() > 0)
      is_complete = false;
    log.seen = batch.cursor(0).index();
    if (log.seen == cursor.index())
      return false;
  }
  return is_complete;
}

} // namespace touchline::cluster
