#include "nodes/cluster/admin/node_compaction.hpp"

#include "actors/runtime/partitions/archive_messages.hpp"
#include "storage/lmdb/compactor.hpp"

#include <utility>

namespace touchline::cluster {

node_compaction::node_compaction(caf::event_based_actor* self,
                                 std::shared_ptr<node_environment> environment)
  : self_{self},
    environment_{std::move(environment)} {}

NodeCompaction node_compaction::take(CompactionStep step) {
  if (step != COMPACTION_STATUS) {
    error_.clear();
    was_interrupted_ = false;
    has_started_copy_ = false;
  }
  const auto uses_archive = environment_->runtime->routes().uses_archive();
  if (step == ARCHIVE_RECORDS && archiving_ == 0 && uses_archive)
    archive();
  else if (step == COMPACT_FILE && cutting_ == 0)
    cut_logs();
  const auto file = environment_->compaction ? environment_->compaction->statistics()
                                             : storage::compaction_statistics{};
  NodeCompaction out;
  out.set_node(environment_->self.id());
  out.set_running(archiving_ + cutting_ > 0 || (has_started_copy_ && file.is_running));
  out.set_file_bytes(file.file_bytes);
  out.set_uses_archive(uses_archive);
  out.set_error(has_started_copy_ && !file.last_error.empty() ? file.last_error + '.' : error_);
  out.set_was_interrupted(was_interrupted_ && out.error() == error_);
  return out;
}

void node_compaction::archive() {
  for (uint32_t i = 0; i < environment_->partitions; ++i) {
    auto led = environment_->runtime->routes().here(i);
    if (!led)
      continue;
    ++archiving_;
    self_->request(led, caf::infinite, actors::archive_all{})
      .then(
        [this, i](const answer& x) {
          --archiving_;
          note(i, {x.code, x.text});
        },
        [this, i](const caf::error&) {
          --archiving_;
          note(i, {UNAVAILABLE, {}});
        });
  }
}

void node_compaction::cut_logs() {
  cutting_ = 1;
  for (auto& [partition, replica] : environment_->replicas->all()) {
    ++cutting_;
    self_->request(replica, caf::infinite, shrink_log{})
      .then(
        [this, i = partition](const refusal& outcome) {
          note(i, outcome);
          log_was_cut();
        },
        [this, i = partition](const caf::error&) {
          note(i, {UNAVAILABLE, {}});
          log_was_cut();
        });
  }
  log_was_cut();
}

void node_compaction::log_was_cut() {
  if (--cutting_ > 0 || !environment_->compaction)
    return;
  environment_->compaction->start();
  has_started_copy_ = true;
}

/// A partition words UNAVAILABLE for the sender of a command, so its text is not passed on.
void node_compaction::note(uint32_t partition, const refusal& outcome) {
  if (outcome.code == OK || (!error_.empty() && !was_interrupted_))
    return;
  was_interrupted_ = outcome.code == UNAVAILABLE;
  error_ = was_interrupted_ ? "Partition " + std::to_string(partition)
                                + " stopped, changed its leader or is being compacted already. "
                                  "Run the command again."
                            : outcome.text.text();
}

} // namespace touchline::cluster
