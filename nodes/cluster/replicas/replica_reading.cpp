// replica_actor: tells readers of its content how far it has come.
#include "nodes/cluster/replicas/replica_actor.hpp"

#include <algorithm>
#include <utility>

namespace touchline::cluster {

void replica_actor::write_content_now() {
  // The writer takes the effects that wait along with this.
  storage::write_batch hurry;
  hurry.put_replica(group_, probe_field, {});
  write(std::move(hurry), storage::urgency::now, {});
  settle();
}

replica_progress replica_actor::progress(const progress_query& query) {
  const auto is_readable = [this] {
    return core_ && !core_->installing() && !transfer_.is_fetching() && !transfer_.is_unpacking()
           && applied_ >= ahead_to_;
  };
  if (is_readable() && query.apply_to > applied_) {
    awaited_ = std::max(awaited_, query.apply_to);
    write_content_now();
  }
  replica_progress out;
  if (!is_readable())
    return out;
  out.content_version = signals().content_version;
  out.committed = core_->commit_index();
  out.commit_term = core_->term_of(out.committed);
  out.applied = applied_;
  out.leads = leading_ && out.commit_term == core_->term();
  out.up_to_date_ms = static_cast<int64_t>(core_->up_to_date_ms());
  out.seen = std::max(query.seen, applied_);
  if (out.seen < out.committed)
    out.entries = core_->entries(out.seen + 1, out.committed, options_.max_entry_bytes);
  out.is_readable = out.seen >= out.committed || !out.entries.empty();
  out.seen += out.entries.size();
  return out;
}

} // namespace touchline::cluster
