// What a replica tells the thread that reads its content. See docs/adr/0077-reads-from-replicas.md.
#pragma once

#include "nodes/consensus/types.hpp"

#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/type_id.hpp>

#include <atomic>
#include <cstdint>
#include <vector>

namespace touchline::cluster {

/// Written by a replica, and read by any thread.
struct replica_signals {
  /// The node that the replica takes for its leader; 0 for none.
  std::atomic<uint32_t> leader = 0;
  /// Grows before the content is replaced or removed.
  std::atomic<uint64_t> content_version = 0;
};

/// Answered with `replica_progress`.
struct progress_query {
  /// The asker has seen the entries up to this index.
  uint64_t seen = 0;
  /// The entries up to this index are to be written to the store without the usual delay.
  uint64_t apply_to = 0;
};

struct replica_progress {
  /// False while the replica is stopped or installs a snapshot. Nothing else is set then.
  bool is_readable = false;
  uint64_t content_version = 0;
  /// The term of the last committed entry, and its index.
  uint64_t commit_term = 0;
  uint64_t committed = 0;
  uint64_t applied = 0;
  /// It leads, and has committed an entry of its own.
  bool leads = false;
  /// See `consensus::core::up_to_date_ms`.
  int64_t up_to_date_ms = 0;
  /// The next committed entries that are neither applied nor seen. The last has the index `seen`.
  std::vector<consensus::entry> entries;
  uint64_t seen = 0;
};

} // namespace touchline::cluster

CAF_BEGIN_TYPE_ID_BLOCK(touchline_replica_progress, first_custom_type_id + 480)
  CAF_ADD_TYPE_ID(touchline_replica_progress, (touchline::cluster::progress_query))
  CAF_ADD_TYPE_ID(touchline_replica_progress, (touchline::cluster::replica_progress))
CAF_END_TYPE_ID_BLOCK(touchline_replica_progress)

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::cluster::progress_query)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::cluster::replica_progress)
