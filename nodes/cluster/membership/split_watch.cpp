#include "nodes/cluster/membership/split_watch.hpp"

#include "nodes/cluster/health/troubles.hpp"
#include "nodes/configuration/cluster_configuration.hpp"

#include <vector>

namespace touchline::cluster {

void split_watch::note_other_cluster(uint32_t node, int64_t now_ms) {
  if (others_.size() < nodes::max_cluster_nodes || others_.contains(node))
    others_[node] = now_ms;
}

void split_watch::expire(int64_t now_ms) {
  std::erase_if(others_, [now_ms](auto& x) { return now_ms - x.second > rejection_counts_ms; });
  if (duplicate_ms_ && now_ms - *duplicate_ms_ > rejection_counts_ms)
    duplicate_ms_.reset();
}

std::string split_watch::trouble() const {
  if (others_.empty())
    return {};
  std::vector<uint32_t> nodes;
  nodes.reserve(others_.size());
  for (const auto& [node, when] : others_)
    nodes.push_back(node);
  return enumerate("node", nodes) + (nodes.size() == 1 ? " belongs" : " belong")
         + " to a different cluster with the same name, which can happen after a restore. Decide "
           "which cluster to keep, then restart the other cluster's nodes with empty data "
           "directories";
}

std::string split_watch::why_unready(size_t own_nodes) const {
  if (duplicate_ms_)
    return "This node is not ready: another process is already running with its id. Stop one of "
           "the two.";
  if (!others_.empty() && others_.size() >= own_nodes)
    return "This node is not ready: " + trouble() + '.';
  return {};
}

} // namespace touchline::cluster
