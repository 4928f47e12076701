#include "nodes/cluster/purge/file_purge.hpp"

#include "actors/runtime/partitions/storage_refusal.hpp"
#include "nodes/cluster/membership/directory_rows.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"
#include "storage/data_directory.hpp"
#include "storage/purge.hpp"

#include <spdlog/spdlog.h>

#include <chrono>
#include <filesystem>
#include <utility>

namespace touchline::cluster {

namespace {

namespace fs = std::filesystem;

uint64_t stored_purge(const storage::store& from, std::string_view row) {
  const auto bytes = from.meta(row).value_or(std::nullopt).value_or("");
  return bytes.size() == storage::position_bytes ? storage::read_big_endian(bytes) : 0;
}

} // namespace

refusal purge_refusal(storage::storage_error why) {
  why.text += '.';
  return actors::to_refusal(why);
}

file_purge::file_purge(storage::lmdb_store& store, storage::lmdb_options options,
                       copy_eraser erase_aside)
  : store_{store},
    options_{std::move(options)},
    erase_aside_{std::move(erase_aside)} {
  progress_.own_files = stored_purge(store_, purged_row);
  progress_.started = progress_.tried_aside = progress_.completed
    = stored_purge(store_, purged_aside_row);
}

void file_purge::start(uint64_t number) {
  const std::lock_guard guard{mutex_};
  if (number <= progress_.started || is_stopping_)
    return;
  progress_.started = number;
  if (!thread_.joinable())
    thread_ = std::thread{[this] { work(); }};
  changed_.notify_one();
}

void file_purge::stop() {
  {
    const std::lock_guard guard{mutex_};
    is_stopping_ = true;
  }
  changed_.notify_one();
  if (thread_.joinable())
    thread_.join();
}

file_purge_progress file_purge::progress() const {
  const std::lock_guard guard{mutex_};
  return progress_;
}

bool file_purge::is_stopping() const {
  const std::lock_guard guard{mutex_};
  return is_stopping_;
}

void file_purge::work() {
  std::unique_lock guard{mutex_};
  for (;;) {
    changed_.wait(guard,
                  [this] { return is_stopping_ || progress_.started > progress_.completed; });
    if (is_stopping_)
      return;
    const auto number = progress_.started;
    const auto begin = std::chrono::steady_clock::now();
    guard.unlock();
    auto done = purge_own_files(number).and_then([&] { return purge_aside(number); });
    guard.lock();
    if (progress_.own_files >= number)
      progress_.tried_aside = number;
    if (done) {
      progress_.completed = number;
      progress_.error.reset();
      spdlog::info("purged erased data from the files in {}", options_.path.string());
      continue;
    }
    ++progress_.failures;
    progress_.error = std::move(done.error());
    const auto pause
      = std::chrono::milliseconds{purge_retry_ms} + (std::chrono::steady_clock::now() - begin);
    changed_.wait_for(guard, pause, [this] { return is_stopping_; });
  }
}

tl::expected<void, refusal> file_purge::purge_own_files(uint64_t number) {
  if (progress().own_files >= number)
    return {};
  return storage::remove_working_copies(options_.path)
    .and_then([this] { return storage::purge(store_, [this] { return is_stopping(); }); })
    .map_error(purge_refusal)
    .and_then([&] { return note_done(purged_row, number); })
    .map([&] {
      const std::lock_guard guard{mutex_};
      progress_.own_files = number;
    });
}

tl::expected<void, refusal> file_purge::purge_aside(uint64_t number) {
  auto options = options_;
  options.path = storage::aside(options_.path);
  std::error_code failed;
  if (fs::is_empty(options.path, failed) || failed == std::errc::no_such_file_or_directory)
    return note_done(purged_aside_row, number);
  const auto erased = erase_aside_
                        ? erase_aside_(options, [this] { return is_stopping(); })
                        : tl::unexpected<refusal>{{UNSUPPORTED, "this is a standalone node."}};
  if (erased)
    return note_done(purged_aside_row, number);
  return tl::unexpected<refusal>{
    {erased.error().code,
     "The quarantined data in " + options.path.string()
       + " may still contain erased people. Delete that folder if you do not need it. It "
         "could not be cleaned: "
       + erased.error().text.text()}};
}

tl::expected<void, refusal> file_purge::note_done(std::string_view row, uint64_t number) {
  storage::write_batch batch;
  batch.put_meta(row, encode_applied(number));
  if (const auto written = store_.commit({&batch, 1}); !written)
    return tl::unexpected{purge_refusal(written.error())};
  return {};
}

} // namespace touchline::cluster
