// Which calls need a trial run after a failure, and for how long.
#include <boost/test/unit_test.hpp>

#include "actors/runtime/supervision/crash_file.hpp"

namespace {

using touchline::actors::call_key;
using touchline::actors::crash_file;
using touchline::actors::failure_kind;
using touchline::actors::verdict;

constexpr call_key poison{10, 100, 1};
constexpr call_key same_entity{10, 200, 2};
constexpr call_key same_handler{20, 100, 3};
constexpr call_key unrelated{30, 300, 4};

bool needs_trial(const crash_file& file, const call_key& key) {
  return file.judge(key) == verdict::trial_run;
}

} // namespace

BOOST_AUTO_TEST_CASE(suspicion_spreads_from_the_entity_to_the_handler_and_then_expires) {
  crash_file file{{}, 1};
  file.add(poison, failure_kind::crashed, false);
  BOOST_TEST(needs_trial(file, same_entity));
  BOOST_TEST(!needs_trial(file, same_handler));
  file.add({40, 100, 5}, failure_kind::crashed, false);
  BOOST_TEST(needs_trial(file, same_handler));
  BOOST_TEST(!needs_trial(file, unrelated));
  file.age(touchline::actors::probation_ms);
  BOOST_TEST(!needs_trial(file, same_entity));
  BOOST_TEST(!needs_trial(file, same_handler));
  BOOST_TEST(needs_trial(file, poison));
  file.age(touchline::actors::suspect_lifetime_ms);
  BOOST_TEST(file.suspects().empty());
}

BOOST_AUTO_TEST_CASE(a_kill_casts_doubt_on_one_message_only) {
  crash_file file{{}, 1};
  file.add(poison, failure_kind::killed, false);
  BOOST_TEST(!needs_trial(file, same_entity));
  file.clear(poison);
  file.add(poison, failure_kind::killed, true);
  BOOST_TEST(needs_trial(file, poison));
  BOOST_TEST(!needs_trial(file, same_entity));
  file.add(poison, failure_kind::killed, true);
  BOOST_TEST((file.judge(poison) == verdict::rejected));
}

BOOST_AUTO_TEST_CASE(repeated_kills_cast_doubt_on_the_entity_and_the_handler) {
  crash_file file{{}, 1};
  file.add(poison, failure_kind::killed, false);
  file.add({10, 100, 7}, failure_kind::killed, false);
  BOOST_TEST(needs_trial(file, same_entity));
  BOOST_TEST(!needs_trial(file, same_handler));
  file.add({40, 100, 9}, failure_kind::killed, false);
  BOOST_TEST(needs_trial(file, same_handler));
}

BOOST_AUTO_TEST_CASE(a_load_that_has_failed_is_not_tried_again_at_once) {
  constexpr call_key load{10, 0, 0};
  crash_file file{{}, 1};
  file.add(load, failure_kind::contained, false);
  BOOST_TEST((file.judge(load) == verdict::rejected));
  file.age(touchline::actors::probation_ms);
  BOOST_TEST(needs_trial(file, load));
}

BOOST_AUTO_TEST_CASE(another_build_gets_a_trial_run_of_its_own) {
  crash_file crashed{{}, 1};
  crashed.add(poison, failure_kind::crashed, true);
  BOOST_TEST((crashed.judge(poison) == verdict::rejected));
  crash_file corrected{{}, 2};
  corrected.merge(crashed.suspects().front());
  BOOST_TEST(needs_trial(corrected, poison));
}

BOOST_AUTO_TEST_CASE(one_failing_handler_does_not_push_out_the_others) {
  crash_file file{{}, 1};
  file.add(unrelated, failure_kind::crashed, false);
  for (uint64_t entity = 1'000; entity < 3'000; entity += 2) {
    file.age(1);
    file.add({entity, 100, 1}, failure_kind::contained, false);
  }
  BOOST_TEST(file.suspects().size() == touchline::actors::max_suspects);
  BOOST_TEST(needs_trial(file, unrelated));
}
