#include "storage/lmdb/lmdb_store.hpp"

#include "storage/data_directory.hpp"
#include "storage/encryption/directory_key.hpp"
#include "storage/journal/journaled_fields.hpp"
#include "storage/journal/redo_journal.hpp"
#include "storage/layout.hpp"
#include "storage/lmdb/insertion_order.hpp"
#include "storage/lmdb/lmdb_environment.hpp"
#include "storage/lmdb/lmdb_key_change.hpp"
#include "storage/lmdb/lmdb_log.hpp"
#include "storage/lmdb/page_check.hpp"
#include "storage/streams/ordered_operations.hpp"

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <initializer_list>
#include <limits>
#include <mutex>
#include <random>
#include <string>
#include <thread>
#include <utility>

namespace touchline::storage {

namespace {

namespace fs = std::filesystem;
using verb = write_batch::operation::verb;

// In table meta: the id that the store and its journal share, and the number of the journal's last
// record whose batches are written, 8 bytes each.
constexpr std::string_view journal_row = "touchline/journal";

// A journal_mark, 8 bytes for each number. It counts while it names the same record as the row
// above: programs that do not know it leave it behind.
constexpr std::string_view mark_row = "touchline/journal-mark";

// The journal's id and its last record at the time of the last transaction, 8 bytes each.
constexpr std::string_view last_record_row = "touchline/journal-last";

// Replicas are asked to cut the entries that lie beyond so many eighths of the journal.
constexpr std::uint64_t expiring_eighths = 5;

// How often that boundary moves while the journal is filled once.
constexpr std::uint64_t expiring_steps = 32;

// Appends wait while so many blocks of the journal are wiped.
constexpr std::uint64_t wiped_blocks = 256;

std::string numbers(std::initializer_list<std::uint64_t> all) {
  std::string out;
  for (const auto number : all) {
    const auto bytes = to_big_endian(number);
    out.append(bytes.data(), bytes.size());
  }
  return out;
}

std::string encode(const journal_mark& mark) {
  return numbers({mark.written, mark.first, static_cast<std::uint64_t>(mark.time_ms)});
}

std::int64_t now_ms() {
  using namespace std::chrono;
  return duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count();
}

// What came of one attempt to write a transaction: LMDB's code, or the error of one
// batch.
struct attempt {
  int rc = MDB_SUCCESS;
  std::optional<storage_error> refused = std::nullopt;
};

} // namespace

struct lmdb_store::implementation {
  implementation(data_directory directory, const lmdb_options& options,
                 std::unique_ptr<const value_cipher> cipher)
    : env(std::move(directory), options.max_map_bytes, options.max_concurrent_reads,
          std::move(cipher)),
      log(env, {.slack_bytes = options.log_slack_bytes}),
      compaction(env, options.compaction) {}

  // -- writing ----------------------------------------------------------------
  std::unique_lock<std::mutex> take_turn();
  result<void> check_before_writing();
  result<void> check_writable() const;
  void use_journal(std::optional<redo_journal> next);
  result<void> commit(std::span<const write_batch> batches, std::uint64_t release);
  result<void> transact(std::span<const write_batch> batches, std::uint64_t release);
  bool writes_meta(std::string_view key) const;
  attempt write();
  attempt put_all(MDB_txn* txn);
  attempt put_table(MDB_txn* txn, std::size_t first, std::size_t end);
  attempt apply(MDB_cursor* cursor, std::size_t i);
  attempt append(MDB_cursor* cursor, std::size_t i);
  attempt check_gaps(MDB_txn* txn) const;
  bool needs_archive_tables() const;
  std::uint64_t format() const noexcept;
  int put(MDB_cursor* cursor, const ordered_operation& op);
  int put_sums(MDB_txn* txn);
  std::string_view old_value(const ordered_operation& op, const MDB_val& stored);
  result<void> settle(const attempt& done, std::span<const write_batch> batches);
  storage_error explain(int rc, std::span<const write_batch> batches) const;
  std::uint64_t room_needed() const noexcept;

  // -- the journal ------------------------------------------------------------
  int put_journal_rows(MDB_txn* txn);
  int put_row(MDB_txn* txn, std::string_view key, std::string_view payload);
  void index_record(const journal_extent& record, std::span<const write_batch* const> batches);
  bool encrypt_for_journal(std::span<const write_batch* const>& batches);
  bool overwrites_journal() const;
  void end_journal();
  result<void> release_journal();
  result<void> wipe_journal(std::uint64_t offset);
  const redo_journal* readable_journal() const { return journal ? &*journal : nullptr; }

