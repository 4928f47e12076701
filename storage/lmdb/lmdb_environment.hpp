// One LMDB environment with a pool of read transactions and a map that grows. Private to the
// storage room: only the lmdb_*.cpp files include this header, and with it lmdb.h.
#pragma once

#include "storage/data_directory.hpp"
#include "storage/encryption/value_cipher.hpp"
#include "storage/layout.hpp"
#include "storage/open_files.hpp"
#include "storage/store.hpp"

#include <lmdb.h>

#include <array>
#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <string_view>

namespace touchline::storage {

/// The bytes of `value` as LMDB hands them out: valid until the transaction ends.
inline std::string_view view(const MDB_val& value) noexcept {
  return {static_cast<const char*>(value.mv_data), value.mv_size};
}

/// `bytes` as LMDB takes them. LMDB does not write through the pointer.
inline MDB_val lmdb_value(std::string_view bytes) noexcept {
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast)
  return {bytes.size(), const_cast<char*>(bytes.data())};
}

/// Closes a cursor.
struct cursor_closer {
  void operator()(MDB_cursor* cursor) const noexcept { mdb_cursor_close(cursor); }
};

/// A cursor that closes itself; must die before its transaction ends.
using cursor_handle = std::unique_ptr<MDB_cursor, cursor_closer>;

/// Opens a cursor over the table `dbi` in `txn`; null with LMDB's code in `error` on failure.
cursor_handle open_cursor(MDB_txn* txn, MDB_dbi dbi, int& error) noexcept;

/// A write transaction that aborts unless it was committed.
class write_transaction {
public:
  explicit write_transaction(MDB_env* env) noexcept
    : error_(mdb_txn_begin(env, nullptr, 0, &txn_)) {
    // A tool that was killed while it read would keep every old page. This needs no system call
    // while no other process reads.
    mdb_reader_check(env, nullptr);
  }
  write_transaction(const write_transaction&) = delete;
  write_transaction& operator=(const write_transaction&) = delete;
  ~write_transaction() {
    if (txn_ != nullptr)
      mdb_txn_abort(txn_);
  }

  /// Why the transaction could not begin, or 0.
  int error() const noexcept { return error_; }
  MDB_txn* get() const noexcept { return txn_; }
  int commit() noexcept { return mdb_txn_commit(std::exchange(txn_, nullptr)); }

private:
  MDB_txn* txn_ = nullptr;
  int error_;
};

/// The length of the data file of `env`, and of its map.
std::uint64_t file_bytes_of(MDB_env* env) noexcept;
std::size_t map_bytes_of(MDB_env* env) noexcept;

/// How much of a data file is in use, as of a transaction.
struct lmdb_usage {
  std::uint64_t transaction = 0;
  std::uint64_t file_bytes = 0;
  /// Of the pages that the tables have.
  std::uint64_t live_bytes = 0;

  std::uint64_t free_bytes() const noexcept {
    return file_bytes > live_bytes ? file_bytes - live_bytes : 0;
  }
};

/// The environment. Readers of any thread borrow read transactions that are kept for reuse, which
/// costs two atomic operations; when the map must grow, new readers wait and the running ones end
/// first, because LMDB unmaps the old map under everybody's feet.
class lmdb_environment {
  struct slot;

public:
  /// A borrowed read transaction, on the newest committed state when it was borrowed.
  class reader {
  public:
    reader(lmdb_environment& owner, slot& place) noexcept : owner_(&owner), slot_(&place) {}
    reader(reader&& other) noexcept
      : owner_(other.owner_),
        slot_(std::exchange(other.slot_, nullptr)) {}
    reader& operator=(reader&&) = delete;
    ~reader();
    MDB_txn* txn() const noexcept;

  private:
    lmdb_environment* owner_;
    slot* slot_;
  };

  /// `cipher` is null for a store that is not encrypted.
  lmdb_environment(data_directory directory, std::size_t max_map_bytes, unsigned readers,
                   std::unique_ptr<const value_cipher> cipher = {});
  lmdb_environment(const lmdb_environment&) = delete;
  lmdb_environment& operator=(const lmdb_environment&) = delete;
  ~lmdb_environment();

  /// Maps `map_bytes` of the data file and opens, or creates, the tables.
  result<void> open(std::size_t map_bytes);

  /// Borrows a read transaction; waits while all are lent or the map grows.
  result<reader> read();

  /// Commits a transaction while reads may be starting. Returns LMDB's code.
  int commit(write_transaction& txn) noexcept;

  /// Fails with `files_lost`, or with `damaged` if the data file was overwritten. Thread safe.
  result<void> check_files();

  open_files& files() noexcept { return files_; }

  /// Starts and stops checking the data file, which a compaction replaces in between.
  void watch_data_file();
  void forget_data_file();

