// What happens to a simulated cluster while it works: one thing after another, drawn.
#pragma once

#include "nodes/simulation/simulated_cluster.hpp"

#include <map>
#include <memory>
#include <set>

namespace touchline::simulated {

/// Hits a cluster every now and then until it is ended. What it did is undone some time later, so
/// that there is a majority most of the time, and sometimes there is none.
class misfortune {
public:
  explicit misfortune(simulated_cluster& cluster);

  /// May be called again after `end`.
  void begin();

  /// Injects one fault now. A lost disk is likelier than among those that `begin` schedules.
  void strike_now();

  /// Crashes the node that leads a partition, if any does, and restarts it later.
  void crash_leader(uint32_t partition);

  /// Nothing happens any more; all that had happened is mended. Nodes that are down are started.
  void end();

  bool is_active() const noexcept { return !over_; }
  uint64_t cuts() const noexcept { return cuts_; }
  uint64_t crashes() const noexcept { return crashes_; }
  uint64_t losses() const noexcept { return losses_; }

private:
  void next();
  bool can_lose_disk();
  void strike();
  uint32_t some_node();
  /// Often one that leads something.
  uint32_t victim();

  void crash_one();
  void crash_and_start(uint32_t node, int64_t down_us);
  void start_if_down(uint32_t node);
  void split();
  void cut_one_way();
  void end_connection();
  void disturb_network();
  void fill_disk();
  void break_disk();
  void slow_disk();
  void jump_clock();
  void fail_partition();
  void copy_disk();
  void put_in_old_disk();
  void put_in_empty_disk();
  void start_twin();

  /// A copy of a disk, of a node as it was then.
  struct disk_image {
    consensus::server_id of = 0;
    std::shared_ptr<const storage::memory_store> disk;
  };

  std::shared_ptr<const storage::memory_store> old_image_of(uint32_t node);

  simulated_cluster& cluster_;
  bool over_ = true;
  /// Counts the calls of `begin`.
  uint64_t round_ = 0;
  /// How unreliable the network is between its worse times.
  link_quality usual_;
  std::set<uint32_t> broken_;
  std::map<uint32_t, disk_image> images_;
  uint64_t cuts_ = 0;
  uint64_t crashes_ = 0;
  uint64_t losses_ = 0;
};

} // namespace touchline::simulated
