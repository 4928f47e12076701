// The pace that keeps the demo watchable.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "server/shared/terminal/pace.hpp"

#include <chrono>
#include <thread>

BOOST_AUTO_TEST_CASE(matches_that_were_due_during_an_outage_are_not_played_in_a_burst) {
  touchline::server::pace pace{1'000};
  const auto has_to_wait = [&pace](uint32_t played) {
    bool waited = false;
    pace.wait(played, [&waited] { return waited = true; });
    return waited;
  };
  pace.begin();
  std::this_thread::sleep_for(std::chrono::seconds{3});
  BOOST_TEST(!has_to_wait(0));
  BOOST_TEST(!has_to_wait(900));
  BOOST_TEST(has_to_wait(2'900));
}
