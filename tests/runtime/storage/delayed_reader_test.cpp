// A reader that is interrupted while it starts a read, as a busy machine or a page fault would.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/storage/fixtures.hpp"

#include <pthread.h>

#include <atomic>
#include <csignal>
#include <thread>

using namespace touchline::storage;
using namespace touchline::storage::test;

namespace {

std::atomic<std::uint64_t> begun = 0;
std::atomic<bool> is_finished = false;

/// Holds the interrupted thread until the second commit from now is under way.
void wait_for_two_commits(int) {
  for (const auto before = begun.load(); begun < before + 2 && !is_finished;)
    std::this_thread::sleep_for(std::chrono::microseconds{20});
  std::this_thread::sleep_for(std::chrono::microseconds{begun % 16 * 40});
}

} // namespace

BOOST_AUTO_TEST_CASE(a_read_never_sees_less_than_the_read_before_it) {
  const temporary_folder folder;
  const auto store = open_store(folder.path());
  BOOST_TEST_REQUIRE((std::signal(SIGUSR1, wait_for_two_commits) != SIG_ERR));
  int steps_back = 0;
  std::thread reader{[&] {
    for (std::uint64_t seen = 0; !is_finished;) {
      const auto count = std::stoull(store->meta("count").value().value_or("0"));
      steps_back += count < std::exchange(seen, count) ? 1 : 0;
      // The next read then takes a page fault in the middle of its start.
      store->trim();
    }
  }};
  while (++begun <= 3'000) {
    write_batch batch;
    batch.put_meta("count", std::to_string(begun));
    BOOST_TEST(commit(*store, batch).has_value());
    if (begun % 3 == 0)
      ::pthread_kill(reader.native_handle(), SIGUSR1);
  }
  is_finished = true;
  reader.join();
  BOOST_TEST(steps_back == 0);
}
