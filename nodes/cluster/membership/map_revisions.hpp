// The revisions that a cluster uses (docs/adr/0052-revisions.md).
#pragma once

#include "messages/runtime/revision_pair.hpp"
#include "nodes/cluster/cluster.pb.h"

#include <cstdint>
#include <optional>
#include <string>

namespace touchline::cluster {

/// Writes this program's version and runtime revision into a node's entry.
void describe_program(Node& node);

/// The runtime revision that the sender of gossip has at least.
uint32_t runtime_revision_of(const News& gossip);

/// Switches the cluster to the revisions of a node's program.
void use_revisions_of(ClusterMap& map, const Node& node);

/// The revision of the application below which nodes are rejected.
uint32_t required_revision(const ClusterMap& map);

/// The revision of the application that was last switched on and that all nodes know.
uint32_t finished_revision(const ClusterMap& map);

/// The revision of the application that a standalone directory uses. It is ahead of the finished
/// one only if a release before 0.5.0 has used, or would have used, a later one at once.
uint32_t standalone_revision(const ClusterMap& map);

/// What entities may record and send. For data from release 0.4.0, this needs `ClusterMap.schema`.
revision_pair revisions_in_use(const ClusterMap& map);

/// Whether a revision has store format 7 and backup layout 2, which release 0.2.0 cannot read.
bool has_archive(uint32_t revision);

/// What this program has beyond `in_use`, as "features of version 1.1.0"; nothing if it has no
/// more.
std::optional<std::string> features_awaiting_upgrade(revision_pair in_use);

} // namespace touchline::cluster
