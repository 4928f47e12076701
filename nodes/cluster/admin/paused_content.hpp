// What a replica holds while it is paused, because its disk is full or its data files are lost. It
// cannot apply the end of its log, so that is laid over its content in memory.
#pragma once

#include "storage/store.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>

namespace touchline::cluster {

/// The term and index of a log's last entry. As in an election, the greater one is the newer log.
using log_end = std::pair<uint64_t, uint64_t>;

struct paused_replica {
  log_end end;
  /// Valid only for the replica's own partition.
  std::shared_ptr<const storage::store> content;
};

/// Caches one overlay for each partition. Not thread safe.
class paused_content {
public:
  /// `store` must outlive this object and what it returns.
  explicit paused_content(const storage::store& store) : store_{store} {}

  /// Fails with `closed` if the replica was still copying its content from another node.
  storage::result<paused_replica> read(uint32_t partition);

  /// False if the replica has written something since `read`, which makes the result unreliable.
  bool is_current(uint32_t partition) const;

  bool empty() const noexcept { return cached_.empty(); }
  void clear() { cached_.clear(); }

private:
  struct entry {
    std::string version;
    paused_replica replica;
  };

  const storage::store& store_;
  std::map<uint32_t, entry> cached_;
};

} // namespace touchline::cluster
