// The row that a removed replica leaves behind. It is the node's metadata and not one of the
// group's rows, because those would start the replica again.
#pragma once

#include "nodes/consensus/types.hpp"
#include "storage/store.hpp"

#include <string>

namespace touchline::cluster {

storage::write_batch removal_row(const std::string& group, const consensus::removed_replica& x);

/// All zero if this node has never removed a replica of the group.
storage::result<consensus::removed_replica> read_removal_row(const storage::store& from,
                                                             const std::string& group);

} // namespace touchline::cluster
