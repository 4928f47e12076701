// Sorts and groups the entities of a node for `top`, and merges the samples of several nodes.
#pragma once

#include "actors/runtime/partitions/inspection.hpp"
#include "nodes/cluster/cluster.pb.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace touchline::cluster {

/// Rows of a sample, by default and at most.
inline constexpr uint32_t default_top_rows = 20;
inline constexpr uint32_t max_top_rows = 1'000;

/// Groups that one node sends to be added up. Beyond it, the sample is marked as approximate.
inline constexpr size_t max_top_groups = 4'096;

/// The entities in memory, by partition.
using partition_loads = std::map<uint32_t, actors::load_rows>;

/// A sentence if a newer program asks for an unknown column or grouping; otherwise empty.
std::string check_top(const TopQuery& query);

/// The sample of one node. Partitions without an entry in `loads` are named as missing.
TopSample rank_entities(const TopQuery& query, const partition_loads& loads, uint32_t partitions,
                        uint32_t node);

/// The sample of the cluster.
TopSample merge_samples(const TopQuery& query, const std::vector<TopSample>& samples);

} // namespace touchline::cluster
