#include "storage/lmdb/lmdb_copy.hpp"

#include "storage/lmdb/lmdb_log.hpp"
#include "storage/lmdb/reader_table.hpp"
#include "storage/private_files.hpp"
#include "storage/streams/content_sums.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>

namespace touchline::storage {

namespace {

/// A folder, because LMDB records MDB_NOSUBDIR in the file, where it would count as damage.
std::filesystem::path copy_folder(const data_directory& directory) {
  return directory.path() / "compacting";
}

/// Changed rows that one transaction writes. LMDB keeps a page in memory for each.
constexpr std::size_t max_refreshed_rows = 8'192;

/// The source's pages leave resident memory whenever so much has been copied.
constexpr std::uint64_t trim_interval_bytes = std::uint64_t{16} << 20;

/// Freeing more than this at once can stall the syncs of other files.
constexpr off_t freeing_step_bytes = off_t{32} << 20;

/// The log comes last, because its rows are replaced all the time.
constexpr auto copy_order = [] {
  auto order = data_tables;
  const auto log = std::find(order.begin(), order.end(), table::log);
  std::rotate(log, log + 1, order.end());
  return order;
}();

/// Returns an error of the system, or 0.
int create_like(const std::filesystem::path& path, const struct stat& model) {
  const file_descriptor file{
    ::open(path.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, private_file_mode)};
  struct stat about {};
  if (!file || ::fstat(file.get(), &about) != 0)
    return errno;
  // A command that root runs on a service's directory must not lock the service out.
  if (about.st_uid != model.st_uid && ::fchown(file.get(), model.st_uid, model.st_gid) != 0)
    return errno;
  return about.st_mode == model.st_mode || ::fchmod(file.get(), model.st_mode & ACCESSPERMS) == 0
           ? 0
           : errno;
}

/// Whether a file has no name, and nobody else has it open. A write lease is granted only then.
bool is_orphan(int file) {
  struct stat about {};
  return ::fstat(file, &about) == 0 && about.st_nlink == 0
         && ::fcntl(file, F_SETLEASE, F_WRLCK) == 0 && ::fcntl(file, F_SETLEASE, F_UNLCK) == 0;
}

} // namespace

// -- files --------------------------------------------------------------------

void lmdb_copy::remove_files(const data_directory& directory) noexcept {
  std::error_code ignored;
  std::filesystem::remove_all(copy_folder(directory), ignored);
}

result<void> lmdb_copy::create() {
  if (auto intact = source_.check_files(); !intact)
    return intact;
  const auto& directory = source_.directory();
  const auto folder = copy_folder(directory);
  const auto file = folder / directory.data_file().filename();
  const auto lock = folder / directory.reader_table_file().filename();
  struct stat model {};
  if (::lstat(directory.data_file().c_str(), &model) != 0)
    return tl::make_unexpected(system_error(errno, "compact", directory.data_file()));
  if (S_ISLNK(model.st_mode))
    return tl::make_unexpected(storage_error{
      error_code::unwritable, "cannot compact " + directory.data_file().string()
                                + " because it is a symbolic link; link the whole data directory "
                                  "instead"});
  remove_files(directory);
  if (const auto failed = create_private_directory(folder, new_owner::owner_of_parent))
    return tl::make_unexpected(system_error(failed.value(), "create", folder));
  for (const auto& path : {file, lock})
    if (const auto failed = create_like(path, model); failed != 0)
      return tl::make_unexpected(system_error(failed, "create", path));
  if (auto reserved = reserve_reader_table(lock, source_.reader_slots()); !reserved)
    return reserved;
  const auto rc = source_.open_env(env_, folder, trim_interval_bytes);
  if (rc != MDB_SUCCESS)
    return tl::make_unexpected(source_.error(rc, "create a compacted copy of"));
  return {};
}

result<std::uint64_t> lmdb_copy::replace_source(changed_rows changes,
                                                const std::function<void()>& before_step) {
  before_step();
  keep_copied(changes);
  const auto written = transact(changes.bytes, [&](MDB_txn* from, MDB_txn* to) {
    auto rc = refresh(from, to, changes.keys);
    if (rc == MDB_SUCCESS)
      rc = renumber_sums(from, to);
    if (rc == MDB_SUCCESS)
      rc = compare_counts(from, to);
    if (rc == MDB_SUCCESS && encryption_)
      rc = put_key_row(to, source_.dbi(table::meta), encryption_->cipher);
    return rc;
  });
  const auto old = written.and_then([this] { return source_.usage(); });
  if (!old)
    return tl::make_unexpected(old.error());
  if (const auto limit = source_.max_map_bytes(); map_bytes_of(env_) > limit)
    if (const auto rc = mdb_env_set_mapsize(env_, limit); rc != MDB_SUCCESS)
      return tl::make_unexpected(source_.error(rc, "map the compacted copy of"));
  // The lock file names the newest transaction, and a tool that has the old one open would keep it
  // from being reset. So the new data file must never appear beside the old lock file.
  const auto& directory = source_.directory();
  for (const auto& target : {directory.reader_table_file(), directory.data_file()}) {
    before_step();
    // A file that somebody else has put there must not be replaced.
    if (auto intact = source_.check_files(); !intact)
      return tl::make_unexpected(std::move(intact.error()));
    if (target == directory.data_file())
      source_.forget_data_file();
    if (std::rename((copy_folder(directory) / target.filename()).c_str(), target.c_str()) != 0) {
      auto why = system_error(errno, "replace", target);
      source_.watch_data_file();
      return tl::make_unexpected(std::move(why));
    }
  }
  const auto new_bytes = file_bytes_of(env_);
  env_ = source_.switch_to(env_);
  source_.watch_data_file();
  has_replaced_ = true;
  return old->file_bytes - std::min(old->file_bytes, new_bytes);
}

void lmdb_copy::release(const std::atomic<bool>& is_urgent) noexcept {
  remove_files(source_.directory());
  if (env_ == nullptr)
    return;
  if (has_replaced_)
    source_.wait_for_old_readers();
  int descriptor = -1;
  mdb_env_get_fd(env_, &descriptor);
  const file_descriptor file{::fcntl(descriptor, F_DUPFD_CLOEXEC, 0)};
  auto left = static_cast<off_t>(file_bytes_of(env_));
  mdb_env_close(std::exchange(env_, nullptr));
  if (left <= freeing_step_bytes || !is_orphan(file.get()))
    return;
  for (left -= freeing_step_bytes; left > 0 && !is_urgent; left -= freeing_step_bytes)
    if (::ftruncate(file.get(), left) != 0 || ::fdatasync(file.get()) != 0)
      return;
}

// -- transactions -------------------------------------------------------------

result<void> lmdb_copy::advance(changed_rows changes, std::uint64_t bytes) {
  keep_copied(changes);
  for (row_keys rest = changes.keys;; rest = rest.subspan(max_refreshed_rows)) {
    const auto is_last = rest.size() <= max_refreshed_rows;
    auto done = transact(changes.bytes + bytes, [&](MDB_txn* from, MDB_txn* to) {
      const auto rc = refresh(from, to, is_last ? rest : rest.first(max_refreshed_rows));
      return rc == MDB_SUCCESS && is_last ? append_rows(from, to, bytes) : rc;
    });
    if (!done)
      return done;
    if (is_last)
      break;
  }
  untrimmed_bytes_ += bytes;
  if (untrimmed_bytes_ >= trim_interval_bytes) {
    untrimmed_bytes_ = 0;
    source_.trim();
  }
  return {};
}

/// `bytes` is about what `body` writes.
result<void> lmdb_copy::transact(std::uint64_t bytes, const transaction_body& body) {
  auto rc = reserve_map(bytes);
  if (rc != MDB_SUCCESS)
    return tl::make_unexpected(source_.error(rc, "map the compacted copy of"));
  write_transaction to{env_};
  rc = to.error() == MDB_SUCCESS ? open_tables(to.get()) : to.error();
  if (rc == MDB_SUCCESS) {
    // It ends before the sync, because it keeps the source from reusing pages.
    auto from = source_.read();
    if (!from)
      return tl::make_unexpected(std::move(from.error()));
    const auto root = source_.dbi(table::root);
    auto key = lmdb_value(seal_key);
    MDB_val value{};
    const auto sealed = mdb_get(from->txn(), root, &key, &value) == MDB_SUCCESS
                          ? decode_seal(view(value))
                          : std::nullopt;
    rc = sealed ? put_seal(to.get(), root, encryption_ ? encryption_->format : sealed->format)
                : MDB_CORRUPTED;
    if (rc == MDB_SUCCESS)
      rc = body(from->txn(), to.get());
  }
  if (rc == MDB_SUCCESS)
    rc = to.commit();
  // LMDB reports a write that the disk took only in part as EIO.
  if (rc == EIO && !source_.directory().has_room_for(bytes + changed_rows::page_bytes))
    rc = ENOSPC;
  if (rc != MDB_SUCCESS)
    return tl::make_unexpected(source_.error(rc, "write a compacted copy of"));
  return {};
}

int lmdb_copy::reserve_map(std::uint64_t bytes) {
  // The last row of a step may be of the largest size, and a changed row may split its page.
  const auto needed = file_bytes_of(env_) + 4 * bytes + 2 * max_log_entry_bytes;
  return map_bytes_of(env_) >= needed ? MDB_SUCCESS
                                      : mdb_env_set_mapsize(env_, needed + needed / 2);
}

/// The source may get its archive while it is being copied.
int lmdb_copy::open_tables(MDB_txn* to) {
  auto rc = MDB_SUCCESS;
  if (!std::exchange(has_tables_, true))
    rc = source_.create_tables_in(to, false);
  if (rc == MDB_SUCCESS && source_.has(table::archive) && !std::exchange(has_archive_, true))
    rc = source_.create_tables_in(to, true);
  return rc;
}

// -- rows ---------------------------------------------------------------------

/// Sorts the keys, and drops those that `append_rows` has yet to reach.
void lmdb_copy::keep_copied(changed_rows& changes) const {
  std::erase_if(changes.keys, [this](const auto& row) {
    const auto rank
      = static_cast<std::size_t>(std::ranges::find(copy_order, row.first) - copy_order.begin());
    return rank > table_ || (rank == table_ && row.second >= next_key_);
  });
  std::ranges::sort(changes.keys);
  changes.keys.erase(std::unique(changes.keys.begin(), changes.keys.end()), changes.keys.end());
}

int lmdb_copy::refresh(MDB_txn* from, MDB_txn* to, row_keys keys) const {
  for (const auto& [where, name] : keys) {
    // The transaction that was to create the table failed.
    if (!has(where))
      continue;
    const auto dbi = source_.dbi(where);
    auto key = lmdb_value(name);
    MDB_val value{};
    auto rc = mdb_get(from, dbi, &key, &value);
    if (rc == MDB_SUCCESS)
      rc = mdb_put(to, dbi, &key, &value, 0);
    else if (rc == MDB_NOTFOUND)
      rc = mdb_del(to, dbi, &key, nullptr);
    if (rc != MDB_SUCCESS && rc != MDB_NOTFOUND)
      return rc;
  }
  return MDB_SUCCESS;
}

int lmdb_copy::append_rows(MDB_txn* from, MDB_txn* to, std::uint64_t bytes) {
  for (std::uint64_t copied = 0; !is_complete(); ++table_, next_key_.clear()) {
    if (!has(copy_order[table_]))
      continue;
    const auto dbi = source_.dbi(copy_order[table_]);
    int rc = MDB_SUCCESS;
    const auto reading = open_cursor(from, dbi, rc);
    const auto writing = reading ? open_cursor(to, dbi, rc) : nullptr;
    auto key = lmdb_value(next_key_);
    MDB_val value{};
    for (auto move = next_key_.empty() ? MDB_FIRST : MDB_SET_RANGE; rc == MDB_SUCCESS;
         move = MDB_NEXT) {
      rc = mdb_cursor_get(reading.get(), &key, &value, move);
      if (rc != MDB_SUCCESS)
        break;
      if (copied >= bytes) {
        next_key_ = std::string{view(key)};
        return MDB_SUCCESS;
      }
      copied += key.mv_size + value.mv_size;
      std::string converted;
      if (encryption_) {
        converted = convert_row(copy_order[table_], view(key), view(value));
        if (converted.empty())
          return MDB_CORRUPTED;
        value = lmdb_value(converted);
      }
      rc = mdb_cursor_put(writing.get(), &key, &value, MDB_APPEND);
    }
    if (rc != MDB_NOTFOUND)
      return rc;
  }
  return MDB_SUCCESS;
}

/// Empty if the row is damaged.
std::string lmdb_copy::convert_row(table where, std::string_view key,
                                   std::string_view stored) const {
  if (where == table::meta && key == key_row)
    return std::string{stored};
  if (where != table::log)
    return convert_value(where, key, stored);
  return lmdb_log::convert_row(key, stored, [this](auto entry_key, auto entry) {
    return convert_value(table::log, entry_key, entry);
  });
}

std::string lmdb_copy::convert_value(table where, std::string_view key,
                                     std::string_view stored) const {
  std::string buffer;
  const auto value = source_.from_stored(where, key, stored, buffer);
  // Encrypting a damaged value would hide the damage.
  if (!open_value(where, key, value))
    return {};
  std::string out;
  if (const auto* cipher = own_cipher())
    cipher->encrypt(where, key, value, out);
  else
    out = value;
  return out;
}

/// The sums count only in the transaction that they name, and the copy has numbers of its own.
int lmdb_copy::renumber_sums(MDB_txn* from, MDB_txn* to) const {
  const auto meta = source_.dbi(table::meta);
  auto key = lmdb_value(sums_row);
  MDB_val value{};
  if (const auto rc = mdb_get(from, meta, &key, &value); rc != MDB_SUCCESS)
    return rc == MDB_NOTFOUND ? MDB_SUCCESS : rc;
  std::string buffer;
  const auto sums = open_value(table::meta, sums_row,
                               source_.from_stored(table::meta, sums_row, view(value), buffer));
  if (!sums)
    return MDB_CORRUPTED;
  auto row = std::string(value_header_bytes, '\0')
             + content_sums::renumbered(*sums, mdb_txn_id(from), mdb_txn_id(to));
  seal_value(table::meta, sums_row, row.data(), row.size());
  const auto* cipher = own_cipher();
  value = lmdb_value(cipher ? cipher->encrypt(table::meta, sums_row, row, buffer) : row);
  return mdb_put(to, meta, &key, &value, 0);
}

/// A damaged tree may hide rows from a cursor.
int lmdb_copy::compare_counts(MDB_txn* from, MDB_txn* to) const {
  for (const auto where : data_tables) {
    MDB_stat original{};
    MDB_stat copy{};
    if (has(where)
        && (mdb_stat(from, source_.dbi(where), &original) != MDB_SUCCESS
            || mdb_stat(to, source_.dbi(where), &copy) != MDB_SUCCESS
            || original.ms_entries != copy.ms_entries))
      return MDB_CORRUPTED;
  }
  return MDB_SUCCESS;
}

} // namespace touchline::storage