  /// Doubles the map. Fails with `disk_full` at the limit. For the writing thread, outside of a
  /// transaction.
  result<void> grow();

  /// Makes the environment work again after a transaction that failed for want of room, if it does
  /// not. For the writing thread, outside of a transaction.
  result<void> mend();

  /// Creates the tables of format 7, and seals the store with `format`. Returns LMDB's code. For
  /// the writing thread, outside of a transaction.
  int add_archive_tables(std::uint64_t format);

  /// Whether `dbi(where)` is valid in the transactions that begin from now on.
  bool has(table where) const noexcept { return !is_archive_table(where) || has_archive_.load(); }

  result<lmdb_usage> usage();

  /// Drops the clean pages of the map from resident memory.
  void trim() noexcept;

  /// Opens the folder `path` as `env`, with this environment's settings. Returns LMDB's code; `env`
  /// has to be closed in any case.
  int open_env(MDB_env*& env, const std::filesystem::path& path, std::size_t map_bytes) const;

  /// Creates the archive's tables, or the others, in a transaction of another environment, with the
  /// handles that they have here. Returns LMDB's code.
  int create_tables_in(MDB_txn* txn, bool of_archive) const;

  /// Uses `copy`, which has the same content, from now on, and returns the old environment. Reads
  /// do not wait: those under way finish on the old one. Nothing may be committed meanwhile.
  MDB_env* switch_to(MDB_env* copy) noexcept;

  /// Returns when the old environment can be closed.
  void wait_for_old_readers() noexcept;

  const value_cipher* cipher() const noexcept { return cipher_.get(); }

  /// A sealed value as it is written to the files. The result may lie in `buffer`.
  std::string_view to_stored(table where, std::string_view key, std::string_view value,
                             std::string& buffer) const {
    return cipher_ ? cipher_->encrypt(where, key, value, buffer) : value;
  }

  /// The reverse. `open_value` refuses the result if the stored value is not authentic.
  std::string_view from_stored(table where, std::string_view key, std::string_view stored,
                               std::string& buffer) const {
    return cipher_ ? cipher_->decrypt(where, key, stored, buffer) : stored;
  }

  /// The format for the seal, given the one that the store would have without encryption.
  std::uint64_t sealed_format(std::uint64_t plain) const noexcept {
    return cipher_ ? encrypted_format_of(plain) : plain;
  }

  /// For the writing thread. Readers take `mdb_txn_env` of their transaction.
  MDB_env* get() const noexcept { return env_; }
  unsigned reader_slots() const noexcept;
  std::size_t max_map_bytes() const noexcept { return max_map_bytes_; }
  MDB_dbi dbi(table where) const noexcept { return dbis_[static_cast<std::size_t>(where)]; }
  const data_directory& directory() const noexcept { return directory_; }
  std::size_t map_bytes() const noexcept { return map_bytes_.load(std::memory_order_relaxed); }
  std::uint64_t growths() const noexcept { return growths_.load(std::memory_order_relaxed); }

  /// The `storage_error` for LMDB's code `rc` while doing `action`.
  storage_error error(int rc, std::string_view action) const;

private:
  result<void> open_tables();
  result<bool> find_tables();
  result<void> create_tables();
  int open_dbis(MDB_txn* txn, bool of_archive, unsigned flags);
  result<void> can_map(std::size_t bytes) const;
  void without_readers(const std::function<void()>& then);
  void close() noexcept;
  slot* try_borrow() noexcept;
  slot& borrow();
  void give_back(slot& place) noexcept;

  const data_directory directory_;
  const std::size_t max_map_bytes_;
  const unsigned readers_;
  const std::unique_ptr<const value_cipher> cipher_;
  std::atomic<MDB_env*> env_ = nullptr;
  std::array<MDB_dbi, data_tables.size() + 1> dbis_{};
  std::atomic<bool> has_archive_ = false;
  std::atomic<std::uint64_t> begun_commits_ = 0;
  open_files files_;
  /// The data file has at least this transaction; 0 while the file is not checked.
  std::atomic<std::uint64_t> committed_ = 0;
  std::atomic<std::uint64_t> replacements_ = 0;
  std::atomic<std::size_t> map_bytes_ = 0;
  std::atomic<std::uint64_t> growths_ = 0;

  const std::unique_ptr<slot[]> slots_;
  std::atomic<bool> growing_ = false;
  std::atomic<unsigned> waiting_ = 0;
  std::mutex gate_;
  std::condition_variable changed_;
};

/// Writes the seal of `txn`, which names its own transaction number. Returns LMDB's code.
int put_seal(MDB_txn* txn, MDB_dbi root, std::uint64_t format) noexcept;

/// Writes the `key_row` of `cipher`, or removes the row if that is null. Returns LMDB's code.
int put_key_row(MDB_txn* txn, MDB_dbi meta, const value_cipher* cipher);

} // namespace touchline::storage
