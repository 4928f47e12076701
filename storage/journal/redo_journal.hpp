// The file that holds the replicas' logs. See docs/adr/0063-one-loop-and-one-log.md.
#pragma once

#include "storage/error.hpp"
#include "storage/file_descriptor.hpp"
#include "storage/write_batch.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::storage {

/// Where a record is in the file.
struct journal_extent {
  /// 1 for the first record of a store, and one more for each that follows.
  std::uint64_t number = 0;
  std::uint64_t offset = 0;
  /// Whole blocks.
  std::uint64_t bytes = 0;
};

/// A record that a journal was found to hold.
struct journal_record {
  journal_extent extent;
  std::vector<write_batch> batches;
};

/// What a store remembers in LMDB of its journal, to notice a journal that is older than itself.
struct journal_mark {
  /// The last record whose batches LMDB has.
  std::uint64_t written = 0;
  /// The record at the beginning of the file then; 0 when there was none.
  std::uint64_t first = 0;
  /// When that was, in milliseconds since 1970.
  std::int64_t time_ms = 0;
  /// The last record that had been synced then; 0 if that is not known.
  std::uint64_t last = 0;
};

/// A ring of fixed length beside LMDB's file. A record is one write at a place that has its blocks
/// already, and one sync; LMDB needs two, of pages that lie apart.
///
/// A record begins on a block of its own, so that no write touches what was acknowledged before.
/// The owner keeps the number of the last released record in LMDB; records up to it count for
/// nothing and are overwritten. Only `read_at` is thread safe.
class redo_journal {
public:
  /// Records, and the file, are multiples of this long.
  static constexpr std::size_t block_bytes = 4'096;

  /// The length of a journal of about `bytes`: rounded down, but with a block for records.
  static constexpr std::uint64_t blocks_for(std::uint64_t bytes) noexcept {
    return std::max<std::uint64_t>(bytes / block_bytes, 2);
  }

  /// Makes the journal `file`, of `blocks_for(bytes)`, for the store `id`. In place of what may be
  /// there. Fails with `disk_full`, `unwritable` or `io_error`.
  static result<void> create(const std::filesystem::path& file, std::uint64_t id,
                             std::uint64_t bytes);

  /// Fills the journal `file`, which holds nothing that LMDB does not have, with what no disk
  /// leaves by itself, so that records which turn into zeros are missed. `create` does the same.
  static result<void> clean(const std::filesystem::path& file);

  /// The records of the journal `file` of the store `id` behind record `written`, in order. Fails
  /// with `damaged` if the file is missing, belongs to another store, or a record is not what was
  /// written: the last one may have been cut off by a crash, since nobody was told of it, and no
  /// other. With a `mark` it also fails if the file is older than that, or has lost records to
  /// zeros. The records before what is wrong are put into `saved`.
  static result<std::vector<journal_record>> read(const std::filesystem::path& file,
                                                  std::uint64_t id, std::uint64_t written,
                                                  const journal_mark* mark = nullptr,
                                                  std::vector<journal_record>* saved = nullptr);

  /// Whether `file` is a journal, of whatever store, that has a record.
  static bool holds_records(const std::filesystem::path& file);

  /// Opens `file` to append behind `records`, which `read` found behind record `written`. Syncs
  /// them, because a process that was killed may not have.
  static result<redo_journal> open(std::filesystem::path file, std::uint64_t id,
                                   std::uint64_t written,
                                   std::span<const journal_record> records = {});

  /// Lets records continue at the beginning of the file while those at its end are still needed.
  /// Programs that read only store format 5 cannot read such a journal.
  void allow_wrapping() noexcept { may_wrap_ = true; }

  /// Appends `batches` as one record, which is on disk when the call returns it. Its number is 0
  /// when there is no room for it. A disk that is full, which it can be where files have no place
  /// of their own, is no room until everything is released. Fails with `io_error`.
  result<journal_extent> append(std::span<const write_batch* const> batches);

  /// Where the keys and values of each batch of a record begin in the file.
  static std::vector<std::uint64_t> offsets_of(const journal_extent& record,
                                               std::span<const write_batch* const> batches);

  /// Reads bytes of a record that has not been released.
  result<std::string> read_at(std::uint64_t offset, std::size_t bytes) const;

  /// Fails with `damaged` if the file no longer has the last record that is still needed.
  result<void> check_last_record() const;

  int descriptor() const noexcept { return descriptor_.get(); }

  /// The number of the last record.
  std::uint64_t last() const noexcept { return last_; }

  /// The number of the record at the beginning of the file; 0 when this object wrote none there.
  std::uint64_t first() const noexcept { return first_; }

  /// The newest record that does not fit into so many eighths of the file, counted from the last
  /// record backwards; 0 if all fit.
  std::uint64_t newest_beyond(std::uint64_t eighths) const noexcept;

  /// The records up to this one should be released, so that there is room for more; 0 for none.
  std::uint64_t due_for_release() const noexcept;

  /// The records up to `number` are no longer needed.
  void release(std::uint64_t number) noexcept;

  /// Call it, and store the `journal_mark`, before the first record's place is wiped. The file
  /// would otherwise seem older than its store.
  void forget_first() noexcept { first_ = 0; }

  /// Overwrites those of the next `blocks` that hold no unreleased record, and syncs them. `offset`
  /// counts from the first block for records. Fails with `disk_full` or `io_error`.
  result<void> wipe(std::uint64_t offset, std::uint64_t blocks);

  /// Bytes that records take now, and may take.
  std::uint64_t used_bytes() const noexcept { return used_; }
  std::uint64_t room_bytes() const noexcept { return bytes_ - block_bytes; }

private:
  redo_journal(std::filesystem::path file, file_descriptor descriptor, std::uint64_t id,
               std::uint64_t last, std::uint64_t bytes);

  /// Where a record of this length goes; 0 if there is no room.
  std::uint64_t place_for(std::uint64_t bytes) const noexcept;
  void keep(const journal_extent& record);

  std::filesystem::path file_;
  file_descriptor descriptor_;
  std::uint64_t id_;
  std::uint64_t last_;
  std::uint64_t first_ = 0;
  std::uint64_t bytes_;
  std::deque<journal_extent> kept_;
  std::uint64_t used_ = 0;
  std::uint64_t refused_bytes_ = 0; // of the last record, if it found no room
  bool may_wrap_ = false;
  bool is_full_ = false;
  std::string record_; // keeps its memory
};

} // namespace touchline::storage
