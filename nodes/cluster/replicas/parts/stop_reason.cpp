#include "nodes/cluster/replicas/parts/stop_reason.hpp"

#include "actors/runtime/partitions/storage_refusal.hpp"
#include "nodes/cluster/replicas/member_steps.hpp"

namespace touchline::cluster {

void stop_reason::clear() {
  disk_failed_ = false;
  text_.clear();
}

refusal stop_reason::note_error(const storage::storage_error& why, const consensus::core* core) {
  text_ = why.text;
  disk_full_ = why.code == storage::error_code::disk_full;
  files_lost_ = why.code == storage::error_code::files_lost;
  disk_failed_ = why.code == storage::error_code::io_error;
  damaged_ = why.code == storage::error_code::damaged;
  if (core)
    last_voters_ = voter_nodes(core->committed_members().servers);
  // If another voter takes over, callers do not depend on this disk and only have to retry.
  const auto is_replicated = core && core->committed_members().voters() > 1;
  return {is_replicated ? UNAVAILABLE : actors::to_refusal(why).code,
          why.text + (disk_full_ ? advice_on_full_disk : ".")};
}

refusal stop_reason::note_conflict() {
  has_conflict_ = true;
  disk_full_ = files_lost_ = damaged_ = false;
  text_ = "the partition is stopped until an operator resolves a conflict between its replicas";
  return {UNAVAILABLE, text_ + '.'};
}

bool stop_reason::must_stop_for(const disk_failure& x) const {
  return x.code == storage::error_code::io_error ? !disk_failed_ : text_.empty();
}

void stop_reason::put_into(replica_news& news) const {
  news.failure = text_;
  news.disk_full = disk_full_ && !text_.empty();
  news.files_lost = files_lost_ && !text_.empty();
  if (news.disk_full || news.files_lost)
    news.paused_voters = last_voters_;
  news.disk_failed = disk_failed_;
  news.damaged = damaged_ && !text_.empty();
}

} // namespace touchline::cluster
