// The peers of a node, recorded outside of its data directory. A node that has lost its data finds
// its cluster again through them, instead of founding an empty one.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/peers/node_address.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace touchline::cluster {

/// Where a node may record its peers, the best place first: beside its configuration, which
/// outlasts the data disk, or else beside its data directory. `config_file` may be empty.
std::vector<std::filesystem::path> peer_files(const std::filesystem::path& config_file,
                                              const std::filesystem::path& data_directory,
                                              uint32_t node);

/// The record of one node. Not thread safe.
class known_peers {
public:
  /// Reads the first of `files` that is about this cluster. `configured` are the other nodes that
  /// the configuration lists.
  known_peers(std::vector<std::filesystem::path> files, std::string cluster,
              std::vector<uint32_t> configured);

  /// Whether the node has had a peer that its configuration does not list. It cannot tell then
  /// that all nodes are empty, so it must not found a cluster.
  bool forbid_founding() const;

  const std::vector<node_address>& addresses() const { return addresses_; }

  /// The file that was read or written; empty when there is none.
  const std::filesystem::path& file() const { return file_; }

  /// Records the other nodes of a map when they have changed and the configuration lacks one of
  /// them. Logs a warning when no file can be written.
  void record(const ClusterMap& map, uint32_t self);

private:
  bool has_unlisted(const std::vector<node_address>& nodes) const;
  bool write(const std::filesystem::path& file) const;

  std::vector<std::filesystem::path> files_;
  std::string cluster_;
  std::vector<uint32_t> configured_;
  std::vector<node_address> addresses_;
  std::filesystem::path file_;
};

} // namespace touchline::cluster
