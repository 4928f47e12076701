// The event loop and its timers, without a node.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/event_loop.hpp"
#include "actors/runtime/supervision/handler_guard.hpp"

#include <caf/actor_system_config.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/init_global_meta_objects.hpp>
#include <caf/send.hpp>

#include <atomic>
#include <future>
#include <string>
#include <thread>

namespace {

using namespace std::chrono_literals;
using touchline::actors::at_end_of_turn;
using touchline::actors::event_loop;
using touchline::actors::timer_queue;
using touchline::actors::turn_stage;

constexpr timer_queue::time_point start{1h};

struct loop_config : caf::actor_system_config {
  explicit loop_config(size_t workers) {
    caf::core::init_global_meta_objects();
    set("caf.scheduler.max-threads", workers);
    load<event_loop>();
  }
};

template <class T>
bool arrives(std::promise<T>& promise) {
  return promise.get_future().wait_for(60s) == std::future_status::ready;
}

/// Runs one handler, which waits for `released`.
class blocked_entity final : public caf::event_based_actor,
                             public touchline::actors::runs_handlers {
public:
  blocked_entity(caf::actor_config& config, touchline::actors::handler_guard* guard,
                 std::shared_future<void> released, std::atomic<size_t>* started)
    : event_based_actor{config},
      guard_{guard},
      released_{std::move(released)},
      started_{started} {}

  caf::behavior make_behavior() override {
    touchline::actors::handler_guard::run(guard_, {"team/en/a", {}}, [this] {
      ++*started_;
      released_.wait();
    });
    return {};
  }

  void handler_timed_out(const std::string& /*why*/, bool /*while_loading*/) override {}

private:
  touchline::actors::handler_guard* guard_;
  std::shared_future<void> released_;
  std::atomic<size_t>* started_;
};

} // namespace

BOOST_AUTO_TEST_CASE(timers_fire_in_order_and_never_early) {
  timer_queue timers;
  std::string fired;
  timers.add(start, start + 20ms, caf::make_action([&] { fired += 'b'; }), {});
  timers.add(start, start + 10ms, caf::make_action([&] { fired += 'a'; }), {});
  BOOST_TEST(timers.take_due(start + 10ms - 1ns).empty());
  for (auto& timer : timers.take_due(start + 20ms))
    timer.action.run();
  BOOST_TEST(fired == "ab");
  BOOST_TEST((timers.next_wake() == timer_queue::time_point::max()));
}

BOOST_AUTO_TEST_CASE(timers_that_are_due_close_together_share_a_wake_up) {
  timer_queue timers;
  for (const auto delay : {40ms, 44ms, 1'000ms})
    timers.add(start, start + delay, caf::make_action([] {}), {});
  BOOST_TEST((timers.next_wake() == start + 45ms));
  BOOST_TEST(timers.take_due(timers.next_wake()).size() == 2U);
  BOOST_TEST((timers.next_wake() == start + 1'010ms));
}

BOOST_AUTO_TEST_CASE(a_timer_can_be_set_so_that_it_is_not_late) {
  for (const auto limit : {1ms, 8ms, 50ms, 89ms, 90ms, 91ms, 400ms, 60'000ms}) {
    timer_queue timers;
    const auto delay = timer_queue::delay_to_fire_within(limit);
    timers.add(start, start + delay, caf::make_action([] {}), {});
    BOOST_TEST((timers.next_wake() <= start + limit));
    BOOST_TEST((timers.next_wake() > start + limit - 1us));
  }
}

BOOST_AUTO_TEST_CASE(cancelled_timers_do_not_pile_up) {
  timer_queue timers;
  timers.add(start, start + 1h, caf::make_action([] {}), {});
  for (int i = 0; i < 10'000; ++i) {
    auto action = caf::make_action([] {});
    timers.add(start, start + 1h, action, {});
    action.dispose();
    timers.take_due(start);
  }
  BOOST_TEST(timers.size() < 2'000U);
  BOOST_TEST((timers.next_wake() == start + 1h + 10ms));
}

BOOST_AUTO_TEST_CASE(output_follows_the_handler_and_its_proposals) {
  std::string steps;
  std::promise<void> done;
  loop_config config{1};
  caf::actor_system system{config};
  system.spawn([&] {
    at_end_of_turn(turn_stage::output, [&] {
      steps += " output";
      done.set_value();
    });
    at_end_of_turn(turn_stage::propose, [&] { steps += " propose"; });
    steps += "handler";
  });
  BOOST_TEST_REQUIRE(arrives(done));
  BOOST_TEST(steps == "handler propose output");
}

BOOST_AUTO_TEST_CASE(a_spare_worker_takes_over_from_a_handler_that_blocks) {
  std::promise<void> other_ran;
  std::promise<bool> outcome;
  loop_config config{2};
  caf::actor_system system{config};
  system.spawn([&] {
    system.spawn([&] { other_ran.set_value(); });
    outcome.set_value(arrives(other_ran));
  });
  BOOST_TEST(outcome.get_future().get());
}

BOOST_AUTO_TEST_CASE(a_spare_worker_also_takes_over_when_it_is_already_polling) {
  std::promise<void> fired;
  std::promise<void> other_ran;
  std::promise<void> step_ran;
  std::promise<bool> outcome;
  loop_config config{2};
  caf::actor_system system{config};
  system.spawn([&] {
    // The spare worker fires this timer. The pauses let it go back to polling.
    system.clock().schedule(system.clock().now() + 1ms,
                            caf::make_action([&] { fired.set_value(); }));
    auto took_over = arrives(fired);
    std::this_thread::sleep_for(50ms);
    system.spawn([&] { other_ran.set_value(); });
    took_over = took_over && arrives(other_ran);
    std::this_thread::sleep_for(50ms);
    at_end_of_turn(turn_stage::output, [&] { step_ran.set_value(); });
    outcome.set_value(took_over && arrives(step_ran));
  });
  BOOST_TEST(outcome.get_future().get());
}

BOOST_AUTO_TEST_CASE(timers_fire_while_the_only_worker_blocks) {
  std::promise<void> fired;
  std::promise<bool> outcome;
  loop_config config{1};
  caf::actor_system system{config};
  system.spawn([&] {
    system.clock().schedule(system.clock().now() + 1ms,
                            caf::make_action([&] { fired.set_value(); }));
    outcome.set_value(arrives(fired));
  });
  BOOST_TEST(outcome.get_future().get());
}

BOOST_AUTO_TEST_CASE(other_actors_run_however_many_handlers_block) {
  using touchline::actors::max_replaced_workers;
  constexpr auto entities = max_replaced_workers + 20;
  const auto guard = touchline::actors::handler_guard::create({}, {});
  std::promise<void> release;
  std::promise<void> has_run;
  std::atomic<size_t> started = 0;
  {
    loop_config config{1};
    caf::actor_system system{config};
    const auto released = release.get_future().share();
    for (size_t i = 0; i < entities; ++i)
      system.spawn<blocked_entity>(guard.get(), released, &started);
    while (started < max_replaced_workers)
      std::this_thread::sleep_for(1ms);
    system.spawn([&has_run] { has_run.set_value(); });
    BOOST_TEST(arrives(has_run));
    BOOST_TEST(started == max_replaced_workers);
    release.set_value();
  }
  BOOST_TEST(started == entities);
}
