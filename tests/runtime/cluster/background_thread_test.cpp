// A node stops its background thread before it destroys what the jobs use.
#include <boost/test/unit_test.hpp>

#include "nodes/cluster/background_thread.hpp"

#include <atomic>
#include <chrono>
#include <future>
#include <memory>
#include <thread>

using touchline::nodes::background_thread;

BOOST_AUTO_TEST_CASE(stop_waits_for_the_running_job) {
  std::promise<void> started;
  std::atomic<bool> has_finished = false;
  background_thread background;
  background.run([&] {
    started.set_value();
    std::this_thread::sleep_for(std::chrono::milliseconds{100});
    has_finished = true;
  });
  started.get_future().wait();
  background.stop();
  BOOST_TEST(has_finished.load());
}

BOOST_AUTO_TEST_CASE(a_job_added_after_stop_is_dropped) {
  const auto runs = std::make_shared<int>(0);
  background_thread background;
  background.stop();
  background.run([runs] { ++*runs; });
  BOOST_TEST(runs.use_count() == 1);
  BOOST_TEST(*runs == 0);
}
