// Returns the free pages of a data file to the disk while the store is in use. See
// docs/adr/0068-compaction.md.
#pragma once

#include "storage/error.hpp"
#include "storage/layout.hpp"

#include <atomic>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

namespace touchline::storage {

class lmdb_copy;
class lmdb_environment;

struct compaction_options {
  /// A compaction is worthwhile if it frees so many bytes, and so many per cent of the file.
  std::uint64_t min_gain_bytes = std::uint64_t{4} << 20;
  std::uint64_t min_gain_percent = 25;
  /// It starts when nothing has been written for `quiet_ms`, or when the writes of `busy_ms` have
  /// not reused the free pages.
  std::int64_t quiet_ms = 10'000;
  std::int64_t busy_ms = 120'000;
  /// The time between a failure and the next automatic start.
  std::int64_t retry_ms = 600'000;
  /// Disk space that the copy leaves free.
  std::uint64_t reserve_bytes = std::uint64_t{32} << 20;
  /// Bytes that are copied between two syncs, and that the first attempt to finish may write while
  /// commits wait.
  std::uint64_t step_bytes = std::uint64_t{1} << 20;
  /// Changed keys that may wait for the copy. With more, the compaction fails.
  std::size_t max_changed_keys = 262'144;
  /// For tests: called on the compaction's thread before each step. Commits wait during the last
  /// steps.
  std::function<void(bool commits_wait)> before_step;
};

/// The sizes now, and the counters since the store was opened.
struct compaction_statistics {
  std::uint64_t file_bytes = 0;
  /// Bytes of the file's free pages.
  std::uint64_t reclaimable_bytes = 0;
  bool is_worthwhile = false;
  bool is_running = false;
  /// Compactions that succeeded, and that failed.
  std::uint64_t runs = 0;
  std::uint64_t failures = 0;
  std::uint64_t freed_bytes = 0;
  /// The longest time for which commits had to wait.
  std::uint64_t longest_pause_us = 0;
  /// Why the last compaction failed; empty if it did not.
  std::string last_error;
};

/// Rows that were written or erased.
struct changed_rows {
  static constexpr std::uint64_t page_bytes = 4'096;

  std::vector<std::pair<table, std::string>> keys;
  /// An estimate of what writing them again takes: their values, and a page for each.
  std::uint64_t bytes = 0;
};

/// Copies a store into a new file on a thread of its own, and puts the copy in its place between
/// two commits. Thread safe.
class compactor {
public:
  /// Removes what an interrupted compaction left behind.
  compactor(lmdb_environment& env, compaction_options options);
  compactor(const compactor&) = delete;
  compactor& operator=(const compactor&) = delete;

  /// Abandons a compaction that is running.
  ~compactor();

  /// Starts a compaction, after the one that is running if there is one.
  void start();

  /// Starts a compaction and waits for it.
  result<void> run();

  /// Starts a compaction if the options say so, and returns whether it did. Call it regularly from
  /// one thread, with the time of a steady clock.
  bool start_if_due(std::int64_t now_ms);

  compaction_statistics statistics() const;

  /// Why the last compaction failed, if it did.
  std::optional<storage_error> last_error() const;

  // -- for the store --------------------------------------------------------------------------

  /// Runs `write`, which commits a transaction, while the file cannot be replaced. If the copy may
  /// have filled the disk, removes the copy and runs `write` again.
  result<void> commit(const std::function<result<void>()>& write);

  /// Only within `commit`: the transaction changes this row.
  void note_change(table where, std::string_view key, std::size_t value_bytes) {
    if (is_tracking_)
      add_change(where, key, value_bytes);
  }

private:
  std::unique_lock<std::mutex> take_turn();
  void add_change(table where, std::string_view key, std::size_t value_bytes);
  void abandon();
  void work();
  result<std::uint64_t> compact();
  result<std::uint64_t> copy_and_replace(lmdb_copy& copy);
  result<std::uint64_t> replace(lmdb_copy& copy);
  result<void> check_room(std::uint64_t bytes) const;
  void announce_step(bool commits_wait) const;

  lmdb_environment& env_;
  const compaction_options options_;

  /// Held by whoever waits for `turn_`, so that a busy writer cannot starve the compaction.
  std::mutex queue_;
  /// Held during a commit, and while the file is replaced. Guards the four members below.
  std::mutex turn_;
  bool is_tracking_ = false;
  bool has_overflowed_ = false;
  changed_rows changes_;
  std::optional<storage_error> fatal_;

  /// Whether a second data file takes up disk space.
  std::atomic<bool> has_second_file_ = false;
  std::atomic<bool> is_abandoned_ = false;

  mutable std::mutex mutex_;
  std::condition_variable ended_;
  compaction_statistics statistics_;
  std::optional<storage_error> last_error_;
  bool is_wanted_ = false;
  std::thread thread_;

  // Of `start_if_due`.
  std::uint64_t seen_transaction_ = 0;
  std::uint64_t seen_failures_ = 0;
  std::int64_t written_ms_ = 0;
  std::optional<std::int64_t> worthwhile_since_ms_;
  std::optional<std::int64_t> failed_ms_;
};

} // namespace touchline::storage
