// The test kit's fakes, crashes and views of workflows, on the booking example with planted bugs.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "examples/booking/application.hpp"
#include "messages/runtime/effects.hpp"
#include "touchline/testing.hpp"

#include <fmt/format.h>

#include <ctime>
#include <set>

namespace {

using namespace std::chrono_literals;
using namespace booking;
using namespace touchline::testing;
using touchline::number_of;

constexpr simulation_options calm{.faults = false};

/// Stands for a new version of the program.
bool has_extra_step = false;
int real_attempts = 0;
int loop_steps = 0;

/// The key chooses a bug.
task<> flawed_book(workflow_for<Hold>& w, Hold hold) {
  const auto release = make<Release>({.show = hold.show(), .booking = hold.booking()});
  if (has_extra_step)
    co_await w.sleep(1s);
  if (w.key() == "clock-in-timeout")
    co_await w.call(release, 1h + std::chrono::seconds{std::abs(std::time(nullptr))});
  for (int i = 0; w.key() == "long" && i < 600; ++i, ++loop_steps)
    co_await w.call(release);
  co_await book(w, std::move(hold));
  if (w.key() == "clock-after-reply")
    w.status().set_cents(std::time(nullptr));
}

template <class Message>
result_of_call<Message> real_effect(const Message&, const effect_attempt&) {
  ++real_attempts;
  return {};
}

touchline::application flawed_application() {
  touchline::application app{"flawed-booking", booking_messages()};
  add_lists(app);
  return app.entity<show>()
    .query<GetSpending>(add_up_spending)
    .workflow<flawed_book>({.expire_after = 240h,
                            .cancelled_by = number_of<Cancel>,
                            .cancel_timeout = touchline::no_timeout})
    .effect<Charge>(real_effect<Charge>, {.longest_delay = 6h})
    .effect<Refund>(real_effect<Refund>)
    .schedule("new-year", Refund{}, "0 0 1 1 *")
    .setting("region", {.default_value = "north"})
    .setting("key");
}

struct office : simulation {
  explicit office(uint64_t seed = 1, simulation_options options = calm)
    : simulation{flawed_application(), seed, options} {
    ask<OpenShow>("show: 's' seats: 1000 cents: 100 hold_seconds: 86400").value();
  }

  void fake_payments(const fake_options& options = {}) {
    fake<Charge>(
      [this](const Charge&, const effect_attempt& attempt) {
        attempts.push_back(attempt.number);
        keys.insert(attempt.idempotency_key);
        return Receipt{};
      },
      options);
    fake<Refund>([this](const Refund&, const effect_attempt&) {
      ++refunds;
      return result_of_call<Refund>{};
    });
  }

  void hold(const std::string& key = "b") {
    ask<Hold>("show: 's' seats: 1 booking: '" + key + "'").value();
  }

  sent<Pay> hold_and_pay(const std::string& key = "b") {
    hold(key);
    return send<Pay>("booking: '" + key + "'");
  }

  bool is_at(workflow_stage stage) { return progress("booking/b").stage == stage; }
  std::string problems() { return fmt::format("{}", fmt::join(finish(), "\n")); }
  int64_t lines_with(std::string_view text) const { return std::ranges::count(trace(text), '\n'); }

  /// The numbers of the attempts that acted. A service without idempotency keys charges for each.
  std::vector<uint32_t> attempts;
  std::set<std::string> keys;
  int refunds = 0;
};

void check_has(const std::string& text, std::string_view part) {
  BOOST_TEST(text.find(part) != std::string::npos, text << " does not contain " << part);
}

} // namespace

BOOST_AUTO_TEST_SUITE(fakes)

BOOST_FIXTURE_TEST_CASE(an_effect_without_a_fake_is_reported_and_does_not_run, office) {
  BOOST_TEST(!wait(hold_and_pay()));
  check_has(problems(), "payment.charge was called, but has no fake. Call fake<Charge>");
  BOOST_TEST(real_attempts == 0);
}

