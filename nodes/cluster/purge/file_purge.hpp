// The second half of a node's purge: cleaning its files, once its replicas have cut their logs.
#pragma once

#include "messages/runtime/error.hpp"
#include "storage/lmdb/lmdb_store.hpp"

#include <tl/expected.hpp>

#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>

namespace touchline::cluster {

/// A failed attempt is repeated after this pause, plus the time that the attempt took.
inline constexpr int64_t purge_retry_ms = 2'000;

/// Applies the cluster's erasures to the closed data directory that the options name, and cleans
/// it.
using copy_eraser = std::function<tl::expected<void, refusal>(const storage::lmdb_options&,
                                                              std::function<bool()> stop)>;

/// The error as a sentence.
refusal purge_refusal(storage::storage_error why);

/// Numbers of purges, and failures.
struct file_purge_progress {
  /// The newest that was started.
  uint64_t started = 0;
  /// The newest that is done for the node's own files, and for the data that it has set aside too.
  uint64_t own_files = 0;
  uint64_t completed = 0;
  /// The newest that got as far as the data set aside, whether that succeeded or not.
  uint64_t tried_aside = 0;
  uint64_t failures = 0;
  /// Why the last attempt failed, if it did.
  std::optional<refusal> error;
};

/// Works on a thread of its own, and retries until it succeeds. Thread safe.
class file_purge {
public:
  /// `options` are those with which `store` was opened. `erase_aside` may be null.
  file_purge(storage::lmdb_store& store, storage::lmdb_options options, copy_eraser erase_aside);
  file_purge(const file_purge&) = delete;
  file_purge& operator=(const file_purge&) = delete;
  ~file_purge() { stop(); }

  /// Does nothing if this purge or a later one has been started.
  void start(uint64_t number);

  /// Returns when the thread has ended. The next start of the node continues the purge.
  void stop();

  file_purge_progress progress() const;

private:
  void work();
  bool is_stopping() const;
  tl::expected<void, refusal> purge_own_files(uint64_t number);
  tl::expected<void, refusal> purge_aside(uint64_t number);
  tl::expected<void, refusal> note_done(std::string_view row, uint64_t number);

  storage::lmdb_store& store_;
  const storage::lmdb_options options_;
  const copy_eraser erase_aside_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  file_purge_progress progress_;
  bool is_stopping_ = false;
  std::thread thread_;
};

} // namespace touchline::cluster
