// Decides when a partition archives. The steps are planned by the store, beside the actors, and
// go through the partition's log, so every replica archives in the same way.
#pragma once

#include "actors/runtime/options.hpp"
#include "storage/archive/archive_step.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace touchline::actors {

/// Runs a job on another thread.
using background_runner = std::function<void(std::function<void()>)>;

/// The time between two searches for ids that have expired, at most.
inline constexpr int64_t max_expiry_interval_ms = 3'600'000;

/// The `archive_request::owner` of a partition.
std::string index_owner_of(uint32_t partition, uint32_t partitions);

/// The passes of one partition, one step at a time. Knows no actor and no clock.
class archiver {
public:
  archiver(const runtime_options& options, uint32_t partition, int64_t steady_ms);

  /// A new record is in the store.
  void note_record() noexcept { has_work_ = true; }

  /// The next pass starts without a pause, once `ticket` is in the store.
  void hurry(uint64_t ticket = 0) noexcept;

  /// The next pass starts without a pause, and archives records whatever their age. It waits until
  /// `ticket` is in the store.
  void archive_everything(uint64_t ticket) noexcept;

  /// Whether all that `archive_everything` asked for is in the store.
  bool has_archived_everything(uint64_t applied_ticket) const noexcept;

  /// The step to plan now, if one is due. There is no other until it is `planned` or has `failed`.
  std::optional<storage::archive_request> next(int64_t steady_ms, int64_t now_ms,
                                               uint64_t applied_ticket);

  /// The step's batch was submitted under `ticket`, which is 0 if the batch was empty.
  void planned(const storage::archive_step& step, uint64_t ticket, int64_t steady_ms);

  /// Takes the place of the next step, for a request that archives whatever the records' age. There
  /// is no other step until `resume`.
  std::optional<storage::archive_request> interrupt(int64_t now_ms, uint64_t applied_ticket);

  /// The interrupting step's batch was submitted under `ticket`, which is 0 if there was none.
  void resume(uint64_t ticket) noexcept;

  /// Ends the pass. The next one starts after a longer pause.
  void failed(int64_t steady_ms);

private:
  int64_t pause_ms() const noexcept;

  storage::archive_request request_;
  bool is_in_pass_ = false;
  bool is_planning_ = false;
  /// The store may have something to archive that an earlier leader left.
  bool has_work_ = true;
  bool wants_everything_ = false;
  uint64_t awaited_ticket_ = 0;
  int64_t next_pass_ms_ = 0;
  int64_t next_expiry_ms_ = 0;
};

} // namespace touchline::actors