BOOST_FIXTURE_TEST_CASE(attempts_fail_and_repeat_as_told, office) {
  fake_payments({.failures_before = 2, .failures_after = 1, .repeats = 1});
  BOOST_TEST(wait(hold_and_pay()).has_value());
  BOOST_TEST((attempts == std::vector<uint32_t>{3, 3, 4, 4}));
  BOOST_TEST(keys.size() == 1u);
  BOOST_TEST(problems() == "");
}

BOOST_FIXTURE_TEST_CASE(a_workflow_can_be_cancelled_during_a_slow_effect, office) {
  fake_payments({.delay = 20s});
  const auto payment = hold_and_pay();
  run_for(15s);
  BOOST_TEST(is_at(workflow_stage::running));
  BOOST_TEST(!is_answered(payment));
  BOOST_TEST(cancel("booking/b").has_value());
  BOOST_TEST(is_at(workflow_stage::running));
  run_for(1min);
  BOOST_TEST(is_at(workflow_stage::cancelled));
  BOOST_TEST(is_answered(payment));
  check_has(progress("booking/b").failure, "was cancelled");
  BOOST_TEST(refunds == 1);
  run_for(241h);
  BOOST_TEST(is_at(workflow_stage::expired));
  BOOST_TEST(problems() == "");
}

BOOST_FIXTURE_TEST_CASE(a_delay_beyond_the_timeout_loses_the_result, office) {
  fake_payments({.delay = 31s});
  const auto payment = hold_and_pay();
  run_for(45s);
  BOOST_TEST(attempts.size() == 2u);
  fake_payments();
  BOOST_TEST(wait(payment).has_value());
  BOOST_TEST(attempts.size() == 3u);
}

BOOST_FIXTURE_TEST_CASE(an_effect_that_always_fails_follows_its_backoff_through_skipped_time,
                        office) {
  fake_payments({.failures_after = always});
  const auto payment = hold_and_pay();
  run_for(72h);
  // 16 attempts in the first 2^15 seconds, and then one every six hours.
  BOOST_TEST(attempts.size() == 26u);
  BOOST_TEST(problems() == "");
  BOOST_TEST(!is_answered(payment));
}

BOOST_FIXTURE_TEST_CASE(operators_can_pause_list_retry_and_fail_effects, office) {
  fake_payments({.failures_after = always});
  pause_effect<Charge>();
  const auto payment = hold_and_pay();
  run_for(48h);
  BOOST_TEST(attempts.empty());
  resume_effect<Charge>();
  BOOST_TEST(!attempts.empty());
  run_for(1h);
  const auto before = attempts.size();
  BOOST_TEST(ask<touchline::EffectsRetry>("").value().retried() == 1u);
  BOOST_TEST(ask<touchline::EffectsList>("").value().calls().at(0).id() == "booking/b#2");
  BOOST_TEST(attempts.size() == before + 1);
  BOOST_TEST(ask<touchline::EffectsFail>("kind: 'booking' key: 'b' call: 2").has_value());
  BOOST_TEST(!wait(payment));
  BOOST_TEST(is_at(workflow_stage::failed));
  BOOST_TEST(problems() == "");
}

BOOST_FIXTURE_TEST_CASE(a_fake_gets_the_settings, office) {
  setting("key", "k1");
  fake<Charge>([](const Charge&, const effect_attempt& attempt) {
    return touchline::refuse(touchline::CONFLICT,
                             attempt.setting("region") + attempt.setting("key"));
  });
  BOOST_TEST(!wait(hold_and_pay()));
  BOOST_TEST(status<Booking>("booking/b").reason() == "northk1");
}

BOOST_FIXTURE_TEST_CASE(schedules_run_in_skipped_time, office) {
  fake_payments();
  run_for(2 * 365 * 24h);
  BOOST_TEST(problems() == "");
  BOOST_TEST(refunds == 2);
}

