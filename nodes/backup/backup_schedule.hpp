// Backups that a node makes by itself, of the whole cluster.
#pragma once

#include "actors/runtime/runtime.hpp"
#include "nodes/access/connect_access.hpp"
#include "nodes/access/job_retries.hpp"
#include "nodes/backup/backup_configuration.hpp"
#include "nodes/backup/merge_old.hpp"

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

namespace touchline::nodes {

/// A schedule reads the checksums of the backups in a folder at most this often.
inline constexpr std::int64_t backup_check_interval_ms = 3'600'000;

/// A node without a replica of the list of erasures asks the cluster for it this often.
inline constexpr std::int64_t erasure_poll_interval_ms = 60'000;

/// While the node's clock may be behind, backups are merged only when there are this many.
inline constexpr std::size_t max_unmerged_backups = 500;

/// Connects to the node's own cluster as an operator. Its waits end when `stop` says so. The result
/// is null while the node has no cluster yet, which is not a failure.
using backup_connector = std::function<tl::expected<std::shared_ptr<cluster_access>, refusal>(
  std::function<bool()> stop)>;

/// Looks at the folder again and again, and makes a backup whenever the newest one is too old or is
/// dated in the future, or a person has been erased: of several nodes that share a folder, whoever
/// comes first. The age of the newest one is in the metric `backup-age-seconds`; a failure is
/// logged, counted, and tried again.
class backup_schedule {
public:
  /// `system` and `runtime` are the node's, and outlive it. The clock is `runtime.time()`.
  backup_schedule(caf::actor_system& system, actors::runtime& runtime, backup_connector connect,
                  backup_configuration what, cluster::job_board* jobs);
  backup_schedule(const backup_schedule&) = delete;
  backup_schedule& operator=(const backup_schedule&) = delete;

  /// Ends a backup that is under way; nothing is left of it.
  ~backup_schedule();

private:
  struct seen_backup {
    std::uint32_t number = 0;
    std::int64_t date_ms = 0;
    /// When this node began or first saw it, by the steady clock.
    std::int64_t seen_ms = 0;
  };

  void run();
  void look();
  backup_result<void> back_up_if_due();
  backup_result<void> check_now_and_then(const backup_place& place, const backup_series& series,
                                         const optional_key& key);
  backup_result<void> merge_and_clean(backup_place& place, const optional_key& key);
  std::optional<merge_plan> plan_merge(const std::vector<stored_backup>& series) const;
  backup_result<backup_series> judged(backup_result<backup_series> series) const;
  void note_newest(const std::vector<stored_backup>& series);
  void note_own(const BackupHead& head, std::int64_t began_ms);
  bool is_due() const;
  std::int64_t age_ms() const;
  std::uint64_t erasure_mark() const;
  void show_metrics() const;

  caf::actor_system& system_;
  actors::runtime& runtime_;
  const backup_connector connect_;
  const backup_configuration what_;
  const actors::clock& time_;
  /// The newest backup of this cluster, and the latest time that its backups are known to reach.
  std::optional<seen_backup> newest_;
  std::optional<std::int64_t> reached_ms_;
  /// The leaders dated this node's last backup differently from its own clock.
  bool has_disagreed_ = false;
  /// The backup whose future date was logged last.
  std::uint32_t reported_number_ = 0;
  /// By the steady clock, as is `next_check_ms_`.
  const std::int64_t started_ms_;
  job_retries attempts_;
  std::int64_t next_check_ms_ = 0;
  /// The `erasure_mark` and the cluster's erasures when the folder was last brought up to date.
  std::uint64_t seen_mark_ = 0;
  erasure_list seen_erasures_;
  index_cache indexes_;
  /// The merged backup in a bucket whose checksums were read last.
  std::string verified_;
  /// Logged once, because a key that may not delete is refused every time.
  bool has_reported_leftovers_ = false;
  bool has_reported_versions_ = false;
  std::uint64_t failures_ = 0;
  std::uint64_t retries_ = 0;
  std::atomic<bool> ending_ = false;
  const std::function<bool()> stop_ = [this] { return ending_.load(); };
  std::mutex mutex_;
  std::condition_variable woken_;
  std::thread thread_;
};

} // namespace touchline::nodes
