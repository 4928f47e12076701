// The store on disk: one LMDB environment per node.
#pragma once

#include "storage/encryption/encryption_key.hpp"
#include "storage/lmdb/compactor.hpp"
#include "storage/streams/content_sums.hpp"
#include "storage/streams/ordered_store.hpp"

#include <filesystem>
#include <functional>
#include <memory>
#include <string_view>
#include <vector>

namespace touchline::storage {

struct journal_record;

/// How much of a data file is checked before LMDB maps it. See `page_check.hpp`.
enum class verification : std::uint8_t {
  /// The whole file if it is at most `lmdb_options::verify_limit_bytes` long, else the metadata
  /// only.
  automatic,
  /// The whole file, however long.
  always,
  /// The metadata only. LMDB may crash on a file that was damaged.
  never,
};

/// How to open a store.
struct lmdb_options {
  /// The data directory; created if it is missing (its parent must exist or be creatable, too).
  std::filesystem::path path;
  /// The map to start with, in bytes. It doubles by itself when the data outgrow it.
  std::size_t initial_map_bytes = std::size_t{16} << 20;
  /// The store refuses to grow beyond this, with `disk_full`.
  std::size_t max_map_bytes = std::size_t{1} << 40;
  /// Reads that may run at the same time; more wait for one of them to end.
  unsigned max_concurrent_reads = 64;
  verification verify = verification::automatic;
  /// Files up to this length are checked whole when opened (about half a second for each GiB that
  /// the system has cached).
  std::size_t verify_limit_bytes = std::size_t{2} << 30;
  /// Bytes that log entries which were erased may take besides those that are there, and as many
  /// again as are there, before rows of the log are cleaned.
  std::uint64_t log_slack_bytes = std::uint64_t{32} << 20;
  compaction_options compaction;
  /// Length of the journal. One of another length is replaced when there is room for that. 0:
  /// `store::journal` takes nothing, but what an earlier journal holds can be read.
  std::uint64_t journal_bytes = 0;
  /// Go on without what is missing when the journal does not belong to the data file, or there is a
  /// journal and no data file. `loss_row` of table meta then says what was wrong.
  bool accept_loss = false;
  /// With both, the store keeps a sum over the content of each group; see `content_sum`.
  group_function group_of;
  std::size_t groups = 0;
  /// Reads the store before the journal is replayed or anything else is written to existing data.
  /// Its error ends the opening.
  std::function<result<void>(const store&)> precondition;
  /// A new store is encrypted with the current key. An existing one keeps the key that it has,
  /// or none, unless `applies_current_key` is set.
  store_keys keys;
  /// Rewrites the directory while it is opened, if it is not under the current key. Without a
  /// current key, that decrypts it.
  bool applies_current_key = false;
  /// Called before that, with the id of the store's key.
  std::function<void(const std::string& old_id)> before_key_change;
};

/// Where a store that was opened in spite of a loss says what was missing.
inline constexpr std::string_view loss_row = "touchline/loss";

/// Once table meta has this row, the journal is used as a ring and the store has at least format 6.
inline constexpr std::string_view ring_row = "touchline/journal-ring";

/// Once table meta has this row, the store has at least format 7.
inline constexpr std::string_view archive_row = "touchline/archive";

/// Once table meta has this row, the store has format 9, which earlier releases refuse. The row
/// holds the revision that a program must know before it changes the store.
inline constexpr std::string_view revision_row = "touchline/revision";

/// A transaction that writes this row of table meta also frees the space of all erased log entries,
/// provided that few entries are left.
inline constexpr std::string_view clean_log_row = "touchline/clean-log";

/// Free disk space without which nothing is archived.
inline constexpr std::uint64_t archiving_room_bytes = std::uint64_t{16} << 20;

/// Facts about an open store, for metrics and the shell.
struct lmdb_statistics {
  std::uint64_t map_bytes = 0;
  /// Bytes of the data file in use, free pages included.
  std::uint64_t used_bytes = 0;
  /// How often the map grew since the store was opened.
  std::uint64_t map_growths = 0;
  std::uint64_t last_transaction = 0;
  /// Records that are not archived, and blocks of those that are.
  std::uint64_t records = 0;
  std::uint64_t archived_blocks = 0;
  /// Memory of the index of the flows that are not archived.
  std::uint64_t recent_flow_bytes = 0;
  std::uint64_t snapshots = 0;
  std::uint64_t commands = 0;
  std::uint64_t outbox_marks = 0;
  std::uint64_t dead_letters = 0;
  std::uint64_t log_entries = 0;
  /// Rows that hold them, the bytes of those rows, and of the entries that are there.
  std::uint64_t log_rows = 0;
  std::uint64_t log_bytes = 0;
  std::uint64_t log_live_bytes = 0;
  /// Bytes of the journal that hold records, and that may.
  std::uint64_t journal_used_bytes = 0;
  std::uint64_t journal_bytes = 0;
};

/// A `store` in LMDB. The layout of keys and values is that of `layout.hpp`, of
/// docs/adr/0003-lmdb-layout-and-group-commit.md and of
/// docs/adr/0030-the-log-of-a-group-in-lmdb.md. Not to be used in a child after `fork`.
class lmdb_store final : public ordered_store {
public:
  /// Opens or creates the store in `options.path` and takes it for this process. Fails with
  /// `in_use` (naming the holder's process id), `unwritable`, `disk_full`, `incompatible`,
  /// `damaged` or `io_error`. A wrong or missing key is `incompatible`, and changes nothing.
  static result<std::unique_ptr<lmdb_store>> open(const lmdb_options& options);