  std::mutex queue; // held while waiting for `turn`, so that nobody is starved
  std::mutex turn;  // held by the writer, or by a step of scrub_logs
  mutable lmdb_environment env;
  lmdb_log log;
  compactor compaction;
  ordered_operations operations; // of the current transaction
  std::vector<const ordered_operation*> after_gaps; // its appends whose predecessors have no row
  // Reused by each write to an encrypted store.
  std::string encrypted;
  std::string decrypted;
  std::vector<write_batch> encrypted_batches;
  std::vector<const write_batch*> encrypted_record;
  recent_flows flows;
  std::optional<storage_error> fatal;
  std::optional<storage_error> refusal; // see refuse_writes
  std::unique_ptr<content_sums> sums; // null when nobody wants them
  std::optional<redo_journal> journal;
  journaled_fields fields;
  bool appends = false;              // to the journal; else it is only read
  bool is_ring = false;              // see ring_row
  bool makes_ring = false;           // the current transaction
  bool has_revision = false;         // see revision_row
  bool adds_revision = false;        // the current transaction
  std::uint64_t journal_id = 0;      // 0: the store never had a journal
  std::uint64_t journal_written = 0; // as in the row
  std::uint64_t ending = 0;          // the last record that the current transaction releases
  std::atomic<std::uint64_t> expiring_record = 0;
  std::atomic<std::uint64_t> journal_used = 0;
};

lmdb_store::lmdb_store(std::unique_ptr<implementation> impl) : impl_(std::move(impl)) {}

lmdb_store::~lmdb_store() = default;

// -- opening ------------------------------------------------------------------

namespace {

bool wants_everything(const lmdb_options& options, const fs::path& file) {
  std::error_code error;
  const auto bytes = fs::file_size(file, error);
  return options.verify == verification::always
         || (options.verify == verification::automatic && !error
             && bytes <= options.verify_limit_bytes);
}

// The smallest doubling of the initial map that holds the data with room to write.
std::size_t map_for(std::uint64_t used_bytes, const lmdb_options& options) {
  constexpr std::size_t smallest_map = std::size_t{1} << 20;
  auto bytes = std::max(options.initial_map_bytes, smallest_map);
  while (bytes < used_bytes && bytes <= std::numeric_limits<std::size_t>::max() / 2)
    bytes *= 2;
  return std::max<std::size_t>(std::min(bytes, options.max_map_bytes), used_bytes);
}

/// Null for a store that is not encrypted.
result<std::unique_ptr<const value_cipher>> cipher_for(const page_report& report,
                                                       const lmdb_options& options) {
  if (report.fresh && options.keys.current)
    return std::make_unique<const value_cipher>(*options.keys.current);
  if (report.key_row.empty())
    return nullptr;
  return key_for(options.path, value_cipher::key_id_in(report.key_row), options.keys)
    .map(
      [&](const auto& key) { return std::make_unique<const value_cipher>(key, report.key_row); });
}

result<void> open_with_current_key(const store_keys& keys, const fs::path& path) {
  lmdb_options options;
  options.path = path;
  options.keys = keys;
  options.applies_current_key = true;
  return lmdb_store::open(options).map([](const auto&) {});
}

} // namespace

result<std::unique_ptr<lmdb_store>> lmdb_store::open(const lmdb_options& options) {
  auto directory = take_with_keys(options.path, options.keys);
  if (!directory)
    return tl::make_unexpected(std::move(directory.error()));
  const auto file = directory->data_file();
  const auto depth
    = wants_everything(options, file) ? check_depth::everything : check_depth::metadata;
  auto report = check_data_file(file, depth);
  if (!report)
    return tl::make_unexpected(std::move(report.error()));
  std::error_code ignored;
  std::optional<storage_error> loss;
  if (report->fresh && redo_journal::holds_records(directory->journal_file()))
    loss = {error_code::damaged,
            "the data file " + file.string()
              + " is missing or empty although its journal exists, so all of its data is lost; "
                "restore both files from the same point in time, or empty the data directory"};
  if (loss && !options.accept_loss)
    return tl::make_unexpected(std::move(*loss));
  if (report->fresh)
    fs::remove(file, ignored);
  auto cipher = cipher_for(*report, options);
  if (!cipher)
    return tl::make_unexpected(std::move(cipher.error()));
  auto impl = std::make_unique<implementation>(std::move(*directory), options, std::move(*cipher));
  if (auto opened = impl->env.open(map_for(report->used_bytes, options)); !opened)
    return tl::make_unexpected(std::move(opened.error()));
  if (auto known = impl->log.recover(); !known)
    return tl::make_unexpected(std::move(known.error()));
  std::unique_ptr<lmdb_store> store{new lmdb_store{std::move(impl)}};
  const auto ring = store->meta(ring_row);
  if (!ring)
    return tl::make_unexpected(ring.error());
  store->impl_->is_ring = ring->has_value();
  store->impl_->has_revision = report->format >= store_format;
  if (options.precondition)
    if (auto met = options.precondition(*store); !met)
      return tl::make_unexpected(std::move(met.error()));
  const auto changes_key
    = options.applies_current_key && store->key_id() != options.keys.current_id();
  if (options.applies_current_key)
    if (auto changed = change_quarantined_key(options.path, options.keys, changes_key,
                                              std::bind_front(open_with_current_key, options.keys));
        !changed)
      return tl::make_unexpected(std::move(changed.error()));
  if (auto summed = store->add_up_content(options); !summed)
    return tl::make_unexpected(std::move(summed.error()));
  if (loss)
    if (auto noted = store->note_loss(*loss); !noted)
      return tl::make_unexpected(std::move(noted.error()));
  if (auto ready = store->open_journal(options); !ready)
    return tl::make_unexpected(std::move(ready.error()));
  if (!changes_key)
    return store;
  if (auto changed = store->change_key(options); !changed)
    return tl::make_unexpected(std::move(changed.error()));
  store.reset();
  return open(options);
}

/// The store must be closed afterwards.
result<void> lmdb_store::change_key(const lmdb_options& options) {
  auto& self = *impl_;
  auto done = check_room_for_key_change(self.env, self.journal_used);
  if (done && options.before_key_change)
    options.before_key_change(key_id());
  if (done)
    done = drain_journal();
  return done.and_then(
    [&] { return replace_data_file(self.env, options.keys, options.compaction, self.format()); });
}

// Only after another program has written to the store, or none with sums has yet.
result<void> lmdb_store::add_up_content(const lmdb_options& options) {
  auto& self = *impl_;
  if (!options.group_of || options.groups == 0)
    return {};
  self.sums = std::make_unique<content_sums>(options.group_of, options.groups);
  const auto row = meta(sums_row);
  if (!row)
    return tl::make_unexpected(row.error());
  auto reader = self.env.read();
  if (!reader)
    return tl::make_unexpected(std::move(reader.error()));
  if (self.sums->decode(row->value_or(""), mdb_txn_id(reader->txn())))
    return {};
  self.sums->roll_back();
  for (const auto where : content_tables) {
    if (!self.env.has(where))
      continue;
    int rc = MDB_SUCCESS;
    const auto cursor = open_cursor(reader->txn(), self.env.dbi(where), rc);
    MDB_val key;
    MDB_val value;
    while (rc == MDB_SUCCESS) {
      rc = mdb_cursor_get(cursor.get(), &key, &value, MDB_NEXT);
      if (rc == MDB_SUCCESS)
        self.sums->add(where, view(key),
                       self.env.from_stored(where, view(key), view(value), self.decrypted));
    }
    if (rc != MDB_NOTFOUND)
      return tl::make_unexpected(self.env.error(rc, "read"));
  }
  self.sums->commit();
  return {};
}

result<void> lmdb_store::open_journal(const lmdb_options& options) {
  auto& self = *impl_;
  const auto row = meta(journal_row);
  if (!row)
    return tl::make_unexpected(row.error());
  if (*row) {
    if ((*row)->size() != 2 * position_bytes)
      return damaged(table::meta, journal_row, "is too short");
    self.journal_id = read_big_endian(**row);
    self.journal_written = read_big_endian(std::string_view{**row}.substr(position_bytes));
  }
  if (self.journal_id != 0)
    if (auto recovered = recover_journal(options); !recovered)
      return recovered;
  return options.journal_bytes == 0 ? result<void>{} : add_journal(options.journal_bytes);
}

result<void> lmdb_store::add_journal(std::uint64_t bytes) {
  auto& self = *impl_;
  // Without a journal, or with the old one, everything works, only slower.
  auto made = resize_journal(bytes);
  if (!made && made.error().code != error_code::disk_full)
    return made;
  self.appends = self.journal.has_value();
  return {};
}

result<void> lmdb_store::remove_journal() {
  auto& self = *impl_;
  self.appends = false;
  return drain_journal().and_then([&self] { return self.release_journal(); });
}

/// Afterwards the data file no longer depends on the journal.
result<void> lmdb_store::drain_journal() {
  auto& self = *impl_;
  if (!self.journal)
    return {};
  return self.commit({}, self.journal->last()).and_then([this] { return forget_journal(); });
}

result<void> lmdb_store::resize_journal(std::uint64_t bytes) {
  auto& self = *impl_;
  if (self.journal) {
    const auto blocks = redo_journal::blocks_for(bytes);
    if (self.journal->room_bytes() == (blocks - 1) * redo_journal::block_bytes
        || !self.env.directory().has_room_for(bytes + self.journal->used_bytes()))
      return {};
  }
  return drain_journal().and_then([&] { return make_journal(bytes); });
}

result<void> lmdb_store::forget_journal() {
  auto& self = *impl_;
  auto old = std::move(self.journal);
  self.use_journal(std::nullopt);
  write_batch forget;
  forget.put_meta(journal_row, numbers({0, 0}));
  auto done = commit({&forget, 1});
  if (done)
    self.journal_id = self.journal_written = self.ending = 0;
  else
    self.use_journal(std::move(old));
  return done;
}

result<void> lmdb_store::recover_journal(const lmdb_options& options) {
  auto& self = *impl_;
  const auto file = self.env.directory().journal_file();
  const auto row = meta(mark_row);
  if (!row)
    return tl::make_unexpected(row.error());
  std::optional<journal_mark> mark;
  if (*row && (*row)->size() == 3 * position_bytes) {
    const auto bytes = std::string_view{**row};
    mark = {read_big_endian(bytes), read_big_endian(bytes.substr(position_bytes)),
            static_cast<std::int64_t>(read_big_endian(bytes.substr(2 * position_bytes)))};
  }
  const auto last = meta(last_record_row);
  if (!last)
    return tl::make_unexpected(last.error());
  if (mark && *last && (*last)->size() == 2 * position_bytes
      && read_big_endian(**last) == self.journal_id)
    mark->last = read_big_endian(std::string_view{**last}.substr(position_bytes));
  const auto* known = mark && mark->written == self.journal_written ? &*mark : nullptr;
  std::vector<journal_record> saved;
  auto records = redo_journal::read(file, self.journal_id, self.journal_written, known, &saved);
  if (!records) {
    if (records.error().code != error_code::damaged || !options.accept_loss)
      return tl::make_unexpected(std::move(records.error()));
    if (auto noted = note_loss(records.error()); !noted)
      return noted;
    if (auto done = replay(std::move(saved)); !done)
      return done;
    // It is made anew if it is wanted.
    return forget_journal();
  }
  if (!known && options.journal_bytes != 0) {
    // One that an older program made has zeros in it.
    if (auto done = replay(std::exchange(*records, {})); !done)
      return done;
    auto cleaned = redo_journal::clean(file);
    if (!cleaned && cleaned.error().code != error_code::disk_full)
      return cleaned;
    write_batch marked;
    marked.put_meta(mark_row, encode({self.journal_written, 0, now_ms()}));
    if (auto done = cleaned ? commit({&marked, 1}) : result<void>{}; !done)
      return done;
  }
  auto opened = redo_journal::open(file, self.journal_id, self.journal_written, *records);
  if (!opened)
    return tl::make_unexpected(std::move(opened.error()));
  self.use_journal(std::move(*opened));
  for (const auto& record : *records) {
    std::vector<const write_batch*> batches;
    for (const auto& batch : record.batches)
      batches.push_back(&batch);
    self.index_record(record.extent, batches);
  }
  return {};
}

/// Writes what the journal has and LMDB has not.
result<void> lmdb_store::replay(std::vector<journal_record> records) {
  for (std::size_t i = 0; i < records.size();) {
    constexpr std::size_t group_bytes = std::size_t{8} << 20;
    std::vector<write_batch> group;
    std::uint64_t last = 0;
    for (std::size_t bytes = 0; i < records.size() && bytes < group_bytes; ++i) {
      for (auto& batch : records[i].batches) {
        bytes += batch.size_bytes();
        const auto* cipher = impl_->env.cipher();
        auto plain = cipher ? cipher->decrypt(batch) : std::move(batch);
        if (!plain)
          return damaged(table::log, {}, "in the journal is not authentic");
        group.push_back(std::move(*plain));
      }
      last = records[i].extent.number;
    }
    if (auto done = impl_->commit(group, last); !done)
      return done;
  }
  return {};
}

result<void> lmdb_store::note_loss(const storage_error& what) {
  write_batch note;
  note.put_meta(loss_row, what.text);
  return commit({&note, 1});
}

result<void> lmdb_store::make_journal(std::uint64_t bytes) {
  auto& self = *impl_;
  const auto& directory = self.env.directory();
  // Told from those of other stores by chance: a copy of one must not be taken for another.
  std::random_device chance;
  const auto id = std::uint64_t{chance()} << 32 | chance() | 1U;
  const auto file = directory.journal_file();
  auto done = redo_journal::create(file, id, bytes);
  if (done)
    done = directory.sync();
  if (!done)
    return done;
  write_batch first;
  first.put_meta(journal_row, numbers({id, 0}));
  first.put_meta(mark_row, encode({0, 0, now_ms()}));
  done = commit({&first, 1});
  if (!done) {
    std::error_code ignored;
    fs::remove(file, ignored);
    return done;
  }
  self.journal_id = id;
  auto opened = redo_journal::open(file, id, 0);
  if (!opened)
    return tl::make_unexpected(std::move(opened.error()));
  self.use_journal(std::move(*opened));
  return {};
}

// -- writing ------------------------------------------------------------------

std::unique_lock<std::mutex> lmdb_store::implementation::take_turn() {
  const std::lock_guard waiting{queue};
  return std::unique_lock{turn};
}

result<void> lmdb_store::check_writable() const {
  return impl_->check_writable();
}

void lmdb_store::refuse_writes(storage_error why) {
  impl_->refusal = std::move(why);
}

bool lmdb_store::has_room_for(std::uint64_t bytes) const noexcept {
  return impl_->env.directory().has_room_for(bytes);
}

result<void> lmdb_store::implementation::check_writable() const {
  auto intact = env.check_files();
  if (intact && refusal)
    return tl::make_unexpected(*refusal);
  return intact;
}

/// Only with the turn, which the journal needs.
result<void> lmdb_store::implementation::check_before_writing() {
  return check_writable().and_then(
    [this] { return journal ? journal->check_last_record() : result<void>{}; });
}

result<void> lmdb_store::commit(std::span<const write_batch> batches) {
  const auto turn = impl_->take_turn();
  return impl_->commit(batches, 0);
}

/// Also releases the journal's records up to `release`, and whichever others are due.
result<void> lmdb_store::implementation::commit(std::span<const write_batch> batches,
                                                std::uint64_t release) {
  return compaction.commit([&] { return transact(batches, release); });
}

bool lmdb_store::implementation::writes_meta(std::string_view key) const {
  return std::ranges::any_of(
    operations, [key](const auto& op) { return op.where == table::meta && op.key == key; });
}

result<void> lmdb_store::implementation::transact(std::span<const write_batch> batches,
                                                  std::uint64_t release) {
  if (fatal)
    return tl::make_unexpected(storage_error{
      error_code::closed, "the store is read-only after an earlier error: " + fatal->text});
  if (auto gathered = operations.gather(batches);
      !gathered || (operations.empty() && release <= journal_written))
    return gathered;
  if (auto writable = check_before_writing(); !writable)
    return writable;
  ending = release;
  if (journal)
    ending = overwrites_journal() ? journal->last() : std::max(release, journal->due_for_release());
  makes_ring = writes_meta(ring_row);
  adds_revision = !has_revision && writes_meta(revision_row);
  if (auto prepared = log.prepare(readable_journal(), ending); !prepared) {
    fatal = prepared.error();
    return prepared;
  }
  auto done = write();
  while (done.rc == MDB_MAP_FULL) {
    if (auto grown = env.grow(); !grown) {
      if (grown.error().code != error_code::disk_full)
        fatal = grown.error();
      return grown;
    }
    done = write();
  }
  return settle(done, batches);
}

bool lmdb_store::implementation::needs_archive_tables() const {
  return !env.has(table::archive) && std::ranges::any_of(operations, [](const auto& op) {
    return is_archive_table(op.where) || (op.where == table::meta && op.key == archive_row);
  });
}

std::uint64_t lmdb_store::implementation::format() const noexcept {
  if (has_revision || adds_revision)
    return store_format;
  if (env.has(table::archive))
    return archive_format;
  return is_ring || makes_ring ? ring_format : plain_format;
}

attempt lmdb_store::implementation::write() {
  if (needs_archive_tables())
    if (const auto rc = env.add_archive_tables(has_revision ? store_format : archive_format);
        rc != MDB_SUCCESS)
      return {rc};
  write_transaction txn{env.get()};
  if (txn.error() != MDB_SUCCESS)
    return {txn.error()};
  if (sums)
    sums->roll_back();
  for (const auto& field : fields.unwritten()) {
    compaction.note_change(table::replicas, field.key, field.value.size());
    auto key = lmdb_value(field.key);
    auto data = lmdb_value(field.value);
    if (const auto rc = mdb_put(txn.get(), env.dbi(table::replicas), &key, &data, 0);
        rc != MDB_SUCCESS)
      return {rc};
  }
  auto done = put_all(txn.get());
  if (done.rc == MDB_SUCCESS && !done.refused)
    done.rc = log.write(txn.get(), operations, writes_meta(clean_log_row));
  if (done.rc == MDB_SUCCESS && !done.refused)
    done.rc = put_journal_rows(txn.get());
  if (done.rc == MDB_SUCCESS && !done.refused)
    done.rc = put_sums(txn.get());
  if (done.rc == MDB_SUCCESS && !done.refused)
    done.rc = put_seal(txn.get(), env.dbi(table::root), env.sealed_format(format()));
  if (done.rc == MDB_SUCCESS && !done.refused)
    done.rc = env.commit(txn);
  if (done.rc == MDB_SUCCESS && !done.refused) {
    log.committed(compaction);
    flows.committed(operations);
    if (sums)
      sums->commit();
    has_revision = has_revision || adds_revision;
    end_journal();
  }
  return done;
}

attempt lmdb_store::implementation::put_all(MDB_txn* txn) {
  after_gaps.clear();
  for (std::size_t first = 0, end = 0; first < operations.size(); first = end) {
    const auto where = operations[first].where;
    while (end < operations.size() && operations[end].where == where)
      ++end;
    if (where == table::log)
      continue; // see lmdb_log
    if (auto done = put_table(txn, first, end); done.rc != MDB_SUCCESS || done.refused)
      return done;
  }
  return check_gaps(txn);
}

attempt lmdb_store::implementation::put_table(MDB_txn* txn, std::size_t first, std::size_t end) {
  int rc = MDB_SUCCESS;
  const auto cursor = open_cursor(txn, env.dbi(operations[first].where), rc);
  if (rc != MDB_SUCCESS)
    return {rc};
  for (const auto i : insertion_order(operations, first, end))
    if (auto done = apply(cursor.get(), i); done.rc != MDB_SUCCESS || done.refused)
      return done;
  return {};
}

/// An append may follow a record that is archived or deleted, also by this same transaction.
attempt lmdb_store::implementation::check_gaps(MDB_txn* txn) const {
  if (after_gaps.empty())
    return {};
  if (!env.has(table::archive))
    return {MDB_SUCCESS, gap_error(*after_gaps.front())};
  int rc = MDB_SUCCESS;
  const auto blocks = open_cursor(txn, env.dbi(table::archive), rc);
  if (rc != MDB_SUCCESS)
    return {rc};
  std::string buffer;
  for (const auto* op : after_gaps) {
    const auto address = split_key(op->key).name;
    auto key = lmdb_value(op->key);
    MDB_val value{};
    rc = mdb_cursor_get(blocks.get(), &key, &value, MDB_SET_RANGE);
    if (rc == MDB_SUCCESS || rc == MDB_NOTFOUND)
      rc = mdb_cursor_get(blocks.get(), &key, &value, rc == MDB_SUCCESS ? MDB_PREV : MDB_LAST);
    if (rc == MDB_SUCCESS && split_key(view(key)).name == address
        && covers_predecessor(env.from_stored(table::archive, view(key), view(value), buffer),
                              op->key))
      continue;
    key = lmdb_value(address);
    if (rc == MDB_SUCCESS || rc == MDB_NOTFOUND)
      rc = mdb_get(txn, env.dbi(table::tombstones), &key, &value);
    if (rc != MDB_SUCCESS && rc != MDB_NOTFOUND)
      return {rc};
    if (rc == MDB_NOTFOUND
        || !covers_predecessor(env.from_stored(table::tombstones, address, view(value), buffer),
                               op->key))
      return {MDB_SUCCESS, gap_error(*op)};
  }
  return {};
}

attempt lmdb_store::implementation::apply(MDB_cursor* cursor, std::size_t i) {
  const auto& op = operations[i];
  compaction.note_change(op.where, op.key, op.value.size());
  if (op.what == verb::append)
    return append(cursor, i);
  if (op.what == verb::put)
    return {put(cursor, op)};
  auto key = lmdb_value(op.key);
  MDB_val there;
  const auto found = mdb_cursor_get(cursor, &key, &there, MDB_SET);
  if (found != MDB_SUCCESS)
    return {found == MDB_NOTFOUND ? MDB_SUCCESS : found};
  if (sums)
    sums->remove(op.where, op.key, old_value(op, there));
  return {mdb_cursor_del(cursor, 0)};
}

/// The sealed value that the row of `op` has so far.
std::string_view lmdb_store::implementation::old_value(const ordered_operation& op,
                                                       const MDB_val& stored) {
  return env.from_stored(op.where, op.key, view(stored), decrypted);
}

int lmdb_store::implementation::put(MDB_cursor* cursor, const ordered_operation& op) {
  auto key = lmdb_value(op.key);
  auto data = lmdb_value(env.to_stored(op.where, op.key, op.value, encrypted));
  if (!sums)
    return mdb_cursor_put(cursor, &key, &data, 0);
  sums->add(op.where, op.key, op.value);
  auto there = data;
  const auto rc = mdb_cursor_put(cursor, &key, &there, MDB_NOOVERWRITE);
  if (rc != MDB_KEYEXIST)
    return rc;
  sums->remove(op.where, op.key, old_value(op, there));
  return mdb_cursor_put(cursor, &key, &data, 0);
}

int lmdb_store::implementation::put_sums(MDB_txn* txn) {
  return sums ? put_row(txn, sums_row, sums->encode(mdb_txn_id(txn))) : MDB_SUCCESS;
}

attempt lmdb_store::implementation::append(MDB_cursor* cursor, std::size_t i) {
  const auto& op = operations[i];
  if (const auto before = predecessor_of(op.key); before && !operations.follows(i)) {
    auto before_key = lmdb_value(before->view());
    const auto found = mdb_cursor_get(cursor, &before_key, nullptr, MDB_SET);
    if (found == MDB_NOTFOUND)
      after_gaps.push_back(&op);
    else if (found != MDB_SUCCESS)
      return {found};
  }
  auto key = lmdb_value(op.key);
  auto data = lmdb_value(env.to_stored(op.where, op.key, op.value, encrypted));
  const auto rc = mdb_cursor_put(cursor, &key, &data, MDB_NOOVERWRITE);
  if (rc == MDB_SUCCESS && sums)
    sums->add(op.where, op.key, op.value);
  if (rc != MDB_KEYEXIST)
    return {rc};
  // LMDB has put what is there into `data`.
  if (old_value(op, data) == op.value)
    return {};
  return {MDB_SUCCESS, conflict_error(op)};
}

result<void> lmdb_store::implementation::settle(const attempt& done,
                                                std::span<const write_batch> batches) {
  if (done.refused)
    return tl::make_unexpected(*done.refused);
  if (done.rc == MDB_SUCCESS)
    return {};
  auto error = explain(done.rc, batches);
  if (error.code != error_code::disk_full && !error.batch)
    fatal = error;
  else if (auto mended = env.mend(); !mended)
    fatal = mended.error();
  return tl::make_unexpected(std::move(error));
}

// An upper bound of what the transaction writes: a path of pages for each operation.
std::uint64_t lmdb_store::implementation::room_needed() const noexcept {
  constexpr std::uint64_t pages_per_operation = 4;
  constexpr std::uint64_t page_bytes = 4096;
  constexpr std::uint64_t pages_per_transaction = 64;
  std::uint64_t bytes = ending > journal_written ? journal_used.load() : 0;
  for (const auto& op : operations)
    bytes += op.value.size();
  return bytes + page_bytes * (pages_per_transaction + pages_per_operation * operations.size());
}

storage_error lmdb_store::implementation::explain(int rc,
                                                  std::span<const write_batch> batches) const {
  const auto file = env.directory().data_file();
  // LMDB reports a write that the disk took only in part as EIO.
  if (rc == EIO && !env.directory().has_room_for(room_needed()))
    rc = ENOSPC;
  if (rc == MDB_TXN_FULL && !batches.empty()) {
    const auto largest
      = std::max_element(batches.begin(), batches.end(), [](const auto& left, const auto& right) {
          return left.operations().size() < right.operations().size();
        });
    return {error_code::too_large,
            "a batch of " + std::to_string(largest->operations().size())
              + " operations does not fit into one transaction of " + file.string(),
            static_cast<std::size_t>(largest - batches.begin())};
  }
  auto error = env.error(rc, "write to");
  // Once the store is open, a permission that went missing is as fatal as a broken disk.
  if (error.code == error_code::unwritable)
    error.code = error_code::io_error;
  return error;
}

// -- the journal --------------------------------------------------------------

void lmdb_store::implementation::use_journal(std::optional<redo_journal> next) {
  journal = std::move(next);
  if (journal)
    env.files().watch(env.directory().journal_file(), journal->descriptor());
  else
    env.files().forget(env.directory().journal_file());
}

result<bool> lmdb_store::journal(std::span<const write_batch* const> batches) {
  auto& self = *impl_;
  const auto turn = self.take_turn();
  // The commit that follows reports the error.
  if (!self.appends || self.fatal || !self.check_before_writing())
    return false;
  if (self.env.cipher() && !self.encrypt_for_journal(batches))
    return false;
  // Every program that reads the archive also reads a ring.
  if (self.is_ring || self.env.has(table::archive))
    self.journal->allow_wrapping();
  auto record = self.journal->append(batches);
  if (record && record->number == 0 && self.commit({}, self.journal->due_for_release()))
    record = self.journal->append(batches);
  if (!record)
    self.fatal = record.error();
  if (self.fatal)
    return tl::make_unexpected(*self.fatal);
  if (record->number != 0)
    self.index_record(*record, batches);
  return record->number != 0;
}

/// Points `batches` at encrypted copies. False if one may have outgrown the limit of a value, since
/// the journal could not read it back.
bool lmdb_store::implementation::encrypt_for_journal(std::span<const write_batch* const>& batches) {
  encrypted_batches.resize(batches.size());
  encrypted_record.clear();
  for (std::size_t i = 0; i < batches.size(); ++i) {
    env.cipher()->encrypt(*batches[i], encrypted_batches[i]);
    if (encrypted_batches[i].size_bytes() > max_value_bytes)
      return false;
    encrypted_record.push_back(&encrypted_batches[i]);
  }
  batches = encrypted_record;
  return true;
}

void lmdb_store::implementation::index_record(const journal_extent& record,
                                              std::span<const write_batch* const> batches) {
  const auto offsets = redo_journal::offsets_of(record, batches);
  for (std::size_t i = 0; i < batches.size(); ++i)
    for (const auto& batch = *batches[i]; const auto& op : batch.operations())
      if (op.where == table::log)
        log.journaled(batch, op, record.number, offsets[i] + op.offset + op.key_bytes);
      else
        fields.put(batch.key(op), batch.value(op), record.number);
  // Replicas must learn of it before the next transaction, which would copy their entries.
  const auto step = journal->room_bytes() / expiring_steps;
  if (journal_used.exchange(journal->used_bytes()) / step != journal->used_bytes() / step)
    expiring_record = journal->newest_beyond(expiring_eighths);
}

/// Whether the transaction changes what the journal may hold. Reading the journal again after a
/// restart would undo that change, so the transaction has to release every record.
bool lmdb_store::implementation::overwrites_journal() const {
  return std::ranges::any_of(operations, [this](const auto& op) {
    return op.where == table::log || (op.where == table::replicas && fields.find(op.key));
  });
}

int lmdb_store::implementation::put_journal_rows(MDB_txn* txn) {
  const auto written = std::max(ending, journal_written);
  auto rc = MDB_SUCCESS;
  if (written > journal_written)
    rc = put_row(txn, journal_row, numbers({journal_id, written}));
  if (rc == MDB_SUCCESS && journal && appends)
    rc = put_row(txn, last_record_row, numbers({journal_id, journal->last()}));
  if (rc == MDB_SUCCESS && journal && (appends || written > journal_written))
    rc = put_row(txn, mark_row, encode({written, journal->first(), now_ms()}));
  return rc;
}

int lmdb_store::implementation::put_row(MDB_txn* txn, std::string_view key,
                                        std::string_view payload) {
  auto value = std::string(value_header_bytes, '\0').append(payload);
  seal_value(table::meta, key, value.data(), value.size());
  compaction.note_change(table::meta, key, value.size());
  auto lmdb_key = lmdb_value(key);
  auto data = lmdb_value(env.to_stored(table::meta, key, value, encrypted));
  return mdb_put(txn, env.dbi(table::meta), &lmdb_key, &data, 0);
}

void lmdb_store::implementation::end_journal() {
  journal_written = std::max(journal_written, ending);
  is_ring = is_ring || makes_ring;
  fields.written(journal_written);
  if (!journal)
    return;
  journal->release(journal_written);
  journal_used = journal->used_bytes();
  expiring_record = journal->newest_beyond(expiring_eighths);
}

// -- scrubbing ----------------------------------------------------------------

result<void> lmdb_store::scrub_logs() {
  auto& self = *impl_;
  auto turn = self.take_turn();
  const auto let_writer_in = [&] {
    turn.unlock();
    turn = self.take_turn();
  };
  self.log.mark_rows_stale();
  auto done = self.release_journal();
  // The first step shares the turn, because the next record goes to the start of the file.
  for (std::uint64_t offset = 0; done && self.journal && offset < self.journal->room_bytes();
       offset += wiped_blocks * redo_journal::block_bytes) {
    done = self.wipe_journal(offset);
    let_writer_in();
  }
  write_batch clean;
  clean.put_meta(clean_log_row, {});
  while (done && self.log.has_stale_rows()) {
    done = self.commit({&clean, 1}, 0);
    let_writer_in();
  }
  return done;
}

/// Moves the entries that are still needed to LMDB. Removes a journal that the store has given up.
result<void> lmdb_store::implementation::release_journal() {
  if (auto intact = env.check_files(); !intact)
    return intact;
  if (!journal) {
    const auto file = env.directory().journal_file();
    std::error_code failed;
    fs::remove(file, failed);
    if (failed)
      return tl::make_unexpected(system_error(failed.value(), "remove", file));
    return {};
  }
  journal->forget_first();
  write_batch marked;
  marked.put_meta(mark_row, encode({journal->last(), 0, now_ms()}));
  return commit({&marked, 1}, journal->last());
}

result<void> lmdb_store::implementation::wipe_journal(std::uint64_t offset) {
  auto done = journal ? journal->wipe(offset, wiped_blocks) : result<void>{};
  if (!done && done.error().code != error_code::disk_full)
    fatal = done.error();
  return done;
}

// -- reading ------------------------------------------------------------------

std::uint64_t lmdb_store::content_sum(std::size_t group) const noexcept {
  return impl_->sums ? impl_->sums->of(group) : 0;
}

std::string lmdb_store::key_id() const {
  const auto* cipher = impl_->env.cipher();
  return cipher ? value_cipher::key_id_in(cipher->row()) : std::string{};
}

std::string lmdb_store::place() const {
  return impl_->env.directory().data_file().string();
}

result<std::optional<std::string>> lmdb_store::get(table where, std::string_view key) const {
  const auto& env = impl_->env;
  const auto payload_in = [&](std::string_view stored) {
    std::string buffer;
    return payload_of(where, key, env.from_stored(where, key, stored, buffer))
      .map([](auto payload) { return std::optional{std::string{payload}}; });
  };
  if (where == table::replicas)
    if (const auto newer = impl_->fields.find(key))
      return payload_in(*newer);
  if (!env.has(where))
    return std::nullopt;
  auto reader = impl_->env.read();
  if (!reader)
    return tl::make_unexpected(std::move(reader.error()));
  auto lmdb_key = lmdb_value(key);
  MDB_val data;
  const auto rc = mdb_get(reader->txn(), env.dbi(where), &lmdb_key, &data);
  if (rc == MDB_NOTFOUND)
    return std::nullopt;
  if (rc != MDB_SUCCESS)
    return tl::make_unexpected(env.error(rc, "read " + describe(where, key) + " from"));
  return payload_in(view(data));
}

result<void> lmdb_store::scan(table where, scan_step step, const scan_visitor& visit) const {
  const auto& env = impl_->env;
  if (!env.has(where))
    return {};
  auto reader = impl_->env.read();
  if (!reader)
    return tl::make_unexpected(std::move(reader.error()));
  int rc = MDB_SUCCESS;
  const auto cursor = open_cursor(reader->txn(), env.dbi(where), rc);
  std::string buffer;
  while (rc == MDB_SUCCESS && step.what != scan_step::kind::stop) {
    auto key = lmdb_value(step.key);
    MDB_val data{};
    if (step.what == scan_step::kind::next)
      rc = mdb_cursor_get(cursor.get(), &key, &data, MDB_NEXT);
    else
      rc = mdb_cursor_get(cursor.get(), &key, &data, step.key.empty() ? MDB_FIRST : MDB_SET_RANGE);
    if (step.what == scan_step::kind::before && (rc == MDB_SUCCESS || rc == MDB_NOTFOUND))
      rc = mdb_cursor_get(cursor.get(), &key, &data, rc == MDB_SUCCESS ? MDB_PREV : MDB_LAST);
    if (rc != MDB_SUCCESS)
      break;
    auto next = visit(view(key), env.from_stored(where, view(key), view(data), buffer));
    if (!next)
      return tl::make_unexpected(std::move(next.error()));
    step = *next;
  }
  if (rc != MDB_SUCCESS && rc != MDB_NOTFOUND)
    return tl::make_unexpected(env.error(rc, "read table " + std::string{name_of(where)} + " of"));
  return {};
}

result<void> lmdb_store::find_recent_flow(std::string_view id, std::size_t limit,
                                          std::vector<record_range>& out) const {
  const auto rows = [this](std::string_view after, const stream_row_visitor& visit) {
    return read_stream_rows(after, visit);
  };
  return statistics()
    .and_then(
      [&](const auto& facts) { return impl_->flows.find(id, facts.records, rows, limit, out); })
    .and_then([&](bool is_indexed) {
      return is_indexed ? result<void>{} : ordered_store::find_recent_flow(id, limit, out);
    });
}

// -- the log ------------------------------------------------------------------

result<read_progress> lmdb_store::read_log(std::string_view group, std::uint64_t from,
                                           const read_limits& limits,
                                           const record_visitor& visit) const {
  const auto& self = *impl_;
  read_progress progress{std::max<std::uint64_t>(from, 1), true};
  std::size_t bytes = 0;
  std::size_t records = 0;
  constexpr int max_misses = 10'000;
  for (int misses = 0;;) {
    const auto next = self.log.next(group, progress.next_position);
    progress.at_end = !next;
    if (!next)
      return progress;
    const key_buffer key{group, progress.next_position};
    if (*next != progress.next_position)
      return damaged(table::log, key.view(), "is missing");
    auto reader = self.env.read();
    if (!reader)
      return tl::make_unexpected(std::move(reader.error()));
    std::string buffer;
    const auto found = self.log.find(reader->txn(), self.readable_journal(), group,
                                     progress.next_position, buffer);
    if (!found)
      return tl::make_unexpected(found.error());
    const auto& value = *found;
    // It was erased, or has moved, since we looked: look again.
    if (!value) {
      if (++misses > max_misses)
        return damaged(table::log, key.view(), "is not where it was written");
      std::this_thread::yield();
      continue;
    }
    misses = 0;
    std::string decrypted;
    const auto entry = payload_of(table::log, key.view(),
                                  self.env.from_stored(table::log, key.view(), *value, decrypted));
    if (!entry)
      return tl::make_unexpected(entry.error());
    bytes += entry->size();
    if (records > 0 && (records >= limits.max_records || bytes > limits.max_bytes))
      return progress;
    ++records;
    if (!visit(progress.next_position++, *entry))
      return progress;
  }
}

result<std::optional<log_range>> lmdb_store::log_bounds(std::string_view group) const {
  return impl_->log.bounds(group);
}

std::uint64_t lmdb_store::expiring_log_index(std::string_view group) const {
  return impl_->log.last_in_records(group, impl_->expiring_record);
}

result<std::vector<std::string>> lmdb_store::groups() const {
  const auto newer = impl_->fields.unwritten();
  auto out = ordered_store::groups();
  if (!out)
    return out;
  for (const auto& field : newer)
    out->emplace_back(split_key(field.key).name);
  std::ranges::sort(*out);
  out->erase(std::unique(out->begin(), out->end()), out->end());
  return out;
}

// -- upkeep -------------------------------------------------------------------

result<archive_step> lmdb_store::plan_archiving(const archive_request& request) const {
  std::error_code unknown;
  const auto space = fs::space(impl_->env.directory().path(), unknown);
  if (unknown || space.available >= archiving_room_bytes)
    return ordered_store::plan_archiving(request);
  return tl::make_unexpected(storage_error{
    error_code::disk_full, "the disk of " + place() + " has less than "
                             + std::to_string(archiving_room_bytes >> 20)
                             + " MiB free; free some space so that records can be archived"});
}

void lmdb_store::trim() noexcept {
  impl_->env.trim();
}

compactor& lmdb_store::compaction() noexcept {
  return impl_->compaction;
}

result<lmdb_statistics> lmdb_store::statistics() const {
  const auto& env = impl_->env;
  const auto has_archive = env.has(table::archive);
  auto reader = impl_->env.read();
  if (!reader)
    return tl::make_unexpected(std::move(reader.error()));
  const auto entries = [&](table where) -> std::uint64_t {
    MDB_stat stat{};
    return mdb_stat(reader->txn(), env.dbi(where), &stat) == MDB_SUCCESS ? stat.ms_entries : 0;
  };
  MDB_envinfo info{};
  MDB_stat root{};
  mdb_env_info(mdb_txn_env(reader->txn()), &info);
  mdb_env_stat(mdb_txn_env(reader->txn()), &root);
  lmdb_statistics facts;
  facts.map_bytes = env.map_bytes();
  facts.used_bytes = (info.me_last_pgno + 1) * root.ms_psize;
  facts.map_growths = env.growths();
  facts.last_transaction = mdb_txn_id(reader->txn());
  facts.records = entries(table::streams);
  facts.archived_blocks = has_archive ? entries(table::archive) : 0;
  facts.recent_flow_bytes = impl_->flows.size_bytes();
  facts.snapshots = entries(table::snapshots);
  facts.commands = entries(table::commands);
  facts.outbox_marks = entries(table::outbox);
  facts.dead_letters = entries(table::dead_letters);
  const auto sizes = impl_->log.size();
  facts.log_entries = sizes.entries;
  facts.log_rows = sizes.rows;
  facts.log_bytes = sizes.all_bytes;
  facts.log_live_bytes = sizes.live_bytes;
  facts.journal_used_bytes = impl_->journal_used;
  facts.journal_bytes = impl_->journal ? impl_->journal->room_bytes() : 0;
  return facts;
}

} // namespace touchline::storage