BOOST_AUTO_TEST_CASE(random_faults_expose_a_charge_without_its_key_and_settling_overcomes_them) {
  int double_charges = 0;
  std::string traces;
  for (uint64_t seed = 1; seed <= 12; ++seed) {
    office cluster{seed, {.nodes = seed % 10 == 0 ? 5U : seed % 10 == 1 ? 1U : 3U}};
    cluster.fake_payments();
    constexpr uint32_t bookings = 15;
    for (uint32_t i = 0; i < bookings; ++i)
      cluster.send<Hold>(fmt::format("show: 's' seats: 1 booking: 'b{}'", i));
    cluster.settle();
    for (uint32_t i = 0; i < bookings; ++i)
      cluster.send<Pay>(fmt::format("booking: 'b{}'", i));
    BOOST_TEST(cluster.state<show>("s").sold() == bookings, cluster.trace());
    BOOST_TEST(cluster.problems() == "");
    BOOST_TEST(cluster.keys.size() == bookings);
    double_charges += cluster.attempts.size() > bookings ? 1 : 0;
    traces += cluster.trace("attempt");
  }
  BOOST_TEST(double_charges >= 9);
  for (const auto* fault : {"acts again", "fails without acting", "loses its result", "is stopped"})
    check_has(traces, fault);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(crash_plans)

BOOST_AUTO_TEST_CASE(a_decision_is_lost_before_its_commit_and_kept_after_it) {
  for (const auto nodes : {1U, 3U})
    for (const auto point : {crash_point::before_commit, crash_point::after_commit}) {
      office cluster{1, {.nodes = nodes, .faults = false}};
      cluster.fake_payments();
      cluster.crash({.at = point, .entity = "booking", .message = number_of<Pay>});
      BOOST_TEST(cluster.wait(cluster.hold_and_pay()).has_value());
      BOOST_TEST(cluster.crashes() == 1u);
      BOOST_TEST(cluster.lines_with("gets booking.pay")
                 == (point == crash_point::before_commit ? 2 : 1));
      BOOST_TEST(cluster.trace().find("crashes") < cluster.trace().find("attempt 1"));
      BOOST_TEST(cluster.problems() == "");
    }
}

BOOST_AUTO_TEST_CASE(an_effect_is_repeated_unless_its_result_was_committed) {
  for (const auto point :
       {crash_point::after_effect, crash_point::before_commit, crash_point::after_commit}) {
    office cluster;
    cluster.fake_payments();
    cluster.crash({.at = point, .entity = "booking/b", .message = number_of<Charge>});
    BOOST_TEST(cluster.wait(cluster.hold_and_pay("other")).has_value());
    BOOST_TEST(cluster.crashes() == 0u);
    BOOST_TEST(cluster.wait(cluster.hold_and_pay()).has_value());
    BOOST_TEST(cluster.crashes() == 1u);
    BOOST_TEST(cluster.attempts.size() == (point == crash_point::after_commit ? 2u : 3u));
    BOOST_TEST(cluster.keys.size() == 2u);
  }
}

BOOST_AUTO_TEST_CASE(each_point_can_be_chosen_and_so_can_all) {
  // Five records of the booking and two of the show have two points each, and the charge has one.
  constexpr uint32_t points = 15;
  const auto crashes_with = [](crash_plan plan) {
    office cluster;
    cluster.fake_payments();
    cluster.crash(std::move(plan));
    BOOST_TEST(cluster.wait(cluster.hold_and_pay()).has_value());
    BOOST_TEST(cluster.problems() == "");
    BOOST_TEST(cluster.state<show>("s").sold() == 1u);
    return cluster.crashes();
  };
  for (uint32_t skip = 0; skip <= points; ++skip)
    BOOST_TEST(crashes_with({.skip = skip}) == (skip < points ? 1u : 0u));
  BOOST_TEST(crashes_with({.times = always}) == points);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(workflows)

BOOST_AUTO_TEST_CASE(many_messages_can_be_under_way) {
  office cluster{7, {}};
  const auto before_ms = cluster.now_ms();
  std::vector<sent<Hold>> holds;
  for (int i = 0; i < 150; ++i)
    holds.push_back(cluster.send<Hold>(fmt::format("show: 's' seats: 10 booking: 'b{}'", i)));
  BOOST_TEST(cluster.now_ms() == before_ms);
  BOOST_TEST(!cluster.is_answered(holds.front()));
  BOOST_TEST(std::ranges::count_if(holds, [&](auto x) { return cluster.wait(x).has_value(); })
             == 100);
  BOOST_TEST(cluster.state<show>("s").holds_size() == 100);
  BOOST_TEST(cluster.problems() == "");
}

BOOST_FIXTURE_TEST_CASE(an_unloaded_workflow_is_replayed_and_its_pause_can_be_ended, office) {
  fake_payments();
  BOOST_TEST(is_at(workflow_stage::not_started));
  hold();
  has_extra_step = true;
  unload();
  const auto payment = send<Pay>("booking: 'b'");
  check_has(progress("booking/b").paused, "but a sleep in this program");
  const auto letters = dead_letters();
  BOOST_TEST((letters.size() == 1 && !retry(letters[0])));
  has_extra_step = false;
  BOOST_TEST(letters.at(0).message == "entity.resume");
  BOOST_TEST(retry(letters[0]).has_value());
  BOOST_TEST(wait(payment).has_value());
  BOOST_TEST(dead_letters().empty());
  BOOST_TEST(!retry(letters[0]));
}

BOOST_AUTO_TEST_CASE(a_workflow_that_reads_the_clock_is_found) {
  for (const auto& [key, finding] :
       {std::pair{"clock-in-timeout", "different options of calls"},
        std::pair{"clock-after-reply", "the reply to show.sell, is not deterministic"}}) {
    office cluster;
    cluster.fake_payments();
    BOOST_TEST(cluster.wait(cluster.hold_and_pay(key)).has_value());
    BOOST_TEST(cluster.finish().size() == 1u);
    check_has(cluster.problems(), finding);
  }
}

BOOST_FIXTURE_TEST_CASE(a_long_workflow_is_not_replayed_at_every_step, office) {
  hold("long");
  BOOST_TEST(problems() == "");
  BOOST_TEST(loop_steps < 20 * 600);
}

BOOST_AUTO_TEST_CASE(a_seed_always_gives_the_same_readable_trace) {
  const auto trace_of = [](uint64_t seed) {
    office cluster{seed, {}};
    cluster.fake_payments();
    cluster.crash({.at = crash_point::after_effect});
    BOOST_TEST(cluster.wait(cluster.hold_and_pay()).has_value());
    return cluster.trace();
  };
  const auto text = trace_of(1);
  BOOST_TEST(trace_of(1) == text);
  BOOST_TEST(trace_of(2) != text);
  check_has(text, R"(booking/b gets booking.pay {booking: "b"}: is RUNNING, calls payment.charge)");
  check_has(text, "planned crash after the effect payment.charge at booking/b");
}

BOOST_FIXTURE_TEST_CASE(mistakes_in_a_test_are_refused, office) {
  BOOST_CHECK_THROW(fake<Sell>(real_effect<Sell>), std::invalid_argument);
  BOOST_CHECK_THROW(fake_payments({.repeats = always}), std::invalid_argument);
  BOOST_CHECK_THROW(fake_payments({.delay = -1s}), std::invalid_argument);
  BOOST_CHECK_THROW(setting("colour", "red"), std::invalid_argument);
  BOOST_CHECK_THROW(status<Show>("booking/b"), std::invalid_argument);
  BOOST_CHECK_THROW(progress("show/s"), std::invalid_argument);
  BOOST_CHECK_THROW(progress("booking"), std::invalid_argument);
  BOOST_CHECK_THROW(crash({.entity = "boking"}), std::invalid_argument);
  BOOST_CHECK_THROW(is_answered(sent<Pay>{}), std::invalid_argument);
}

BOOST_AUTO_TEST_SUITE_END()
