#include "nodes/cluster/peers/known_peers.hpp"

#include "nodes/configuration/cluster_configuration.hpp"
#include "nodes/configuration/whole_file.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <fstream>
#include <sstream>
#include <utility>

namespace touchline::cluster {

namespace {

/// Reads lines of "CLUSTER ID HOST PORT", and skips all others.
std::vector<node_address> read_peers(const std::filesystem::path& file,
                                     const std::string& cluster) {
  std::vector<node_address> found;
  std::ifstream in{file};
  for (std::string line; found.size() < nodes::max_cluster_nodes && std::getline(in, line);) {
    std::istringstream words{line};
    std::string name;
    if (node_address x; words >> name >> x.node >> x.host >> x.port && name == cluster)
      found.push_back(std::move(x));
  }
  return found;
}

} // namespace

std::vector<std::filesystem::path> peer_files(const std::filesystem::path& config_file,
                                              const std::filesystem::path& data_directory,
                                              uint32_t node) {
  std::vector<std::filesystem::path> files;
  if (!config_file.empty())
    files.push_back(std::filesystem::absolute(config_file).parent_path() / "peers"
                    / nodes::node_name(node));
  auto beside = data_directory.has_filename() ? data_directory : data_directory.parent_path();
  files.push_back(beside += ".peers");
  return files;
}

known_peers::known_peers(std::vector<std::filesystem::path> files, std::string cluster,
                         std::vector<uint32_t> configured)
  : files_{std::move(files)},
    cluster_{std::move(cluster)},
    configured_{std::move(configured)} {
  for (const auto& file : files_) {
    addresses_ = read_peers(file, cluster_);
    if (!addresses_.empty()) {
      file_ = file;
      return;
    }
  }
}

bool known_peers::forbid_founding() const {
  return has_unlisted(addresses_);
}

bool known_peers::has_unlisted(const std::vector<node_address>& nodes) const {
  return std::ranges::any_of(
    nodes, [this](auto& x) { return std::ranges::find(configured_, x.node) == configured_.end(); });
}

void known_peers::record(const ClusterMap& map, uint32_t self) {
  std::vector<node_address> others;
  for (const auto& node : map.node())
    if (node.id() != self && node.hosts())
      others.push_back({node.id(), node.host(), static_cast<uint16_t>(node.port())});
  if (files_.empty() || others == addresses_ || !has_unlisted(others))
    return;
  addresses_ = std::move(others);
  const auto written = std::ranges::find_if(files_, [this](auto& file) { return write(file); });
  if (written != files_.end())
    file_ = *written;
  else
    spdlog::warn("cannot write {}, so this node would create a new cluster if it lost its data "
                 "directory. Make that folder writable, or list all nodes in cluster.nodes",
                 files_.front().string());
}

bool known_peers::write(const std::filesystem::path& file) const {
  std::ostringstream text;
  text << "# Written by Touchline. With an empty data directory, the node joins these peers.\n"
          "# Delete this file only to start a new, empty cluster.\n";
  for (const auto& x : addresses_)
    text << cluster_ << ' ' << x.node << ' ' << x.host << ' ' << x.port << '\n';
  std::error_code ignored;
  std::filesystem::create_directory(file.parent_path(), ignored);
  auto out = nodes::whole_file::create(file, true);
  return out && out->write(text.str()) && out->finish();
}

} // namespace touchline::cluster
