// The logs of all groups. An entry is in the journal, and moves to LMDB only if it is still needed
// when its record is released. There, the entries that a transaction writes, of whatever groups,
// are one row, and so a few pages that lie together. Where an entry is, is known in memory, and
// found again by reading the rows' heads and the journal when a store is opened.
#pragma once

#include "storage/journal/redo_journal.hpp"
#include "storage/lmdb/compactor.hpp"
#include "storage/lmdb/lmdb_environment.hpp"
#include "storage/store.hpp"
#include "storage/streams/ordered_operations.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::storage {

/// When rows are cleaned.
struct log_cleaning {
  /// Bytes that entries which are gone may take besides those that are there, and as many again as
  /// are there.
  std::uint64_t slack_bytes = std::uint64_t{32} << 20;
  /// Bytes of entries that one transaction copies out of old rows, roughly.
  std::uint64_t step_bytes = std::uint64_t{256} << 10;
  /// A thorough cleaning rewrites all entries as one row, if they take at most
  /// `max_rewritten_bytes` and those that are gone take at least `min_freed_bytes`.
  std::uint64_t max_rewritten_bytes = std::uint64_t{4} << 20;
  std::uint64_t min_freed_bytes = std::uint64_t{128} << 10;
};

/// Reading is thread safe; the rest belongs to the thread that writes.
class lmdb_log {
public:
  explicit lmdb_log(lmdb_environment& env, const log_cleaning& cleaning = {})
    : env_{env},
      cleaning_{cleaning} {}

  /// Reads where the entries are. Fails with `damaged` or `io_error`.
  result<void> recover();

  /// Takes note of an operation on a log that is in `record` of the journal, with its value at
  /// `offset` of the file.
  void journaled(const write_batch& batch, const write_batch::operation& op, std::uint64_t record,
                 std::uint64_t offset);

  /// Reads the entries in the journal's records up to `record`, which the next `write` moves to
  /// LMDB. `journal` is null if there is none.
  result<void> prepare(const redo_journal* journal, std::uint64_t record);

  /// Puts the row of a transaction, and removes rows that nobody needs, in `txn`. Returns LMDB's
  /// code. Counts when `committed` is called.
  int write(MDB_txn* txn, const ordered_operations& operations, bool cleans_thoroughly);

  /// The next transactions replace every present row, `max_rewritten_bytes` of them at a time.
  void mark_rows_stale() noexcept { stale_before_ = first_row_ + rows_.size(); }
  bool has_stale_rows() const noexcept { return first_row_ < stale_before_; }

  /// What the last `write` did is on disk. Tells `compaction` which rows have changed.
  void committed(compactor& compaction);

  /// Changes the stored value of the entry with this key; empty if it cannot.
  using entry_converter = std::function<std::string(std::string_view key, std::string_view value)>;

  /// The stored `row` under `key` with each entry converted; empty if it is damaged.
  static std::string convert_row(std::string_view key, std::string_view row,
                                 const entry_converter& convert);

  /// The stored value of an entry, valid as long as `txn` and `buffer` are; nothing when it is not
  /// there, or was moved since `txn` began.
  result<std::optional<std::string_view>> find(MDB_txn* txn, const redo_journal* journal,
                                               std::string_view group, std::uint64_t index,
                                               std::string& buffer) const;

  /// The last entry of a group that is in the journal's records up to `record`; 0 for none.
  std::uint64_t last_in_records(std::string_view group, std::uint64_t record) const;

  /// The first entry at `index` or behind it.
  std::optional<std::uint64_t> next(std::string_view group, std::uint64_t index) const;
  std::optional<log_range> bounds(std::string_view group) const;

  /// Entries that are there, rows, bytes of all rows, and of the entries that are there.
  struct sizes {
    std::uint64_t entries = 0;
    std::uint64_t rows = 0;
    std::uint64_t all_bytes = 0;
    std::uint64_t live_bytes = 0;
  };
  sizes size() const;

private:
  /// In a row or in a record of the journal; the other one is 0.
  struct place {
    std::uint64_t row = 0;
    std::uint64_t offset = 0;
    std::uint32_t size = 0;
    std::uint64_t record = 0;

    friend bool operator==(const place&, const place&) = default;
  };

  struct row_facts {
    std::uint64_t bytes = 0;
    std::uint64_t entries = 0;
  };

  /// What a row says: an entry, or that entries are gone.
  struct frame {
    std::string_view group;
    std::uint64_t index = 0;
    /// 0 for an entry.
    std::uint32_t erased = 0;
    std::string_view value;
  };

  using group_index = std::map<std::uint64_t, place>;

  static std::optional<std::vector<frame>> frames_of(std::string_view payload);
  static void encode_row(std::string_view key, const std::vector<frame>& frames, std::string& out);
  int move_row(MDB_txn* txn, std::uint64_t row);
  int drop_rows(MDB_txn* txn, bool all);
  void learn(std::uint64_t row, std::string_view payload, const std::vector<frame>& frames);
  group_index& index_of(std::string_view group);
  void forget(group_index& entries, group_index::iterator at);
  const place* find_place(std::string_view group, std::uint64_t index) const;

  lmdb_environment& env_;
  const log_cleaning cleaning_;

  mutable std::mutex mutex_;
  std::map<std::string, group_index, std::less<>> groups_;
  /// From `first_row_` on, without a gap.
  std::deque<row_facts> rows_;
  std::uint64_t first_row_ = 1;
  std::uint64_t stale_before_ = 0;
  std::uint64_t entries_ = 0;
  std::uint64_t all_bytes_ = 0;
  std::uint64_t live_bytes_ = 0;

  /// Entries in rows that the journal has erased or replaced. The next row says so.
  std::map<std::string, std::set<std::uint64_t>, std::less<>> erased_;

  /// Of the transaction that is being written.
  std::vector<frame> released_;
  std::deque<std::string> released_values_;
  std::vector<frame> frames_;
  /// Holds the bytes of the frames that were moved or encrypted.
  std::deque<std::string> moved_;
  std::string row_;
  std::uint64_t dropped_ = 0;
};

} // namespace touchline::storage
