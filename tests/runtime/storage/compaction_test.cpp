// Compaction of the data file: beside writes and reads, when the process is killed, and when the
// disk is full. The last two also for archiving.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/eventually.hpp"
#include "tests/support/small_disk.hpp"
#include "tests/support/storage/archived_records.hpp"

#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include <atomic>
#include <csignal>
#include <fstream>
#include <iostream>
#include <sstream>
#include <thread>

using namespace touchline::storage;
using namespace touchline::storage::test;
using touchline::testing::eventually;
using touchline::testing::small_disk;
namespace fs = std::filesystem;

namespace {

constexpr std::uint64_t entities = 7;
constexpr std::uint64_t kept_entries = 20;

lmdb_options small_options(const fs::path& path, std::uint64_t journal_bytes = 0) {
  auto options = options_for(path);
  options.journal_bytes = journal_bytes;
  options.log_slack_bytes = 0;
  options.groups = 2;
  options.group_of = [](std::string_view address) { return std::size_t{address.ends_with('1')}; };
  options.compaction.step_bytes = 16 << 10;
  options.compaction.reserve_bytes = 0;
  return options;
}

std::string address_of(std::uint64_t step) {
  return "team/" + std::to_string(step % entities);
}

std::string record_of(std::uint64_t step) {
  const auto id = "c-" + std::to_string(step);
  return record_with({.flow = id, .command = id});
}

std::string entry_of(std::uint64_t step) {
  return std::string(step % 10 == 0 ? 9'000 : 100, 'e') + std::to_string(step + 1);
}

/// Step 0, 1, ... of a workload that inserts, replaces and erases rows.
write_batch effects_of(std::uint64_t step) {
  const auto position = step / entities + 1;
  auto batch = record_batch(address_of(step), position, record_of(step));
  batch.put_command(address_of(step), "c-" + std::to_string(step), position);
  batch.put_snapshot(address_of(step), position, std::string(step % 3 * 300, 's'));
  if (step % 2 == 0)
    batch.set_outbox(address_of(step), position);
  else
    batch.clear_outbox(address_of(step));
  batch.put_meta("steps", std::to_string(step + 1));
  return batch;
}

write_batch log_of(std::uint64_t step) {
  write_batch batch;
  batch.put_log("0", step + 1, entry_of(step));
  if (step >= kept_entries)
    batch.erase_log("0", step + 1 - kept_entries, step + 1 - kept_entries);
  batch.put_replica("0", "last", std::to_string(step + 1));
  return batch;
}

std::uint64_t steps_in(const store& source) {
  return std::stoull(source.meta("steps").value().value_or("0"));
}

/// For other threads and processes, in which Boost.Test cannot be used.
void must_succeed(const result<void>& outcome) {
  if (outcome)
    return;
  std::cerr << outcome.error().text << '\n';
  ::_exit(1);
}

/// Safe on any thread.
result<void> write_step(store& target) {
  const auto step = steps_in(target);
  auto batch = log_of(step);
  const auto* journaled = &batch;
  if (target.journal({&journaled, 1}).value())
    batch.clear();
  batch.merge(effects_of(step));
  return commit(target, batch);
}

/// Writes the first steps, and leaves 2 MB of free pages before the end of the file.
void fill(store& target, std::uint64_t steps = 300) {
  write_batch batch;
  batch.put_staged("0", 1, std::string(2 << 20, 'x'));
  value_of(commit(target, batch));
  batch.clear();
  for (std::uint64_t step = 0; step < steps; ++step) {
    batch.merge(effects_of(step));
    batch.merge(log_of(step));
  }
  batch.erase_staged("0", 1);
  value_of(commit(target, batch));
}

void check_records(const store& source) {
  const auto steps = steps_in(source);
  for (std::uint64_t entity = 0; entity < entities; ++entity) {
    std::vector<std::string> expected;
    for (auto step = entity; step < steps; step += entities) {
      expected.push_back(record_of(step));
      const auto found = source.find_command(address_of(step), "c-" + std::to_string(step));
      BOOST_TEST_REQUIRE(value_of(found).value_or(0) == expected.size());
    }
    BOOST_TEST_REQUIRE((records_of(source, address_of(entity)) == expected));
  }
}

void check_log(const store& source) {
  const auto last = std::stoull(value_of(source.read_replica("0", "last")).value_or("0"));
  BOOST_TEST_REQUIRE(last >= steps_in(source));
  const log_range expected{last - kept_entries + 1, last};
  BOOST_TEST_REQUIRE((value_of(source.log_bounds("0")) == expected));
  const auto read = source.read_log(
    "0", expected.first, {}, [](auto index, auto bytes) { return bytes == entry_of(index - 1); });
  BOOST_TEST_REQUIRE(value_of(read).next_position == last + 1);
}

/// Compares a store without an archive with one that took the same steps and was never compacted.
void check_content(const lmdb_store& source) {
  const temporary_folder folder;
  auto twin = value_of(lmdb_store::open(small_options(folder.path())));
  write_batch batch;
  for (std::uint64_t step = 0, steps = steps_in(source); step < steps; ++step)
    batch.merge(effects_of(step));
  value_of(commit(*twin, batch));
  BOOST_TEST_REQUIRE((rows_of(source) == rows_of(*twin)));
  BOOST_TEST(source.content_sum(0) == twin->content_sum(0));
  BOOST_TEST(source.content_sum(1) == twin->content_sum(1));
  check_log(source);
}

bool has_leftovers(const fs::path& path) {
  return fs::exists(path / "compacting");
}

/// A counter that outlives a child process.
class shared_counter {
public:
  shared_counter() = default;
  shared_counter(const shared_counter&) = delete;
  shared_counter& operator=(const shared_counter&) = delete;
  ~shared_counter() { ::munmap(memory_, sizeof(std::uint64_t)); }

  std::atomic_ref<std::uint64_t> operator*() const {
    return std::atomic_ref{*static_cast<std::uint64_t*>(memory_)};
  }

private:
  void* memory_ = ::mmap(nullptr, sizeof(std::uint64_t), PROT_READ | PROT_WRITE,
                         MAP_SHARED | MAP_ANONYMOUS, -1, 0);
};

/// Runs `work` in a child process, and `meanwhile` in this one. Returns whether SIGKILL ended it.
bool is_killed(
  const std::function<void()>& work, const std::function<void(pid_t)>& meanwhile = [](pid_t) {}) {
  const auto child = ::fork();
  if (child == 0) {
    work();
    ::_exit(0);
  }
  meanwhile(child);
  int status = 0;
  ::waitpid(child, &status, 0);
  BOOST_TEST_REQUIRE((status == 0 || WTERMSIG(status) == SIGKILL));
  return status != 0;
}

void compact_beside_writes_and_reads(std::uint64_t journal_bytes) {
  const temporary_folder folder;
  auto options = small_options(folder.path(), journal_bytes);
  std::atomic<std::uint64_t> written = 0;
  // However the threads are scheduled, something changes between any two steps.
  options.compaction.before_step = [&written](bool commits_wait) {
    if (!commits_wait)
      written.wait(written.load());
  };
  auto store = value_of(lmdb_store::open(options));
  fill(*store);
  std::atomic<int> errors = 0;
  std::atomic<bool> is_done = false;
  std::thread writing{[&] {
    for (; !is_done; ++written, written.notify_all())
      errors += write_step(*store) ? 0 : 1;
  }};
  std::thread reading{[&] {
    for (std::uint64_t seen = 0; !is_done; std::this_thread::yield()) {
      const auto steps = steps_in(*store);
      const auto last = store->read_record(address_of(steps - 1), (steps - 1) / entities + 1);
      errors += steps >= seen && last && *last == record_of(steps - 1) ? 0 : 1;
      seen = steps;
      store->trim();
    }
  }};
  const auto bytes_before = fs::file_size(folder.path() / "data.mdb");
  for (int run = 0; run < 3; ++run)
    BOOST_TEST(store->compaction().run().has_value());
  is_done = true;
  writing.join();
  reading.join();
  BOOST_TEST(errors == 0);
  BOOST_TEST(fs::file_size(folder.path() / "data.mdb") < bytes_before);
  check_content(*store);
  store.reset();
  check_content(*value_of(lmdb_store::open(options)));
}

} // namespace

BOOST_AUTO_TEST_SUITE(compaction)

BOOST_AUTO_TEST_CASE(writes_and_reads_continue) {
  compact_beside_writes_and_reads(0);
}

BOOST_AUTO_TEST_CASE(writes_and_reads_continue_with_a_journal) {
  compact_beside_writes_and_reads(64 << 10);
}

BOOST_AUTO_TEST_CASE(the_file_shrinks_and_keeps_its_format_owner_and_sums) {
  const temporary_folder folder;
  const auto file = folder.path() / "data.mdb";
  auto options = small_options(folder.path());
  auto store = value_of(lmdb_store::open(options));
  fill(*store);
  const auto owner = ::geteuid() == 0 ? uid_t{12'345} : ::geteuid();
  BOOST_TEST_REQUIRE(::chown(file.c_str(), owner, ::getegid()) == 0);
  const auto before = store->compaction().statistics();
  BOOST_TEST(before.reclaimable_bytes > 2U << 20);

  value_of(store->compaction().run());

  const auto after = store->compaction().statistics();
  BOOST_TEST(after.file_bytes == fs::file_size(file));
  BOOST_TEST(after.file_bytes < 300'000U);
  BOOST_TEST(after.freed_bytes == before.file_bytes - after.file_bytes);
  BOOST_TEST(after.runs == 1U);
  BOOST_TEST(after.longest_pause_us > 0U);
  BOOST_TEST(!has_leftovers(folder.path()));
  for (const auto* name : {"data.mdb", "lock.mdb"}) {
    struct stat about {};
    BOOST_TEST_REQUIRE(::stat((folder.path() / name).c_str(), &about) == 0);
    BOOST_TEST(about.st_uid == owner);
    BOOST_TEST((about.st_mode & ACCESSPERMS) == 0600U);
  }
  const auto seal = encode_seal({plain_format, value_of(store->statistics()).last_transaction});
  store.reset();
  std::ostringstream bytes;
  bytes << std::ifstream{file}.rdbuf();
  BOOST_TEST(bytes.str().find(seal) != std::string::npos);
  // The next start does not have to read every row to find the sums.
  auto rows_read = 0;
  options.group_of = [&rows_read](std::string_view) { return std::size_t{++rows_read == 0}; };
  check_content(*value_of(lmdb_store::open(options)));
  BOOST_TEST(rows_read == 0);
}

BOOST_AUTO_TEST_CASE(the_archive_may_be_created_at_any_step) {
  for (int at = 0; at < 12; at += 2) {
    const temporary_folder folder;
    auto options = small_options(folder.path());
    std::unique_ptr<lmdb_store> store;
    content_rows archived;
    auto step = 0;
    options.compaction.before_step = [&](bool commits_wait) {
      if (commits_wait || step++ != at)
        return;
      archive_pass(*store, small_steps());
      archived = rows_of(*store);
    };
    store = value_of(lmdb_store::open(options));
    fill(*store, 700);
    value_of(store->compaction().run());
    store.reset();
    store = open_store(folder.path());
    BOOST_TEST(count_of(archived, table::archive) > 0U);
    BOOST_TEST((rows_of(*store) == archived));
  }
}

BOOST_AUTO_TEST_CASE(a_slow_reader_keeps_the_old_file_and_holds_nobody_up) {
  const temporary_folder folder;
  auto store = value_of(lmdb_store::open(small_options(folder.path())));
  fill(*store);
  const auto file = folder.path() / "data.mdb";
  const auto bytes_before = fs::file_size(file);
  value_of(store->read_stream("team/0", 1, {}, [&](std::uint64_t, std::string_view record) {
    store->compaction().start();
    BOOST_TEST(eventually([&] { return fs::file_size(file) < bytes_before; }));
    BOOST_TEST(write_step(*store).has_value());
    BOOST_TEST(steps_in(*store) == 301U);
    BOOST_TEST(record == record_of(0));
    return false;
  }));
}

BOOST_AUTO_TEST_CASE(too_many_changes_end_the_compaction_and_not_the_writes) {
  const temporary_folder folder;
  auto options = small_options(folder.path());
  std::unique_ptr<lmdb_store> store;
  options.compaction.max_changed_keys = 3;
  options.compaction.before_step = [&store](bool) { must_succeed(write_step(*store)); };
  store = value_of(lmdb_store::open(options));
  fill(*store);
  BOOST_TEST(!store->compaction().run());
  BOOST_TEST(store->compaction().statistics().failures == 1U);
  BOOST_TEST(!has_leftovers(folder.path()));
  check_content(*store);
}

BOOST_AUTO_TEST_CASE(it_starts_when_the_store_is_quiet_or_has_not_reused_its_pages) {
  for (const auto is_busy : {false, true}) {
    const temporary_folder folder;
    auto options = small_options(folder.path());
    options.compaction.min_gain_bytes = 1 << 20;
    auto store = value_of(lmdb_store::open(options));
    fill(*store);
    auto& compaction = store->compaction();
    std::int64_t now_ms = 0;
    for (; now_ms < 1'000'000 && !compaction.start_if_due(now_ms); now_ms += 5'000)
      if (is_busy)
        value_of(write_step(*store));
    BOOST_TEST(now_ms == (is_busy ? options.compaction.busy_ms : options.compaction.quiet_ms));
    BOOST_TEST_REQUIRE(eventually([&] { return !compaction.statistics().is_running; }));
    BOOST_TEST(compaction.statistics().runs == 1U);
    for (; now_ms < 1'000'000; now_ms += 5'000)
      BOOST_TEST(!compaction.start_if_due(now_ms));
  }
}

BOOST_AUTO_TEST_CASE(a_thorough_cleaning_frees_the_erased_entries_behind_an_old_one) {
  const temporary_folder folder;
  auto store = open_store(folder.path());
  write_batch batch;
  batch.put_log("idle", 1, "keeps the first row");
  value_of(commit(*store, batch));
  fill(*store, kept_entries);
  for (int i = 0; i < 200; ++i)
    value_of(write_step(*store));
  BOOST_TEST(value_of(store->statistics()).log_bytes > 200'000U);
  batch.clear();
  batch.put_meta(clean_log_row, {});
  value_of(commit(*store, batch));
  BOOST_TEST(value_of(store->statistics()).log_bytes < 25'000U);
  store.reset();
  store = open_store(folder.path());
  check_log(*store);
  BOOST_TEST(value_of(store->log_bounds("idle")).has_value());
}

// -- kill -9 --------------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(kill_9_before_any_step_loses_nothing) {
  for (const auto journal_bytes : {0U, 64U << 10}) {
    auto kills = 0;
    for (auto was_killed = true; was_killed; ++kills) {
      const temporary_folder folder;
      auto options = small_options(folder.path(), journal_bytes);
      fill(*value_of(lmdb_store::open(options)));
      const shared_counter acknowledged;
      was_killed = is_killed([&] {
        std::unique_ptr<lmdb_store> store;
        options.compaction.before_step = [&, step = 0](bool commits_wait) mutable {
          if (!commits_wait && step < 4 && write_step(*store))
            *acknowledged = steps_in(*store);
          if (step++ == kills)
            ::kill(::getpid(), SIGKILL);
        };
        store = lmdb_store::open(options).value();
        must_succeed(store->compaction().run());
      });
      const auto store = value_of(lmdb_store::open(options));
      BOOST_TEST(steps_in(*store) == (*acknowledged).load());
      BOOST_TEST(!has_leftovers(folder.path()));
      check_content(*store);
    }
    BOOST_TEST(kills > 8);
  }
}

BOOST_AUTO_TEST_CASE(kill_9_at_any_moment_of_archiving_and_compaction_loses_nothing) {
  const temporary_folder folder;
  const auto options = small_options(folder.path(), 64 << 10);
  fill(*value_of(lmdb_store::open(options)));
  const shared_counter acknowledged;
  const auto work = [&] {
    const auto store = lmdb_store::open(options).value();
    for (auto request = small_steps();;) {
      store->compaction().start();
      must_succeed(write_step(*store));
      *acknowledged = steps_in(*store);
      auto step = store->plan_archiving(request).value();
      must_succeed(commit(*store, step.batch));
      request.cursor = step.at_end ? "" : step.next_cursor;
    }
  };
  for (std::uint64_t run = 0; run < 18; ++run) {
    const auto goal = std::max<std::uint64_t>(*acknowledged, 300) + 1 + run % 9 * 3;
    BOOST_TEST_REQUIRE(is_killed(work, [&](pid_t child) {
      BOOST_TEST(eventually([&] { return *acknowledged >= goal; }));
      ::kill(child, SIGKILL);
    }));
    const auto store = value_of(lmdb_store::open(options));
    BOOST_TEST(steps_in(*store) >= (*acknowledged).load());
    BOOST_TEST(!has_leftovers(folder.path()));
    check_records(*store);
    check_log(*store);
  }
  BOOST_TEST(value_of(open_store(folder.path())->statistics()).archived_blocks > 0U);
}

// -- a full disk ----------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_disk_that_fills_up_before_any_step_does_no_harm,
                     *small_disk::needed() * boost::unit_test::label("compaction_full_disk_test")) {
  auto failures = 0;
  for (auto at = 0, steps = 0; at <= steps; ++at) {
    const small_disk disk{"6m"};
    auto options = small_options(disk.path() / "data");
    steps = 0;
    options.compaction.before_step = [&](bool) {
      if (steps++ == at)
        disk.fill();
    };
    auto store = value_of(lmdb_store::open(options));
    fill(*store);
    if (const auto done = store->compaction().run(); !done) {
      BOOST_TEST((done.error().code == error_code::disk_full), done.error().text);
      ++failures;
    }
    BOOST_TEST(!has_leftovers(options.path));
    disk.make_room();
    value_of(write_step(*store));
    store.reset();
    check_content(*value_of(lmdb_store::open(options)));
  }
  BOOST_TEST(failures > 4);
}

BOOST_AUTO_TEST_CASE(the_copy_gives_its_space_to_a_commit_that_needs_it,
                     *small_disk::needed() * boost::unit_test::label("compaction_full_disk_test")) {
  const small_disk disk{"12m"};
  auto options = small_options(disk.path() / "data");
  std::unique_ptr<lmdb_store> store;
  std::atomic<bool> is_full = false;
  std::atomic<bool> has_written = false;
  options.compaction.step_bytes = 1 << 20;
  // The copy stays until the commit has run into the full disk.
  options.compaction.before_step = [&](bool) {
    if (fs::file_size(options.path / "compacting/data.mdb") < 2 << 20)
      return;
    disk.fill();
    const auto bytes = fs::file_size(disk.path() / "filler") - (64 << 10);
    fs::resize_file(disk.path() / "filler", bytes);
    is_full = true;
    std::ignore = eventually([&] { return has_written || fs::space(disk.path()).available == 0; });
  };
  store = value_of(lmdb_store::open(options));
  write_batch batch;
  for (std::uint64_t i = 1; i <= 40; ++i)
    batch.put_staged("0", i, std::string(100'000, 'x'));
  value_of(commit(*store, batch));
  store->compaction().start();
  BOOST_TEST_REQUIRE(eventually([&] { return is_full.load(); }));
  BOOST_TEST(commit(*store, record_batch("team/a", 1, std::string(1 << 20, 'r'))).has_value());
  has_written = true;
  BOOST_TEST(store->compaction().statistics().failures == 1U);
  BOOST_TEST(!has_leftovers(options.path));
  store.reset();
}

BOOST_AUTO_TEST_CASE(without_room_for_the_copy_and_a_reserve_it_fails_and_waits,
                     *small_disk::needed() * boost::unit_test::label("compaction_full_disk_test")) {
  const small_disk disk{"6m"};
  auto options = options_for(disk.path());
  options.compaction.min_gain_bytes = 1 << 20;
  auto store = value_of(lmdb_store::open(options));
  fill(*store);
  auto& compaction = store->compaction();
  for (std::int64_t now_ms = 0; now_ms < 2 * options.compaction.retry_ms; now_ms += 5'000)
    if (compaction.start_if_due(now_ms))
      BOOST_TEST_REQUIRE(eventually([&] { return !compaction.statistics().is_running; }));
  BOOST_TEST(compaction.statistics().failures == 2U);
  BOOST_TEST(compaction.statistics().last_error.find("free at least 29 MiB") != std::string::npos,
             compaction.statistics().last_error);
}

BOOST_AUTO_TEST_CASE(a_disk_that_fills_up_before_any_step_of_archiving_does_no_harm,
                     *small_disk::needed() * boost::unit_test::label("compaction_full_disk_test")) {
  const small_disk disk{"20m"};
  auto store = value_of(lmdb_store::open(small_options(disk.path() / "data")));
  fill(*store);
  auto failures = 0;
  for (auto request = small_steps();;) {
    // Without free pages, the step needs the disk.
    value_of(store->compaction().run());
    const auto step = value_of(store->plan_archiving(request));
    disk.fill();
    BOOST_TEST(!store->plan_archiving(request));
    const auto done = commit(*store, step.batch);
    check_records(*store);
    disk.make_room();
    if (!done) {
      BOOST_TEST((done.error().code == error_code::disk_full), done.error().text);
      ++failures;
      value_of(commit(*store, step.batch));
    }
    if (step.at_end)
      break;
    request.cursor = step.next_cursor;
  }
  BOOST_TEST(failures > 4);
  store.reset();
  store = open_store(disk.path() / "data");
  check_records(*store);
  BOOST_TEST(value_of(store->statistics()).records == 0U);
}

BOOST_AUTO_TEST_SUITE_END()
