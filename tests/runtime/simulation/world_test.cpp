// What only C++ can ask of the whole-program simulator. simulator_test.mjs tests the rest.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/simulation/world/world.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/paths.hpp"

using namespace touchline;

namespace {

#ifdef TOUCHLINE_SANITIZED
constexpr bool can_simulate = false;
#else
constexpr bool can_simulate = true;
#endif

std::string race_output(bool holds_real_data) {
  constexpr int64_t hour_us = 3'600'000'000;
  simulated::world hosts{{.holds_real_data = holds_real_data}};
  const auto process
    = hosts.spawn({std::filesystem::path{paths::build} / "tests" / "awkward_program", {"race"}});
  hosts.run_for(hour_us);
  BOOST_TEST(hosts.exit_status(process).value_or(-1) == 0);
  return hosts.take_output(process).output;
}

} // namespace

BOOST_AUTO_TEST_CASE(secret_random_numbers_do_not_follow_from_the_seed,
                     *testing::needs("a build without sanitizers", [] { return can_simulate; })) {
  BOOST_TEST(race_output(false) == race_output(false));
  BOOST_TEST(race_output(true) != race_output(true));
}
