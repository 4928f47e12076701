#include "nodes/cluster/admin/paused_content.hpp"

#include "nodes/cluster/replicas/replica_state.hpp"
#include "nodes/cluster/replicas/stored_content.hpp"
#include "storage/streams/overlaid_store.hpp"

namespace touchline::cluster {

namespace {

/// Changes whenever the replica changes its log or its content.
std::string version_of_replica(const storage::store& store, const std::string& group) {
  const auto bounds = store.log_bounds(group).value_or(std::nullopt);
  auto out = std::to_string(bounds ? bounds->last : 0);
  for (const auto field : {vote_field, applied_field, install_field})
    out += '/' + store.read_replica(group, field).value_or(std::nullopt).value_or("");
  return out;
}

log_end end_of_log(const consensus::stored_state& log) {
  if (!log.entries.empty())
    return {log.entries.back().term, log.first_index + log.entries.size() - 1};
  return log.snapshot ? log_end{log.snapshot->term, log.snapshot->index} : log_end{};
}

} // namespace

storage::result<paused_replica> paused_content::read(uint32_t partition) {
  if (is_current(partition))
    return cached_.at(partition).replica;
  const auto group = group_of(partition);
  auto version = version_of_replica(store_, group);
  const auto state = read_replica_state(store_, group);
  if (!state)
    return tl::unexpected{state.error()};
  const auto* below = dynamic_cast<const storage::ordered_store*>(&store_);
  if (!below || state->install)
    return tl::unexpected<storage::storage_error>{
      {storage::error_code::closed, "this node has no complete copy of partition " + group}};
  auto content = std::make_shared<storage::overlaid_store>(
    std::shared_ptr<const storage::ordered_store>{std::shared_ptr<void>{}, below});
  return add_log(store_, group, *content).map([&] {
    return (cached_[partition] = {std::move(version), {end_of_log(state->stored), content}})
      .replica;
  });
}

bool paused_content::is_current(uint32_t partition) const {
  const auto at = cached_.find(partition);
  return at != cached_.end()
         && at->second.version == version_of_replica(store_, group_of(partition));
}

} // namespace touchline::cluster
