// Where a gateway stores its views: an LMDB store within its node's data directory.
#pragma once

#include "storage/lmdb/lmdb_store.hpp"

#include <memory>

namespace touchline::nodes {

struct view_place {
  /// `node` was opened with `node_options`, and must outlive the place.
  view_place(const storage::store& node, const storage::lmdb_options& node_options);

  /// Whether the file may outlive the process. Until an upgrade from 0.3.0 is finished it may not,
  /// because that release would leave it behind in an erasure.
  bool may_keep() const;

  /// False once a purge or an operator has removed the file. A store that is open goes on working.
  bool has_file() const;

  void remove() const;

  uint64_t free_bytes() const;

  /// Opens the stored views. They are replaced by an empty store if that fails, or if they are not
  /// under the node's current key.
  storage::result<std::unique_ptr<storage::store>> open() const;

private:
  const storage::store& node_;
  storage::lmdb_options options_;
};

} // namespace touchline::nodes
