// What is wrong with a cluster that goes on all the same: found anew again and again, told once.
#pragma once

#include "nodes/cluster/cluster.pb.h"

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace touchline::cluster {

/// As `nodes`, the metric `troubles` and its alerts call them.
inline constexpr std::string_view no_leader_trouble = "no-leader";
inline constexpr std::string_view broken_link_trouble = "broken-link";
inline constexpr std::string_view behind_trouble = "behind";
inline constexpr std::string_view disk_trouble = "slow-disk";
inline constexpr std::string_view certificate_trouble = "certificate";
inline constexpr std::string_view clock_trouble = "clocks-differ";
inline constexpr std::string_view clock_doubt_trouble = "clock-in-doubt";
inline constexpr std::string_view stalled_trouble = "stalled";
inline constexpr std::string_view twin_trouble = "twin";
inline constexpr std::string_view conflict_trouble = "conflict";
inline constexpr std::string_view other_cluster_trouble = "other-cluster";
inline constexpr std::string_view purge_trouble = "purge";
inline constexpr std::string_view zone_trouble = "zone";
inline constexpr std::string_view leader_zone_trouble = "leader-zone";
inline constexpr std::string_view job_trouble = "job-failing";
inline constexpr std::string_view handler_trouble = "slow-handler";
inline constexpr std::string_view blocked_trouble = "blocked-entities";
inline constexpr std::string_view full_disk_trouble = "disk-full";
inline constexpr std::string_view low_space_trouble = "disk-space-low";
inline constexpr std::string_view lost_files_trouble = "data-files-lost";
inline constexpr std::array trouble_kinds{
  no_leader_trouble,   behind_trouble,        disk_trouble,       certificate_trouble,
  clock_trouble,       stalled_trouble,       twin_trouble,       conflict_trouble,
  clock_doubt_trouble, other_cluster_trouble, purge_trouble,      zone_trouble,
  leader_zone_trouble, job_trouble,           handler_trouble,    blocked_trouble,
  full_disk_trouble,   low_space_trouble,     lost_files_trouble, broken_link_trouble};

/// What a node finds, in a sentence without its full stop. `node`: whom it is about.
Trouble make_trouble(std::string_view kind, uint32_t node, std::string text);

/// What a node has found last.
class trouble_book {
public:
  /// A line for the log.
  struct line {
    bool begins = true;
    std::string text;
  };

  /// Takes everything that is wrong now. What is new, and what has ended, makes a line each.
  std::vector<line> update(std::vector<Trouble> found);

  const std::vector<Trouble>& now() const { return now_; }

  /// How many of a kind there are.
  int64_t count(std::string_view kind) const;

private:
  std::vector<Trouble> now_;
};

/// Why partitions have no leader: those with the same reason together.
std::string tell_reasons(const std::map<uint32_t, std::string>& by_partition);

/// "node 1", "nodes 1, 2 and 3".
std::string enumerate(std::string_view what, const std::vector<uint32_t>& numbers);

} // namespace touchline::cluster
