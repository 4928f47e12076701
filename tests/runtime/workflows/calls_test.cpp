// Calls between entities, and from entities to effects.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/runtime/effects.hpp"
#include "tests/runtime/workflows/steps_application.hpp"

namespace {

using namespace std::chrono_literals;
using namespace steps;
namespace kit = touchline::testing;

constexpr uint64_t seeds = 6;

void dial(world& x, const std::string& fields) {
  BOOST_TEST_REQUIRE(x.ask<Dial>("key: 'a' " + fields).has_value());
  x.settle();
}

BOOST_AUTO_TEST_CASE(a_caller_gets_each_reply_and_refusal_once) {
  for (uint64_t seed = 0; seed < seeds; ++seed) {
    world x{seed};
    for (const std::string how : {"hello", "refuse", "peek"})
      dial(x, "to: 'b' how: '" + how + "'");
    dial(x, "to: '' how: 'nobody'");
    x.run_for(2h);
    BOOST_TEST(x.log("a") == "hello=hello;refuse=CONFLICT;peek=hello;;nobody=INVALID_ARGUMENT;");
    BOOST_TEST(x.log("b") == "hello;");
    BOOST_TEST(x.problems() == "");
  }
}

BOOST_AUTO_TEST_CASE(a_cycle_of_calls_ends_although_every_step_crashes) {
  world x;
  x.crash({.times = kit::always});
  dial(x, "to: 'b' how: 'back'");
  BOOST_TEST(x.log("a") == "inner;back=inner;");
  BOOST_TEST(x.crashes() >= 5U);
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(a_deferred_call_is_answered_later_or_times_out_but_not_both) {
  for (const auto wait : {10min, 30min}) {
    world x;
    dial(x, "to: 'b' how: 'defer' timeout_minutes: 20");
    x.unload();
    x.run_for(wait);
    x.ask<Ask>("key: 'b' how: 'answer'").value();
    x.run_for(2h);
    BOOST_TEST(x.log("a") == (wait == 10min ? "defer=late;" : "defer=DEADLINE_EXCEEDED;"));
    BOOST_TEST(x.problems() == "");
  }
}

BOOST_AUTO_TEST_CASE(a_deleted_entity_gives_its_last_reply_and_refuses_all_other_calls) {
  for (uint64_t seed = 0; seed < seeds; ++seed) {
    world x{seed};
    if (seed == 0)
      x.crash({.times = kit::always});
    dial(x, "to: 'b' how: 'defer' timeout_minutes: -1");
    dial(x, "to: 'b' how: 'delete' timeout_minutes: -1");
    dial(x, "to: 'b' how: 'mixed' extra: 1 timeout_minutes: -1");
    dial(x, "to: 'b' how: 'peek' timeout_minutes: -1");
    BOOST_TEST(x.log("a")
               == "delete=delete;defer=NOT_FOUND;mixed=NOT_FOUND;mixed=NOT_FOUND;peek=NOT_FOUND;");
    BOOST_TEST(x.problems() == "");
  }
}

BOOST_AUTO_TEST_CASE(the_retry_of_a_dead_letter_completes_the_call_on_either_side) {
  for (const auto* how : {"throw", "fragile"}) {
    world x;
    dial(x, fmt::format("to: 'b' how: '{}'", how));
    BOOST_TEST(x.log("a") == "");
    x.deploy({.is_fixed = true});
    BOOST_TEST(x.retry(x.dead_letters().at(0)).has_value());
    x.run_for(2h);
    BOOST_TEST(x.log("a") == fmt::format("{0}={0};", how));
    BOOST_TEST(x.dead_letters().empty());
  }
}

BOOST_AUTO_TEST_CASE(an_operator_can_end_a_call_that_will_never_be_answered) {
  world x;
  dial(x, "to: 'b' how: 'throw' timeout_minutes: -1");
  BOOST_TEST(x.ask<touchline::EffectsFail>("kind: 'peer' key: 'a' call: 1").has_value());
  BOOST_TEST(x.log("a") == "throw=CONFLICT;");
}

BOOST_AUTO_TEST_CASE(an_undeclared_call_and_too_many_calls_are_refused) {
  world x;
  const auto undeclared = x.ask<Dial>("key: 'a' how: 'undeclared'");
  BOOST_TEST_REQUIRE(!undeclared);
  BOOST_TEST(undeclared.error().text.find("`calls`") != std::string::npos);
  const auto many
    = x.ask<Dial>(fmt::format("key: 'a' to: 'b' extra: {}", touchline::max_open_calls));
  BOOST_TEST_REQUIRE(!many);
  BOOST_TEST(many.error().code == touchline::TOO_LARGE);
  BOOST_TEST(x.log("b") == "");
}

BOOST_AUTO_TEST_CASE(an_effect_backs_off_with_one_key_and_the_next_call_gets_another) {
  world x;
  std::vector<int64_t> minutes;
  std::vector<std::string> keys;
  x.fake<Pay>([&, began_ms = x.now_ms()](const Pay&, const touchline::effect_attempt& attempt) {
    minutes.push_back((x.now_ms() - began_ms) / 60'000);
    keys.push_back(attempt.idempotency_key);
    if (keys.size() < 5)
      throw std::runtime_error{"not UTF-8: \xff"};
    return text_of("paid");
  });
  dial(x, "how: 'pay'");
  x.run_for(1h);
  BOOST_TEST(minutes == (std::vector<int64_t>{0, 1, 3, 7, 11}), boost::test_tools::per_element());
  dial(x, "how: 'pay'");
  BOOST_TEST(std::ranges::count(keys, keys.at(0)) == 5);
  BOOST_TEST(x.log("a") == "pay=paid;pay=paid;");
}

BOOST_AUTO_TEST_CASE(a_slow_effect_meets_its_limits_and_holds_up_no_other) {
  world x;
  int attempts = 0;
  x.fake<Print>([&](const auto&, const auto&) { return text_of(std::to_string(++attempts)); },
                {.delay = 2h});
  dial(x, "how: 'print' extra: 2");
  dial(x, "how: 'pay'");
  BOOST_TEST(x.log("a") == "print=OVERLOADED;pay=done;");
  BOOST_TEST(attempts == 1);
  x.run_for(10h);
  BOOST_TEST(attempts == 4);
  BOOST_TEST(x.log("a")
             == "print=OVERLOADED;pay=done;print=DEADLINE_EXCEEDED;print=DEADLINE_EXCEEDED;");
}

BOOST_AUTO_TEST_CASE(an_effect_is_not_retried_after_its_timeout_or_its_callers_deletion) {
  for (const auto is_deleted : {false, true}) {
    world x;
    int attempts = 0;
    x.fake<Pay>(
      [&](const auto&, const auto&) { return touchline::try_again(std::to_string(++attempts)); });
    dial(x, "how: 'pay' timeout_minutes: 2");
    if (is_deleted)
      x.ask<Ask>("key: 'a' how: 'delete'").value();
    x.run_for(1h);
    BOOST_TEST(attempts == (is_deleted ? 1 : 2));
    BOOST_TEST(x.log("a") == (is_deleted ? "" : "pay=DEADLINE_EXCEEDED;"));
  }
}

BOOST_AUTO_TEST_CASE(a_refusal_is_recorded_whatever_bytes_its_text_has) {
  world x;
  x.fake<Pay>([](const auto&, const auto&) {
    return touchline::refuse(touchline::FORBIDDEN, std::string(9'000, '\xe4'));
  });
  x.ask<Begin>("key: 'j' script: 'saga'").value();
  x.unload();
  BOOST_TEST(x.job() == "FORBIDDEN");
  BOOST_TEST(x.log("a") == "reserve;release;");
  BOOST_TEST(x.problems() == "");
}

} // namespace
