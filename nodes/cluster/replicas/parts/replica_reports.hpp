// Describes a running replica's consensus state to its node, to operators and to readers.
#pragma once

#include "nodes/cluster/replicas/replica_messages.hpp"
#include "nodes/cluster/replicas/replica_progress.hpp"
#include "storage/store.hpp"

#include <cstddef>
#include <cstdint>

namespace touchline::cluster {

/// Whether an entry of the current term is committed. Until then, a new leader does not know the
/// whole of what is committed.
inline bool has_committed_in_term(const consensus::core& core) {
  return core.term_of(core.commit_index()) == core.term();
}

/// Adds the term, the leader and the members.
void put_consensus_into(replica_news& news, const consensus::core& core, bool leads);

/// Adds the role, the indexes and the members.
void put_consensus_into(ReplicaStatus& status, const consensus::core& core);

/// Whether the node has to be told again.
bool is_worth_telling(const replica_news& news, const replica_news& told);

/// The answer to a `progress_query`, without `content_version`. It holds about `max_bytes` of the
/// committed entries after `seen` and `applied`.
replica_progress progress_of(const consensus::core& core, bool leads, uint64_t applied,
                             uint64_t seen, size_t max_bytes);

/// The entry that a leader must have applied before it answers a read.
uint64_t read_index(const consensus::core& core, const storage::store& store, uint32_t partition);

} // namespace touchline::cluster