  /// Closes the store. No read may run any more.
  ~lmdb_store() override;

  result<void> commit(std::span<const write_batch> batches) override;
  result<bool> journal(std::span<const write_batch* const> batches) override;

  /// Fails with `files_lost`, with `damaged` if the data file was overwritten, or with the error of
  /// `refuse_writes`. Every write begins with this check.
  result<void> check_writable() const override;

  /// Makes all further writes fail. Nobody else may use the store meanwhile.
  void refuse_writes(storage_error why);

  /// See `data_directory::has_room_for`.
  bool has_room_for(std::uint64_t bytes) const noexcept;

  result<read_progress> read_log(std::string_view group, std::uint64_t from,
                                 const read_limits& limits,
                                 const record_visitor& visit) const override;
  result<std::optional<log_range>> log_bounds(std::string_view group) const override;

  std::uint64_t expiring_log_index(std::string_view group) const override;
  result<std::vector<std::string>> groups() const override;

  /// Plans nothing while the disk is nearly full, because a write that fails stops the partition.
  result<archive_step> plan_archiving(const archive_request& request) const override;

  /// Drops the clean pages of the map from resident memory; they stay in the system's page cache.
  void trim() noexcept override;

  /// Removes erased log entries from the journal and from the log's rows; free pages may still hold
  /// them. Any thread may call it: it takes turns with the writer, in short steps.
  result<void> scrub_logs();

  /// Starts to use a journal, as with `lmdb_options::journal_bytes`. Nobody else may use the store
  /// meanwhile.
  result<void> add_journal(std::uint64_t bytes);

  /// Moves the journal's entries to the data file, and removes the journal if there is one. Nobody
  /// else may use the store meanwhile.
  result<void> remove_journal();

  /// The numbers of the pieces that are staged for `group`.
  result<std::vector<std::uint64_t>> staged_pieces(std::string_view group) const;

  /// The deleted entities whose records a tombstone hides, but which are still stored.
  result<std::vector<std::string>> deleted_with_records(const address_filter& filter) const;

  /// The id of the key that encrypts the store; empty if none does.
  std::string key_id() const;

  /// Shrinks the data file.
  compactor& compaction() noexcept;

  /// Equal for two stores that hold the same content of a group, as of the last committed
  /// transaction. 0 when the store keeps no sums.
  std::uint64_t content_sum(std::size_t group) const noexcept;

  /// Facts as of the last committed transaction.
  result<lmdb_statistics> statistics() const;

protected:
  result<std::optional<std::string>> get(table where, std::string_view key) const override;
  result<void> scan(table where, scan_step begin, const scan_visitor& visit) const override;
  result<void> find_recent_flow(std::string_view id, std::size_t limit,
                                std::vector<record_range>& out) const override;
  std::string place() const override;

private:
  struct implementation;
  explicit lmdb_store(std::unique_ptr<implementation> impl);
  result<void> add_up_content(const lmdb_options& options);
  result<void> open_journal(const lmdb_options& options);
  result<void> recover_journal(const lmdb_options& options);
  result<void> resize_journal(std::uint64_t bytes);
  result<void> change_key(const lmdb_options& options);
  result<void> drain_journal();
  result<void> forget_journal();
  result<void> make_journal(std::uint64_t bytes);
  result<void> replay(std::vector<journal_record> records);
  result<void> note_loss(const storage_error& what);
  std::unique_ptr<implementation> impl_;
};

} // namespace touchline::storage
