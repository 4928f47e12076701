// What a node notices of itself and of the others. Knows no actor: its node shows it what it sees.
#pragma once

#include "nodes/cluster/health/disk_space.hpp"
#include "nodes/cluster/health/disk_watch.hpp"
#include "nodes/cluster/health/troubles.hpp"
#include "nodes/cluster/replicas/leader_watch.hpp"
#include "nodes/cluster/replicas/replica_messages.hpp"

#include <cstdint>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace touchline::cluster {

/// A node that is connected, as it says of itself.
struct seen_node {
  uint32_t id = 0;
  /// How far its clock is ahead.
  int64_t ahead_ms = 0;
  /// What a write on its disk takes.
  uint32_t write_ms = 0;
};

/// What a node sees at one moment.
struct seen_cluster {
  uint32_t self = 0;
  const ClusterMap& map;
  /// The node's own replicas, by partition.
  const std::map<uint32_t, replica_news>& replicas;
  const leader_watch& leaders;
  std::vector<seen_node> others;
  /// Of a clock that never goes back, and since 1970.
  int64_t steady_ms = 0;
  int64_t now_ms = 0;
  /// Two processes claim to be this node.
  bool has_twin = false;
  /// The open conflicts over committed entries; empty without any.
  std::string conflicts = {};
  /// Which peers belong to another cluster; empty when none do.
  std::string other_cluster = {};
  /// Why a purge needs attention; empty if none does.
  std::string purge = {};
  /// Why the node doubts its clock; empty while it trusts it.
  std::string clock = {};
  /// Why background jobs keep failing, by job.
  std::map<std::string, std::string> failing_jobs = {};
  /// See handler_watch.
  std::vector<Trouble> handlers = {};
  /// See link_map.
  std::vector<Trouble> broken_links = {};
  /// Nothing if it is not measured.
  std::optional<disk_space> space = {};
  /// Which data file was deleted or replaced; empty if none was.
  std::string lost_files = {};
};

/// How far clocks may differ.
inline constexpr int64_t tolerable_clock_ms = 1'000;

/// The watch of one node.
class node_watch {
public:
  /// Whose end has to be noticed in time.
  explicit node_watch(std::vector<std::filesystem::path> certificates)
    : files_{std::move(certificates)} {}

  /// Called often, with what the writer has done. True while others should lead, whose disks are
  /// quicker.
  bool yields(const seen_cluster& x, const storage::writer_statistics& written);

  uint32_t write_ms() const { return disk_.write_ms(); }

  /// Another node has said that nothing moves in it. That holds until it is connected again.
  void note_stalled(uint32_t node) { stalled_.insert(node); }

  /// Looks for everything else; gives what has to be logged.
  std::vector<trouble_book::line> look(const seen_cluster& x);

  const trouble_book& troubles() const { return book_; }

  /// How many of the partitions that this node leads the loss of one zone would stop.
  size_t zone_dependent_partitions() const { return zone_dependent_.size(); }

private:
  static std::string why_leaderless(const seen_cluster& x, uint32_t partition);
  static void find_leaderless(const seen_cluster& x, std::vector<Trouble>& out);
  static void find_full_disk(const seen_cluster& x, std::vector<Trouble>& out);
  static void find_lags(const seen_cluster& x, std::vector<Trouble>& out);
  void find_stalled(const seen_cluster& x, std::vector<Trouble>& out);
  void find_zone_troubles(const seen_cluster& x, std::vector<Trouble>& out);
  void find_old_certificates(const seen_cluster& x);

  const std::vector<std::filesystem::path> files_;
  disk_watch disk_;
  bool yields_ = false;
  std::set<uint32_t> stalled_;
  std::set<uint32_t> zone_dependent_;
  std::vector<Trouble> old_certificates_;
  int64_t read_files_ms_ = 0;
  trouble_book book_;
};

} // namespace touchline::cluster
