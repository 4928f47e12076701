#include "storage/lmdb/compactor.hpp"

#include "storage/lmdb/lmdb_copy.hpp"

#include <algorithm>
#include <chrono>

namespace touchline::storage {

namespace {

/// After so many rounds that left too much for the last one, the last one may write twice as much.
/// A compaction therefore ends under any load, with a pause like that of the load's own commits.
constexpr unsigned rounds_per_doubling = 8;

bool is_worthwhile(const lmdb_usage& usage, const compaction_options& options) {
  constexpr std::uint64_t whole = 100;
  return usage.free_bytes() >= options.min_gain_bytes
         && usage.free_bytes() * whole >= usage.file_bytes * options.min_gain_percent;
}

} // namespace

compactor::compactor(lmdb_environment& env, compaction_options options)
  : env_(env),
    options_(std::move(options)) {
  lmdb_copy::remove_files(env_.directory());
}

compactor::~compactor() {
  abandon();
  if (thread_.joinable())
    thread_.join();
}

// -- starting and stopping ----------------------------------------------------

void compactor::start() {
  const std::lock_guard lock{mutex_};
  is_wanted_ = true;
  if (std::exchange(statistics_.is_running, true))
    return;
  if (thread_.joinable())
    thread_.join();
  thread_ = std::thread{[this] { work(); }};
}

result<void> compactor::run() {
  start();
  std::unique_lock lock{mutex_};
  ended_.wait(lock, [this] { return !statistics_.is_running; });
  if (last_error_)
    return tl::make_unexpected(*last_error_);
  return {};
}

bool compactor::start_if_due(std::int64_t now_ms) {
  const auto usage = env_.usage();
  std::unique_lock lock{mutex_};
  if (!usage || statistics_.is_running || !is_worthwhile(*usage, options_)) {
    worthwhile_since_ms_.reset();
    return false;
  }
  if (std::exchange(seen_failures_, statistics_.failures) != statistics_.failures)
    failed_ms_ = now_ms;
  lock.unlock();
  const auto since_ms = worthwhile_since_ms_.value_or(now_ms);
  worthwhile_since_ms_ = since_ms;
  if (std::exchange(seen_transaction_, usage->transaction) != usage->transaction)
    written_ms_ = now_ms;
  if ((failed_ms_ && now_ms - *failed_ms_ < options_.retry_ms)
      || (now_ms - written_ms_ < options_.quiet_ms && now_ms - since_ms < options_.busy_ms))
    return false;
  worthwhile_since_ms_.reset();
  start();
  return true;
}

/// Returns when the copy is gone.
void compactor::abandon() {
  std::unique_lock lock{mutex_};
  const auto ended_before = statistics_.runs + statistics_.failures;
  is_wanted_ = false;
  is_abandoned_ = true;
  ended_.wait(lock, [&] {
    return !statistics_.is_running || statistics_.runs + statistics_.failures > ended_before;
  });
}

compaction_statistics compactor::statistics() const {
  std::unique_lock lock{mutex_};
  auto out = statistics_;
  if (last_error_)
    out.last_error = last_error_->text;
  lock.unlock();
  if (const auto usage = env_.usage()) {
    out.file_bytes = usage->file_bytes;
    out.reclaimable_bytes = usage->free_bytes();
    out.is_worthwhile = is_worthwhile(*usage, options_);
  }
  return out;
}

std::optional<storage_error> compactor::last_error() const {
  const std::lock_guard lock{mutex_};
  return last_error_;
}

// -- the writing thread -------------------------------------------------------

std::unique_lock<std::mutex> compactor::take_turn() {
  const std::lock_guard waiting{queue_};
  return std::unique_lock{turn_};
}

result<void> compactor::commit(const std::function<result<void>()>& write) {
  for (;;) {
    auto turn = take_turn();
    if (fatal_)
      return tl::make_unexpected(*fatal_);
    const auto shares_disk = has_second_file_.load();
    auto done = write();
    if (done || done.error().code != error_code::disk_full || !shares_disk)
      return done;
    turn.unlock();
    abandon();
  }
}

void compactor::add_change(table where, std::string_view key, std::size_t value_bytes) {
  if (changes_.keys.size() >= options_.max_changed_keys) {
    has_overflowed_ = true;
    return;
  }
  changes_.keys.emplace_back(where, key);
  changes_.bytes += changed_rows::page_bytes + value_bytes;
}

// -- the compaction's thread --------------------------------------------------

void compactor::work() {
  std::unique_lock lock{mutex_};
  while (std::exchange(is_wanted_, false)) {
    is_abandoned_ = false;
    lock.unlock();
    auto freed = compact();
    lock.lock();
    ++(freed ? statistics_.runs : statistics_.failures);
    statistics_.freed_bytes += freed.value_or(0);
    last_error_ = freed ? std::nullopt : std::optional{std::move(freed.error())};
    ended_.notify_all();
  }
  statistics_.is_running = false;
  ended_.notify_all();
}

/// Returns the bytes by which the file has shrunk.
result<std::uint64_t> compactor::compact() {
  auto has_room
    = env_.usage().and_then([this](const auto& usage) { return check_room(usage.live_bytes); });
  if (!has_room)
    return tl::make_unexpected(std::move(has_room.error()));
  {
    const auto turn = take_turn();
    is_tracking_ = true;
    has_second_file_ = true;
  }
  lmdb_copy copy{env_};
  auto freed = copy.create().and_then([&] { return copy_and_replace(copy); });
  {
    const auto turn = take_turn();
    is_tracking_ = has_overflowed_ = false;
    changes_ = {};
  }
  copy.release(is_abandoned_);
  has_second_file_ = false;
  return freed;
}

result<std::uint64_t> compactor::copy_and_replace(lmdb_copy& copy) {
  auto last_round_bytes = options_.step_bytes;
  for (unsigned rounds = 0;;) {
    announce_step(false);
    auto turn = take_turn();
    if (is_abandoned_)
      return tl::make_unexpected(storage_error{
        error_code::disk_full, "the compaction of " + env_.directory().data_file().string()
                                 + " was abandoned because commands needed the disk space; free "
                                   "some space and try again"});
    if (has_overflowed_)
      return tl::make_unexpected(storage_error{
        error_code::too_large, "the compaction of " + env_.directory().data_file().string()
                                 + " could not keep up with the writes; try again at a quieter "
                                   "time"});
    if (copy.is_complete() && changes_.bytes <= last_round_bytes)
      return replace(copy);
    auto changes = std::exchange(changes_, {});
    turn.unlock();
    if (copy.is_complete() && ++rounds % rounds_per_doubling == 0)
      last_round_bytes *= 2;
    // Copying more than was written meanwhile overtakes a table that grows.
    const auto bytes = options_.step_bytes + changes.bytes;
    auto done = check_room(bytes).and_then([&] { return copy.advance(std::move(changes), bytes); });
    if (!done)
      return tl::make_unexpected(std::move(done.error()));
  }
}

/// Commits wait meanwhile.
result<std::uint64_t> compactor::replace(lmdb_copy& copy) {
  const auto begin = std::chrono::steady_clock::now();
  const auto announce = [this] { announce_step(true); };
  auto freed = copy.replace_source(std::exchange(changes_, {}), announce);
  if (freed) {
    announce();
    // Until the new name is durable, a power cut would bring the old file back.
    if (auto synced = env_.directory().sync(); !synced) {
      fatal_ = {error_code::io_error, synced.error().text};
      freed = tl::make_unexpected(std::move(synced.error()));
    }
  }
  const auto pause = std::chrono::duration_cast<std::chrono::microseconds>(
    std::chrono::steady_clock::now() - begin);
  const std::lock_guard lock{mutex_};
  statistics_.longest_pause_us
    = std::max(statistics_.longest_pause_us, static_cast<std::uint64_t>(pause.count()));
  return freed;
}

result<void> compactor::check_room(std::uint64_t bytes) const {
  std::error_code unknown;
  const auto available = std::filesystem::space(env_.directory().path(), unknown).available;
  const auto needed = bytes + options_.reserve_bytes;
  if (unknown || available >= needed)
    return {};
  return tl::make_unexpected(
    storage_error{error_code::disk_full,
                  "the disk has no room for a compacted copy of "
                    + env_.directory().data_file().string() + "; free at least "
                    + std::to_string(((needed - available) >> 20) + 1) + " MiB and try again"});
}

void compactor::announce_step(bool commits_wait) const {
  if (options_.before_step)
    options_.before_step(commits_wait);
}

} // namespace touchline::storage
