#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "touchline/retry_policy.hpp"

#include <algorithm>
#include <cstdint>
#include <limits>

using touchline::retry_policy;

BOOST_AUTO_TEST_CASE(the_delay_doubles_up_to_the_longest) {
  constexpr retry_policy policy{.first_delay_ms = 5'000, .longest_delay_ms = 30'000};
  static_assert(policy.delay_ms(3) == 20'000);
  BOOST_TEST(policy.delay_ms(0) == 5'000);
  BOOST_TEST(policy.delay_ms(1) == 5'000);
  BOOST_TEST(policy.delay_ms(2) == 10'000);
  BOOST_TEST(policy.delay_ms(4) == 30'000);
  BOOST_TEST(policy.delay_ms(1'000) == 30'000);
}

BOOST_AUTO_TEST_CASE(the_longest_delay_also_limits_the_first) {
  BOOST_TEST((retry_policy{500, 200}.delay_ms(1) == 200));
}

BOOST_AUTO_TEST_CASE(a_delay_is_never_negative) {
  for (const auto policy : {retry_policy{}, {0, 100}, {-5, 100}, {5, -100}})
    for (const auto failures : {1U, 2U, 100U})
      BOOST_TEST(policy.delay_ms(failures) == 0);
}

BOOST_AUTO_TEST_CASE(a_delay_never_overflows) {
  constexpr auto longest = std::numeric_limits<int64_t>::max();
  // Overflow in a constant expression would not compile.
  static_assert(retry_policy{1, longest}.delay_ms(63) == int64_t{1} << 62);
  static_assert(retry_policy{1, longest}.delay_ms(64) == longest);
  static_assert(retry_policy{longest / 2, longest}.delay_ms(2) == longest - 1);
  static_assert(retry_policy{(longest / 2) + 1, longest}.delay_ms(2) == longest);
  BOOST_TEST((retry_policy{3, longest}.delay_ms(std::numeric_limits<uint64_t>::max()) == longest));
}

// The delays of emails and webhooks are stored in events, so they must not change.
BOOST_AUTO_TEST_CASE(the_delays_are_those_that_earlier_releases_computed) {
  const auto released = [](int64_t delay_ms, int64_t longest_ms, uint32_t failures) {
    for (uint32_t i = 1; i < failures && delay_ms < longest_ms; ++i)
      delay_ms *= 2;
    return std::min(delay_ms, longest_ms);
  };
  for (const int64_t first_ms : {1, 3, 5, 50, 250, 500, 1'000, 2'000, 5'000, 60'000})
    for (const int64_t longest_ms : {1, 7, 1'000, 4'000, 30'000, 300'000, 3'600'000, 14'400'000})
      for (uint32_t failures = 0; failures < 70; ++failures)
        BOOST_REQUIRE_EQUAL((retry_policy{first_ms, longest_ms}.delay_ms(failures)),
                            released(first_ms, longest_ms, failures));
}
