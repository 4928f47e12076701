#include "nodes/cluster/replicas/parts/history_keeper.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace touchline::cluster {

consensus::log_history snapshot_history(const Reply& piece) {
  return to_history(piece.content().history()).value_or(consensus::log_history{});
}

void history_keeper::add_commit_index(const consensus::core& core, storage::write_batch& batch) {
  if (!is_enabled_ || core.installing())
    return;
  const auto committed = std::min(core.commit_index(), core.last_index());
  if (committed <= written_commit_)
    return;
  written_commit_ = committed;
  batch.put_replica(group_, committed_field, encode_applied(committed));
}

void history_keeper::add_history(const consensus::core& core, storage::write_batch& batch) const {
  if (is_enabled_)
    batch.put_replica(group_, history_field, encode_history(core.history()));
}

void history_keeper::add_history(const consensus::core& core, Reply& piece) const {
  if (is_enabled_ && piece.content().at_end())
    *piece.mutable_content()->mutable_history() = to_message(core.history().committed_part());
}

bool history_keeper::is_contradicted_by(const consensus::log_history& source,
                                        const consensus::core& core) const {
  return is_enabled_ && consensus::first_difference(source, core.history().committed_part());
}

void history_keeper::publish(const consensus::core& core) const {
  if (is_enabled_)
    published_.note(partition_, {core.history(), core.term()});
}

void history_keeper::publish_new_leadership(const consensus::core& core) {
  const auto& history = core.history();
  if (history.leaderships.empty())
    return;
  const auto& newest = history.leaderships.back();
  const std::pair state{newest.term, history.committed >= newest.first};
  if (std::exchange(published_leadership_, state) != state)
    publish(core);
}

void history_keeper::report_refused_leader(const consensus::core& core) {
  const auto refused = core.refused_leader();
  if (std::exchange(refused_leader_, refused) != refused && refused != 0)
    spdlog::error(
      "partition {}: this node refuses to follow node {}, which lacks committed entries",
      partition_, consensus::node_of(refused));
}

} // namespace touchline::cluster
