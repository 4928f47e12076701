// What the data directory of a node holds of the league, read while the node does not run.
#pragma once

#include "storage/lmdb/lmdb_store.hpp"

#include <tl/expected.hpp>

#include <memory>
#include <string>

namespace touchline::cluster {

/// The content of `stored`, with everything over it that the logs of its replicas have besides: a
/// node that was killed had not come to apply that. Nothing is written. The logs may end with
/// something that no majority ever had, and that nobody was told of. One sentence when a replica
/// was being copied from another node: its content is not whole.
tl::expected<std::shared_ptr<const storage::store>, std::string> with_logs(
  const std::shared_ptr<const storage::lmdb_store>& stored);

/// Commits to `to` the entries of a group's log that the content of `from` does not have.
storage::result<void> add_log(const storage::store& from, const std::string& group,
                              storage::store& to);

} // namespace touchline::cluster
