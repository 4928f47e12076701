#include "storage/lmdb/lmdb_environment.hpp"

#include "storage/lmdb/reader_table.hpp"
#include "storage/private_files.hpp"

#include <sys/mman.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <functional>
#include <string>
#include <thread>
#include <utility>

namespace touchline::storage {

namespace {

// A cache line each, so that readers on different threads do not slow one another down.
constexpr std::size_t cache_line_bytes = 64;

// Reader slots of LMDB beyond our own pool, for tools that look at a live store (mdb_stat).
constexpr unsigned spare_readers = 16;

std::uint64_t last_transaction_of(MDB_env* env) noexcept {
  MDB_envinfo info{};
  mdb_env_info(env, &info);
  return info.me_last_txnid;
}

} // namespace

struct alignas(cache_line_bytes) lmdb_environment::slot {
  std::atomic<bool> lent = false;
  MDB_txn* txn = nullptr; // made by the first borrower, reset while nobody has it
  std::atomic<bool> is_stale = false; // `txn` may belong to an environment that was replaced

  /// Only for the borrower.
  void end_transaction() noexcept {
    if (txn != nullptr)
      mdb_txn_abort(std::exchange(txn, nullptr));
    is_stale = false;
  }
};

std::uint64_t file_bytes_of(MDB_env* env) noexcept {
  int fd = -1;
  mdb_env_get_fd(env, &fd);
  struct stat about {};
  return ::fstat(fd, &about) == 0 ? static_cast<std::uint64_t>(about.st_size) : 0;
}

std::size_t map_bytes_of(MDB_env* env) noexcept {
  MDB_envinfo info{};
  mdb_env_info(env, &info);
  return info.me_mapsize;
}

cursor_handle open_cursor(MDB_txn* txn, MDB_dbi dbi, int& error) noexcept {
  MDB_cursor* cursor = nullptr;
  error = mdb_cursor_open(txn, dbi, &cursor);
  return cursor_handle{error == MDB_SUCCESS ? cursor : nullptr};
}

int put_seal(MDB_txn* txn, MDB_dbi root, std::uint64_t format) noexcept {
  const auto value = encode_seal({format, mdb_txn_id(txn)});
  auto key = lmdb_value(seal_key);
  auto data = lmdb_value(value);
  return mdb_put(txn, root, &key, &data, 0);
}

int put_key_row(MDB_txn* txn, MDB_dbi meta, const value_cipher* cipher) {
  auto key = lmdb_value(key_row);
  if (cipher == nullptr)
    return mdb_del(txn, meta, &key, nullptr);
  auto value = std::string(value_header_bytes, '\0') + cipher->row();
  seal_value(table::meta, key_row, value.data(), value.size());
  auto data = lmdb_value(value);
  return mdb_put(txn, meta, &key, &data, 0);
}

// -- readers ------------------------------------------------------------------

lmdb_environment::reader::~reader() {
  if (slot_ != nullptr)
    owner_->give_back(*slot_);
}

MDB_txn* lmdb_environment::reader::txn() const noexcept {
  return slot_->txn;
}

lmdb_environment::slot* lmdb_environment::try_borrow() noexcept {
  // Each thread starts looking where it found a place before.
  thread_local std::size_t hint = std::hash<std::thread::id>{}(std::this_thread::get_id());
  for (unsigned i = 0; i < readers_; ++i) {
    auto& place = slots_[(hint + i) % readers_];
    if (!place.lent.load(std::memory_order_relaxed) && !place.lent.exchange(true)) {
      hint = (hint + i) % readers_;
      return &place;
    }
  }
  return nullptr;
}

// The fast path and grow() each write one flag and then read the other's (both sequentially
// consistent), so that at least one of them sees the other.
lmdb_environment::slot& lmdb_environment::borrow() {
  if (auto* place = try_borrow(); place != nullptr) {
    if (!growing_.load())
      return *place;
    give_back(*place);
  }
  waiting_.fetch_add(1);
  slot* place = nullptr;
  {
    std::unique_lock lock{gate_};
    changed_.wait(lock, [this, &place] {
      place = growing_.load() ? nullptr : try_borrow();
      return place != nullptr;
    });
  }
  waiting_.fetch_sub(1);
  return *place;
}

void lmdb_environment::give_back(slot& place) noexcept {
  if (place.txn != nullptr)
    mdb_txn_reset(place.txn);
  place.lent.store(false);
  if (waiting_.load() > 0) {
    // The lock makes sure that whoever checked before is asleep and hears the call.
    const std::lock_guard lock{gate_};
    changed_.notify_all();
  }
}

result<lmdb_environment::reader> lmdb_environment::read() {
  auto& place = borrow();
  if (env_ == nullptr) {
    give_back(place);
    return tl::make_unexpected(storage_error{
      error_code::closed, "the store in " + directory_.path().string()
                            + " could not be reopened after its disk filled up; restart the node"});
  }
  if (place.is_stale)
    place.end_transaction();
  auto commits = begun_commits_.load();
  auto rc = place.txn == nullptr ? mdb_txn_begin(env_, nullptr, MDB_RDONLY, &place.txn)
                                 : mdb_txn_renew(place.txn);
  // LMDB chooses one of its two meta pages and then copies it, without a lock. A reader that is
  // delayed in between would see a commit that later reads do not see yet.
  while (rc == MDB_SUCCESS && commits != begun_commits_.load()) {
    commits = begun_commits_.load();
    mdb_txn_reset(place.txn);
    rc = mdb_txn_renew(place.txn);
  }
  reader borrowed{*this, place};
  if (rc != MDB_SUCCESS)
    return tl::make_unexpected(error(rc, "start a read transaction on"));
  return borrowed;
}

// -- the files ----------------------------------------------------------------

int lmdb_environment::commit(write_transaction& txn) noexcept {
  ++begun_commits_;
  const auto id = mdb_txn_id(txn.get());
  const auto rc = txn.commit();
  if (rc == MDB_SUCCESS)
    committed_ = id;
  return rc;
}

void lmdb_environment::watch_data_file() {
  // The views may be removed at any time.
  if (directory_.path().filename() == views_folder)
    return;
  int fd = -1;
  mdb_env_get_fd(env_, &fd);
  files_.watch(directory_.data_file(), fd);
  committed_ = last_transaction_of(env_);
}

void lmdb_environment::forget_data_file() {
  committed_ = 0;
  ++replacements_;
  files_.forget(directory_.data_file());
}

// A copy that is written over the data file leaves its inode as it is, but turns back its last
// transaction.
result<void> lmdb_environment::check_files() {
  if (auto present = files_.check(); !present)
    return present;
  const auto replacements = replacements_.load();
  const auto committed = committed_.load();
  const auto borrowed = read();
  if (!borrowed || last_transaction_of(mdb_txn_env(borrowed->txn())) >= committed
      || replacements != replacements_)
    return {};
  return tl::make_unexpected(
    storage_error{error_code::damaged, "the file " + directory_.data_file().string()
                                         + " was overwritten with older data while it was in use"});
}

// -- growth -------------------------------------------------------------------

// mdb_env_set_mapsize() unmaps first and leaves the environment without a map when the new one does
// not fit, from which there is no way back. So the new size is tried beforehand.
result<void> lmdb_environment::can_map(std::size_t bytes) const {
  int fd = -1;
  mdb_env_get_fd(env_, &fd);
  auto* address = ::mmap(nullptr, bytes, PROT_READ, MAP_SHARED, fd, 0);
  if (address == MAP_FAILED)
    return tl::make_unexpected(
      system_error(errno, "map " + std::to_string(bytes) + " bytes of", directory_.data_file()));
  ::munmap(address, bytes);
  return {};
}

// Waits until nobody reads, and keeps new readers waiting meanwhile.
void lmdb_environment::without_readers(const std::function<void()>& then) {
  waiting_.fetch_add(1);
  {
    std::unique_lock lock{gate_};
    growing_.store(true);
    changed_.wait(lock, [this] {
      return std::none_of(slots_.get(), slots_.get() + readers_,
                          [](const slot& place) { return place.lent.load(); });
    });
    then();
    growing_.store(false);
    changed_.notify_all();
  }
  waiting_.fetch_sub(1);
}

// LMDB refuses everything, reads too, once it could not write its meta page: for want of room, for
// one. The page is as it was before, and the environment works when it is opened anew.
result<void> lmdb_environment::mend() {
  MDB_txn* txn = nullptr;
  const auto rc = mdb_txn_begin(env_, nullptr, MDB_RDONLY, &txn);
  if (txn != nullptr)
    mdb_txn_abort(txn);
  if (rc != MDB_PANIC)
    return {};
  result<void> opened;
  without_readers([&] {
    close();
    opened = open(map_bytes());
    if (!opened)
      close();
  });
  return opened;
}

result<void> lmdb_environment::grow() {
  const auto old_bytes = map_bytes();
  if (old_bytes >= max_map_bytes_)
    return tl::make_unexpected(storage_error{
      error_code::disk_full, "the store in " + directory_.path().string()
                               + " has reached its configured limit of "
                               + std::to_string(max_map_bytes_) + " bytes; raise the limit"});
  const auto new_bytes = std::min(max_map_bytes_, old_bytes * 2);
  if (auto mapped = can_map(new_bytes); !mapped)
    return mapped;
  int rc = MDB_SUCCESS;
  without_readers([&] { rc = mdb_env_set_mapsize(env_, new_bytes); });
  if (rc != MDB_SUCCESS)
    return tl::make_unexpected(error(rc, "grow the memory map of"));
  map_bytes_.store(new_bytes, std::memory_order_relaxed);
  growths_.fetch_add(1, std::memory_order_relaxed);
  return {};
}

// -- compaction ---------------------------------------------------------------

result<lmdb_usage> lmdb_environment::usage() {
  const auto has_archive = has(table::archive);
  auto reader = read();
  if (!reader)
    return tl::make_unexpected(std::move(reader.error()));
  lmdb_usage out{mdb_txn_id(reader->txn()), file_bytes_of(mdb_txn_env(reader->txn()))};
  for (const auto where : data_tables)
    if (MDB_stat stat{}; (has_archive || !is_archive_table(where))
                         && mdb_stat(reader->txn(), dbi(where), &stat) == MDB_SUCCESS)
      out.live_bytes
        += (stat.ms_branch_pages + stat.ms_leaf_pages + stat.ms_overflow_pages) * stat.ms_psize;
  return out;
}

int lmdb_environment::create_tables_in(MDB_txn* txn, bool of_archive) const {
  MDB_dbi handle = 0;
  auto rc = mdb_dbi_open(txn, nullptr, 0, &handle);
  for (const auto where : data_tables) {
    if (rc != MDB_SUCCESS || is_archive_table(where) != of_archive)
      continue;
    rc = mdb_dbi_open(txn, std::string{name_of(where)}.c_str(), MDB_CREATE, &handle);
    if (rc == MDB_SUCCESS && handle != dbi(where))
      rc = MDB_BAD_DBI;
  }
  return rc;
}

MDB_env* lmdb_environment::switch_to(MDB_env* copy) noexcept {
  map_bytes_.store(map_bytes_of(copy), std::memory_order_relaxed);
  auto* old = env_.exchange(copy);
  for (unsigned i = 0; i < readers_; ++i)
    slots_[i].is_stale = true;
  return old;
}

void lmdb_environment::wait_for_old_readers() noexcept {
  for (unsigned i = 0; i < readers_; ++i)
    for (auto& place = slots_[i]; place.is_stale;) {
      std::unique_lock lock{gate_};
      if (place.lent.exchange(true)) {
        lock.unlock();
        std::this_thread::sleep_for(std::chrono::milliseconds{1});
        continue;
      }
      place.end_transaction();
      place.lent.store(false);
      changed_.notify_all();
    }
}

// LMDB does not tell where its map is. The seal lies on a page that carries its own number, from
// which the beginning of the map follows.
void lmdb_environment::trim() noexcept {
  auto reader = read(); // keeps the map where it is
  if (!reader)
    return;
  auto* env = mdb_txn_env(reader->txn());
  MDB_stat stat;
  auto key = lmdb_value(seal_key);
  MDB_val data;
  if (mdb_env_stat(env, &stat) != MDB_SUCCESS
      || stat.ms_psize != static_cast<std::size_t>(::sysconf(_SC_PAGESIZE))
      || mdb_get(reader->txn(), dbi(table::root), &key, &data) != MDB_SUCCESS)
    return;
  auto* seal_bytes = static_cast<char*>(data.mv_data);
  auto* page = seal_bytes - reinterpret_cast<std::uintptr_t>(seal_bytes) % stat.ms_psize;
  std::uint64_t page_number = 0;
  std::memcpy(&page_number, page, sizeof page_number);
  auto* map = page - page_number * stat.ms_psize;
  ::madvise(map, map_bytes_of(env), MADV_DONTNEED);
}

// -- opening and closing ------------------------------------------------------

lmdb_environment::lmdb_environment(data_directory directory, std::size_t max_map_bytes,
                                   unsigned readers, std::unique_ptr<const value_cipher> cipher)
  : directory_(std::move(directory)),
    max_map_bytes_(max_map_bytes),
    readers_(std::max(readers, 1U)),
    cipher_(std::move(cipher)),
    slots_(std::make_unique<slot[]>(readers_)) {}

lmdb_environment::~lmdb_environment() {
  close();
}

void lmdb_environment::close() noexcept {
  for (unsigned i = 0; i < readers_; ++i)
    slots_[i].end_transaction();
  if (env_ != nullptr)
    mdb_env_close(env_.exchange(nullptr));
}

unsigned lmdb_environment::reader_slots() const noexcept {
  return readers_ + spare_readers;
}

int lmdb_environment::open_env(MDB_env*& env, const std::filesystem::path& path,
                               std::size_t map_bytes) const {
  auto rc = mdb_env_create(&env);
  if (rc == MDB_SUCCESS)
    rc = mdb_env_set_maxdbs(env, static_cast<MDB_dbi>(data_tables.size()));
  if (rc == MDB_SUCCESS)
    rc = mdb_env_set_maxreaders(env, reader_slots());
  if (rc == MDB_SUCCESS)
    rc = mdb_env_set_mapsize(env, map_bytes);
  // No MDB_WRITEMAP: a full disk would be a SIGBUS. No MDB_NOSYNC: acknowledged means synced.
  // MDB_NORDAHEAD: entities are read one by one, and what is read ahead counts as resident.
  if (rc == MDB_SUCCESS)
    rc = mdb_env_open(env, path.c_str(), MDB_NOTLS | MDB_NORDAHEAD, private_file_mode);
  return rc;
}

result<void> lmdb_environment::open(std::size_t map_bytes) {
  if (auto reserved = reserve_reader_table(directory_.reader_table_file(), reader_slots());
      !reserved)
    return reserved;
  MDB_env* env = nullptr;
  auto rc = open_env(env, directory_.path(), map_bytes);
  env_ = env;
  // What processes read that were killed meanwhile would keep old pages, and take places, as long
  // as a tool has the store open.
  if (rc == MDB_SUCCESS)
    rc = mdb_reader_check(env_, nullptr);
  if (rc != MDB_SUCCESS)
    return tl::make_unexpected(error(rc, "open"));
  map_bytes_.store(map_bytes, std::memory_order_relaxed);
  watch_data_file();
  return open_tables();
}

result<void> lmdb_environment::open_tables() {
  // A sound store is opened without writing, so that it can be read when the disk is full.
  auto found = find_tables();
  if (!found)
    return tl::make_unexpected(std::move(found.error()));
  if (*found)
    return {};
  if (auto created = create_tables(); !created)
    return created;
  return directory_.sync();
}

result<bool> lmdb_environment::find_tables() {
  MDB_txn* txn = nullptr;
  auto rc = mdb_txn_begin(env_, nullptr, MDB_RDONLY, &txn);
  if (rc == MDB_SUCCESS)
    rc = mdb_dbi_open(txn, nullptr, 0, dbis_.data());
  if (rc == MDB_SUCCESS)
    rc = open_dbis(txn, false, 0);
  if (rc == MDB_SUCCESS) {
    rc = open_dbis(txn, true, 0);
    has_archive_ = rc == MDB_SUCCESS;
    if (rc == MDB_NOTFOUND)
      rc = MDB_SUCCESS;
  }
  // Committing keeps the handles; there is nothing else to commit.
  if (rc == MDB_SUCCESS)
    rc = mdb_txn_commit(txn);
  else if (txn != nullptr)
    mdb_txn_abort(txn);
  if (rc != MDB_SUCCESS && rc != MDB_NOTFOUND)
    return tl::make_unexpected(error(rc, "open the tables of"));
  return rc == MDB_SUCCESS;
}

result<void> lmdb_environment::create_tables() {
  write_transaction txn{env_};
  auto rc = txn.error();
  if (rc == MDB_SUCCESS)
    rc = mdb_dbi_open(txn.get(), nullptr, 0, dbis_.data());
  if (rc == MDB_SUCCESS)
    rc = open_dbis(txn.get(), false, MDB_CREATE);
  if (rc == MDB_SUCCESS && cipher_)
    rc = put_key_row(txn.get(), dbi(table::meta), cipher());
  if (rc == MDB_SUCCESS)
    rc = put_seal(txn.get(), dbis_[0], sealed_format(plain_format));
  if (rc == MDB_SUCCESS)
    rc = txn.commit();
  if (rc != MDB_SUCCESS)
    return tl::make_unexpected(error(rc, "create the tables of"));
  return {};
}

int lmdb_environment::open_dbis(MDB_txn* txn, bool of_archive, unsigned flags) {
  auto rc = MDB_SUCCESS;
  for (const auto where : data_tables)
    if (rc == MDB_SUCCESS && is_archive_table(where) == of_archive)
      rc = mdb_dbi_open(txn, std::string{name_of(where)}.c_str(), flags,
                        &dbis_[static_cast<std::size_t>(where)]);
  return rc;
}

int lmdb_environment::add_archive_tables(std::uint64_t format) {
  auto rc = MDB_SUCCESS;
  // LMDB changes its list of tables without a lock, and each new read copies that list.
  without_readers([&] {
    write_transaction txn{env_};
    rc = txn.error();
    if (rc == MDB_SUCCESS)
      rc = open_dbis(txn.get(), true, MDB_CREATE);
    if (rc == MDB_SUCCESS)
      rc = put_seal(txn.get(), dbis_[0], sealed_format(format));
    if (rc == MDB_SUCCESS)
      rc = txn.commit();
    has_archive_ = rc == MDB_SUCCESS;
  });
  return rc;
}

storage_error lmdb_environment::error(int rc, std::string_view action) const {
  const auto file = directory_.data_file();
  if (rc > 0)
    return system_error(rc, action, file);
  auto code = error_code::io_error;
  if (rc == MDB_CORRUPTED || rc == MDB_PAGE_NOTFOUND || rc == MDB_INVALID || rc == MDB_CURSOR_FULL
      || rc == MDB_INCOMPATIBLE)
    code = error_code::damaged;
  else if (rc == MDB_VERSION_MISMATCH)
    code = error_code::incompatible;
  return {code, "cannot " + std::string{action} + " " + file.string() + ": " + mdb_strerror(rc)};
}

} // namespace touchline::storage
