// The new data file of a compaction.
#pragma once

#include "storage/lmdb/compactor.hpp"
#include "storage/lmdb/lmdb_environment.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <utility>

namespace touchline::storage {

/// What a copy has in place of its source's encryption.
struct copy_encryption {
  /// Null for plaintext.
  const value_cipher* cipher = nullptr;
  std::uint64_t format = 0;
};

/// A copy of an environment, filled table by table in the order of the keys, so that its pages are
/// full. For one thread.
class lmdb_copy {
public:
  explicit lmdb_copy(lmdb_environment& source) noexcept : source_(source) {}
  /// The source must not change meanwhile, and cannot read the copy once it is replaced.
  lmdb_copy(lmdb_environment& source, copy_encryption encryption) noexcept
    : source_(source),
      encryption_(encryption) {}
  lmdb_copy(const lmdb_copy&) = delete;
  lmdb_copy& operator=(const lmdb_copy&) = delete;
  ~lmdb_copy() { release(true); }

  static void remove_files(const data_directory& directory) noexcept;

  /// Creates the files, with the owner and permissions of the source's data file.
  result<void> create();

  /// Brings those of the changed rows up to date that have been copied, then copies about `bytes`
  /// more. Everything is synced when it returns.
  result<void> advance(changed_rows changes, std::uint64_t bytes);

  /// Whether every table has been copied.
  bool is_complete() const noexcept { return table_ == data_tables.size(); }

  /// Writes the last changes and renames the copy, which the source uses from then on. Nothing may
  /// be committed meanwhile, or afterwards until the directory is synced. Returns the bytes saved.
  result<std::uint64_t> replace_source(changed_rows changes,
                                       const std::function<void()>& before_step);

  /// Frees the disk space of the file that is no longer needed: the source's old one, or else the
  /// copy. A large file is freed gradually, unless `is_urgent`.
  void release(const std::atomic<bool>& is_urgent) noexcept;

private:
  using row_keys = std::span<const std::pair<table, std::string>>;
  using transaction_body = std::function<int(MDB_txn* from, MDB_txn* to)>;

  result<void> transact(std::uint64_t bytes, const transaction_body& body);
  int reserve_map(std::uint64_t bytes);
  int open_tables(MDB_txn* to);
  void keep_copied(changed_rows& changes) const;
  int refresh(MDB_txn* from, MDB_txn* to, row_keys keys) const;
  int append_rows(MDB_txn* from, MDB_txn* to, std::uint64_t bytes);
  std::string convert_row(table where, std::string_view key, std::string_view stored) const;
  std::string convert_value(table where, std::string_view key, std::string_view stored) const;
  int renumber_sums(MDB_txn* from, MDB_txn* to) const;
  int compare_counts(MDB_txn* from, MDB_txn* to) const;
  const value_cipher* own_cipher() const noexcept {
    return encryption_ ? encryption_->cipher : source_.cipher();
  }
  bool has(table where) const noexcept { return has_archive_ || !is_archive_table(where); }

  lmdb_environment& source_;
  /// Nothing if the values are copied as they are.
  std::optional<copy_encryption> encryption_;
  /// The copy; after `replace_source`, the source's old environment.
  MDB_env* env_ = nullptr;
  bool has_replaced_ = false;
  bool has_tables_ = false;
  bool has_archive_ = false;
  /// The next row to copy: the rank of its table, and its key.
  std::size_t table_ = 0;
  std::string next_key_;
  std::uint64_t untrimmed_bytes_ = 0;
};

} // namespace touchline::storage
