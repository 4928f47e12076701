// The test kit (touchline/testing.hpp), and named timers through it.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/runtime/operations.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/simulation/kit/test_cluster.hpp"
#include "tests/support/kit/kit_application.hpp"
#include "touchline/testing.hpp"

#include <fmt/format.h>

#include <cstdlib>
#include <set>

namespace {

using namespace std::chrono_literals;
using namespace touchline;
using testing::simulation;

constexpr testing::simulation_options no_faults{.faults = false};

/// TOUCHLINE_SEEDS=300 triples the number.
uint64_t seeds(uint64_t usual) {
  const auto* more = std::getenv("TOUCHLINE_SEEDS");
  return more ? std::max<uint64_t>(usual, usual * std::stoull(more) / 100) : usual;
}

/// Without the missing reply of flawed.provoke, which most of its flaws have as well.
std::vector<std::string> problems_of(simulation& cluster) {
  auto all = cluster.finish();
  std::erase_if(all, [](const std::string& x) {
    return x.starts_with("The handler of flawed.provoke gives no reply");
  });
  return all;
}

/// Runs a scenario with faults, once for each seed. Nothing may be wrong afterwards.
template <class Scenario>
void for_seeds(uint64_t count, Scenario scenario, testing::simulation_options options = {}) {
  for (uint64_t seed = 1; seed <= seeds(count); ++seed)
    BOOST_TEST_CONTEXT("seed " << seed) {
      simulation cluster{kit::application(), seed, options};
      scenario(cluster);
      for (const auto& problem : problems_of(cluster))
        BOOST_ERROR(problem);
    }
}

void check_contains(const std::string& text, std::string_view part) {
  BOOST_TEST(text.find(part) != std::string::npos, text << " does not contain " << part);
}

std::string only_problem(simulation& cluster) {
  const auto problems = problems_of(cluster);
  BOOST_TEST(problems.size() == 1u, fmt::format("problems: {}", fmt::join(problems, " | ")));
  return problems.empty() ? "" : problems.front();
}

template <class Action>
std::string invalid_argument_of(Action action) {
  try {
    action();
  } catch (const std::invalid_argument& x) {
    return x.what();
  }
  return "no exception";
}

template <class Reply>
ErrorCode code_of(const tl::expected<Reply, refusal>& x) {
  return x ? OK : x.error().code;
}

kit::Provoke provoke(kit::Flaw flaw, kit::Place place) {
  kit::Provoke x;
  x.set_key("x");
  x.set_flaw(flaw);
  x.set_place(place);
  return x;
}

void set(simulation& cluster, const std::string& timers) {
  BOOST_TEST(code_of(cluster.ask<kit::Set>("key: 'x' " + timers)) == OK);
}

/// The names of the timers that have fired, in order.
std::string fired(simulation& cluster) {
  std::string names;
  const auto state = cluster.state<kit::alarm>("x");
  for (const auto& x : state.history())
    names += (names.empty() ? "" : ",") + x.fired();
  BOOST_TEST(cluster.state<kit::counter>("x").total() == state.history_size());
  return names;
}

kit::Set many_timers(size_t count, int64_t after_ms) {
  kit::Set x;
  x.set_key("x");
  for (size_t i = 0; i < count; ++i) {
    auto& timer = *x.add_timer();
    timer.set_name(fmt::format("t{}", i));
    timer.set_after_ms(after_ms);
  }
  return x;
}

void transfer(simulation& cluster) {
  BOOST_TEST(cluster.ask(kit::add("ann", 500)).value().total() == 500);
  BOOST_TEST(code_of(cluster.ask<kit::Give>("key: 'ann' to: 'bob' amount: 200")) == OK);
  BOOST_TEST(cluster.ask<kit::Add>("key: 'ann' amount: 1").value().total() == 301);
  BOOST_TEST(cluster.ask<kit::Get>("key: 'bob'").value().total() == 200);
  BOOST_TEST(cluster.state<kit::counter>("ann").total() == 301);
}

/// Three commands on the kit's internal cluster, which counts its faults.
struct short_run {
  explicit short_run(uint64_t seed, testing::simulation_options options = {}) {
    const simulation installs{kit::application(), seed, no_faults};
    simulated::test_cluster cluster{seed, options};
    for (const auto* key : {"ann", "bob", "ann"})
      BOOST_TEST(cluster.ask(*catalogue_data::find(number_of<kit::Add>), kit::add(key, 1)).ok());
    if (const auto* faults = cluster.faults()) {
      crashes = faults->crashes();
      cuts = faults->cuts();
      losses = faults->losses();
    }
    BOOST_TEST(cluster.finish().empty());
    trace = cluster.trace();
  }

  uint64_t crashes = 0;
  uint64_t cuts = 0;
  uint64_t losses = 0;
  uint64_t trace = 0;
};

} // namespace

BOOST_AUTO_TEST_SUITE(requests)

BOOST_AUTO_TEST_CASE(commands_and_messages_take_effect_once_through_faults) {
  for_seeds(30, transfer);
  for_seeds(5, transfer, {.nodes = 1});
  for_seeds(5, transfer, {.nodes = 5});
  for_seeds(1, transfer, no_faults);
}

BOOST_AUTO_TEST_CASE(a_refused_command_does_not_take_effect_later) {
  for_seeds(20, [](simulation& cluster) {
    for (int64_t round = 1; round <= 3; ++round) {
      const auto text = fmt::format("key: 'ann' to: 'bob' amount: {}", round);
      BOOST_TEST(code_of(cluster.ask<kit::Give>(text)) == CONFLICT);
      BOOST_TEST(cluster.ask(kit::add("ann", 1)).value().total() == round);
    }
    cluster.run_for(10s);
    BOOST_TEST(cluster.state<kit::counter>("bob").total() == 0);
  });
}

BOOST_AUTO_TEST_CASE(a_handler_may_refuse_with_a_code_that_is_otherwise_retried) {
  for_seeds(3, [](simulation& cluster) {
    BOOST_TEST(cluster.ask(provoke(kit::BUSY, kit::EVENT)).error().text == "Closed for lunch.");
  });
}

BOOST_AUTO_TEST_CASE(a_deferred_answer_is_waited_for) {
  for_seeds(5, [](simulation& cluster) {
    const auto start_ms = cluster.now_ms();
    BOOST_TEST(cluster.ask<kit::Wait>("key: 'x' after_ms: 86400000").error().text == "Time is up.");
    BOOST_TEST(cluster.now_ms() >= start_ms + 86'400'000);
    check_contains(cluster.ask<kit::Wait>("key: 'x'").error().text, "deferred its answer");
  });
}

BOOST_AUTO_TEST_CASE(a_later_answer_of_the_wrong_type_is_not_given) {
  simulation cluster{kit::application(), 1, no_faults};
  BOOST_TEST(!cluster.ask<kit::Wait>("key: 'x' after_ms: 10 is_mistyped: true"));
  check_contains(only_problem(cluster), "alarm.wait answers with AlarmEvent");
}

BOOST_AUTO_TEST_CASE(a_message_from_outside_needs_the_key_of_its_first_receiver) {
  simulation cluster{kit::application(), 1, no_faults};
  check_contains(cluster.ask<kit::Wait>("second: 'x' after_ms: 10").error().text,
                 "identifies its receiver. Fill in every field of {key}");
}

BOOST_AUTO_TEST_CASE(a_short_test_has_faults) {
  uint64_t with_cuts = 0;
  uint64_t with_losses = 0;
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    const short_run run{seed};
    BOOST_TEST(run.crashes > 0u);
    with_cuts += run.cuts > 0 ? 1 : 0;
    with_losses += run.losses > 0 ? 1 : 0;
  }
  BOOST_TEST_MESSAGE(with_cuts << " seeds with cuts, " << with_losses << " with lost disks");
  BOOST_TEST(with_cuts >= 5u);
  BOOST_TEST(with_losses >= 2u);
  BOOST_TEST(short_run(1, no_faults).crashes == 0u);
}

BOOST_AUTO_TEST_CASE(the_same_seed_gives_the_same_run) {
  std::set<uint64_t> traces;
  for (uint64_t seed = 1; seed <= 4; ++seed) {
    const auto trace = short_run{seed}.trace;
    BOOST_TEST(short_run{seed}.trace == trace);
    traces.insert(trace);
  }
  BOOST_TEST(traces.size() == 4u);
}

BOOST_AUTO_TEST_CASE(run_for_advances_the_time_exactly) {
  for_seeds(3, [](simulation& cluster) {
    for (const auto time : {0ms, 1ms, 700ms, 5'000ms, 10 * 365 * 86'400'000ms}) {
      const auto before = cluster.now_ms();
      cluster.run_for(time);
      BOOST_TEST(cluster.now_ms() - before == time.count());
    }
  });
}

BOOST_AUTO_TEST_CASE(mistakes_in_a_test_are_named) {
  simulation cluster{kit::application(), 1, no_faults};
  check_contains(invalid_argument_of([&] { (void)cluster.ask<kit::Add>("amuont: 1"); }), "amuont");
  check_contains(invalid_argument_of([&] { cluster.run_for(-1ms); }), "-1 ms");
  check_contains(invalid_argument_of([] { simulation(kit::application(), 1, {.nodes = 2}); }),
                 "1, 3 or 5");
  check_contains(invalid_argument_of([] {
                   simulation(application{"other", kit_messages()}, 1);
                 }),
                 "already runs the application kit");
  struct unregistered : kit::counter {
    using state = kit::Alarm;
  };
  check_contains(invalid_argument_of([&] { cluster.state<unregistered>("x"); }), ".entity<");
  check_contains(cluster.ask<kit::Add>("amount: 1").error().text, "{key}");
  BOOST_TEST(cluster.finish().empty());
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(defects)

BOOST_AUTO_TEST_CASE(each_source_of_nondeterminism_is_found_in_decide_and_apply) {
  for (int i = kit::STATIC_COUNTER; i <= kit::PAST_2025; ++i)
    for (const auto place : {kit::EVENT, kit::APPLY})
      BOOST_TEST_CONTEXT(kit::Flaw_Name(i) << " in " << kit::Place_Name(place)) {
        simulation cluster{kit::application(), 1, no_faults};
        BOOST_TEST(code_of(cluster.ask(provoke(static_cast<kit::Flaw>(i), place))) == OK);
        check_contains(
          only_problem(cluster),
          place == kit::EVENT
            ? R"(`decide` of "flawed" for flawed.provoke is not deterministic)"
            : R"(`apply` of "flawed" for the event kit.FlawedEvent (computed) is not)");
      }
}

BOOST_AUTO_TEST_CASE(each_part_of_a_decision_is_compared) {
  for (auto [place, words] :
       {std::pair{kit::EVENT, "different events"}, std::pair{kit::MESSAGE, "different messages"},
        std::pair{kit::TIMER, "different timers"}, std::pair{kit::ANSWER, "different answers"},
        std::pair{kit::TIMER_HANDLER, "for timer_fired"}}) {
    simulation cluster{kit::application(), 1};
    BOOST_TEST(code_of(cluster.ask(provoke(kit::TIME_IN_SECONDS, place))) == OK);
    check_contains(only_problem(cluster), words);
  }
}

BOOST_AUTO_TEST_CASE(global_state_that_changes_later_is_found) {
  simulation cluster{kit::application(), 1, no_faults};
  BOOST_TEST(code_of(cluster.ask(provoke(kit::GLOBAL, kit::EVENT))) == OK);
  ++kit::global_setting;
  check_contains(only_problem(cluster), "not deterministic");
}

BOOST_AUTO_TEST_CASE(correct_entities_are_not_accused) {
  for_seeds(2, [](simulation& cluster) {
    for (int place = kit::Place_MIN; place <= kit::Place_MAX; ++place)
      BOOST_TEST(code_of(cluster.ask(provoke(kit::NONE, static_cast<kit::Place>(place)))) == OK);
    // The state and the reply have a map, whose order differs between copies.
    for (int amount = 1; amount <= 12; ++amount)
      BOOST_TEST(cluster.ask(kit::add("ann", amount)).value().amounts_size() == amount);
  });
}

BOOST_AUTO_TEST_CASE(a_handler_that_throws_is_a_problem) {
  for (const auto place : {kit::EVENT, kit::APPLY}) {
    simulation cluster{kit::application(), 1};
    BOOST_TEST(code_of(cluster.ask(provoke(kit::THROWS, place))) == HANDLER_FAILED);
    check_contains(only_problem(cluster),
                   "flawed/x could not handle flawed.provoke: Out of cheese.");
  }
}

BOOST_AUTO_TEST_CASE(a_state_that_cannot_be_read_back_is_a_problem) {
  const google::protobuf::LogSilencer quiet;
  simulation cluster{kit::application(), 1, no_faults};
  BOOST_TEST(code_of(cluster.ask(provoke(kit::INVALID_TEXT, kit::APPLY))) == HANDLER_FAILED);
  check_contains(only_problem(cluster), "UTF-8");
}

BOOST_AUTO_TEST_CASE(an_endless_exchange_of_messages_is_a_problem) {
  simulation cluster{kit::application(), 1, {.nodes = 1, .faults = false}};
  BOOST_TEST(code_of(cluster.ask(provoke(kit::ENDLESS, kit::EVENT))) == OK);
  cluster.run_for(24h);
  check_contains(only_problem(cluster), "still busy");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(timers)

BOOST_AUTO_TEST_CASE(several_timers_fire_once_in_order_and_not_early) {
  for_seeds(20, [](simulation& cluster) {
    const auto start_ms = cluster.now_ms();
    set(cluster, "timer { name: 'a' after_ms: 7200000 } timer { name: 'b' after_ms: 60000 } "
                 "timer { name: 'c' after_ms: 864000000 }");
    BOOST_TEST(fired(cluster) == "");
    cluster.run_for(3h);
    BOOST_TEST_REQUIRE(fired(cluster) == "b,a");
    const auto late_ms = cluster.state<kit::alarm>("x").history(1).time_ms() - start_ms - 7'200'000;
    BOOST_TEST((late_ms >= 0 && late_ms < 30'000), late_ms);
    cluster.run_for(24h * 30);
    BOOST_TEST(fired(cluster) == "b,a,c");
  });
}

BOOST_AUTO_TEST_CASE(timers_with_the_same_time_fire_in_the_order_of_their_names) {
  for_seeds(20, [](simulation& cluster) {
    set(cluster, "timer { name: 'c' after_ms: 60000 } timer { name: 'a' after_ms: 60000 } "
                 "timer { name: 'b' after_ms: 60000 } timer { name: 'd' after_ms: 60001 }");
    cluster.run_for(1min);
    BOOST_TEST(fired(cluster) == "a,b,c,d");
  });
}

BOOST_AUTO_TEST_CASE(a_timer_restarts_itself) {
  for_seeds(5, [](simulation& cluster) {
    set(cluster, "timer { name: 'hourly' after_ms: 3600000 }");
    cluster.run_for(24h + 30min);
    BOOST_TEST(cluster.state<kit::alarm>("x").history_size() == 24);
    BOOST_TEST(cluster.state<kit::counter>("x").total() == 24);
  });
}

BOOST_AUTO_TEST_CASE(timers_in_the_past_fire_at_once) {
  for_seeds(10, [](simulation& cluster) {
    set(cluster, "timer { name: 'thrice' after_ms: 0 }");
    BOOST_TEST(fired(cluster) == "thrice,thrice,thrice");
    set(cluster, "timer { name: 'a' after_ms: -5000000 } timer { name: 'b' after_ms: -9000000 }");
    BOOST_TEST(fired(cluster) == "thrice,thrice,thrice,b,a");
  });
}

BOOST_AUTO_TEST_CASE(timers_can_be_cancelled_and_replaced) {
  for_seeds(10, [](simulation& cluster) {
    set(cluster, "timer { name: 'gone' after_ms: 600000 } timer { name: 'later' after_ms: 600000 } "
                 "timer { name: 'sooner' after_ms: 99000000 } timer { name: 'z' after_ms: 900000 } "
                 "timer { name: 'cancel z' after_ms: 900000 }");
    set(cluster,
        "timer { name: 'gone' } timer { name: 'unknown' } "
        "timer { name: 'later' after_ms: 7200000 } timer { name: 'sooner' after_ms: 1000 }");
    cluster.run_for(1h);
    BOOST_TEST(fired(cluster) == "sooner,cancel z");
    cluster.run_for(48h);
    BOOST_TEST(fired(cluster) == "sooner,cancel z,later");
  });
}

BOOST_AUTO_TEST_CASE(a_timer_that_is_moved_while_it_is_due_fires_only_before_the_move) {
  std::set<std::string> outcomes;
  for_seeds(20, [&outcomes](simulation& cluster) {
    set(cluster, "timer { name: 'a' after_ms: 1000 }");
    // The timer `mark` shows in the history when the move happened.
    set(cluster, "timer { name: 'a' after_ms: 3600000 } timer { name: 'mark' after_ms: -3600000 }");
    cluster.run_for(30min);
    const auto early = fired(cluster);
    BOOST_TEST((early == "mark" || early == "a,mark"), early);
    cluster.run_for(1h);
    BOOST_TEST(fired(cluster) == early + ",a");
    outcomes.insert(early);
  });
  BOOST_TEST(outcomes.size() == 2u);
}

BOOST_AUTO_TEST_CASE(a_failing_handler_becomes_a_dead_letter_and_blocks_no_other_timer) {
  for (uint64_t seed = 1; seed <= seeds(10); ++seed)
    BOOST_TEST_CONTEXT("seed " << seed) {
      simulation cluster{kit::application(), seed};
      set(cluster,
          "timer { name: 'refuse' after_ms: 60000 } timer { name: 'throw' after_ms: 60000 } "
          "timer { name: 'y' after_ms: 60000 } timer { name: 'z' after_ms: 120000 }");
      cluster.run_for(1h);
      BOOST_TEST(fired(cluster) == "y,z");
      const auto problems = cluster.finish();
      BOOST_TEST_REQUIRE(problems.size() == 2u);
      check_contains(problems[0], R"(the timer "refuse": Not now.)");
      check_contains(problems[1], R"(the timer "throw": The bell is broken.)");
    }
}

BOOST_AUTO_TEST_CASE(the_dead_letter_of_a_timer_can_be_retried) {
  const simulation installs{kit::application(), 1, no_faults};
  simulated::simulated_cluster cluster{{}};
  cluster.run_for(3 * simulated::second);
  const auto send
    = [&]<class Message>(const char* id, const Message& body, std::string letter = {}) {
        header head;
        head.to = "alarm/x";
        head.id = id;
        head.time_ms = cluster.calendar().now_ms();
        head.dead_letter = std::move(letter);
        cluster.send(1, head, number_of<Message>, std::make_shared<Message>(body),
                     [](const answer& x) { BOOST_TEST(x.ok(), x.text); });
        cluster.run_for(simulated::second);
      };
  auto timers = many_timers(1, 0);
  timers.mutable_timer(0)->set_name("refuse");
  send("first", timers);
  // A new timer of the same name is not affected by the retry.
  timers.mutable_timer(0)->set_after_ms(3'600'000);
  timers.set_repair(true);
  send("second", timers);
  const auto& disk = cluster.node(1).disk();
  DeadLetter letter;
  DeadlinePassed passed;
  BOOST_TEST_REQUIRE(letter.ParseFromString(disk.dead_letters({}, 1).value().at(0).bytes));
  BOOST_TEST_REQUIRE(passed.ParseFromString(letter.body()));
  send("retry/1", passed, letter.id());
  BOOST_TEST(nodes::read_state_of<kit::Alarm>(disk, "alarm/x").value().history_size() == 1);
  BOOST_TEST(disk.dead_letters({}, 1).value().empty());
  BOOST_TEST(disk.deadlines({}, 1).value().size() == 1u);
}

BOOST_AUTO_TEST_CASE(the_number_of_timers_is_limited) {
  simulation cluster{kit::application(), 1, no_faults};
  BOOST_TEST(code_of(cluster.ask(many_timers(max_timers + 1, 3'600'000))) == TOO_LARGE);
  BOOST_TEST(code_of(cluster.ask(many_timers(max_timers, 7'200'000))) == OK);
  BOOST_TEST(code_of(cluster.ask<kit::Set>("key: 'x' timer { name: 'a' after_ms: 1 }"))
             == TOO_LARGE);
  // Replacing a timer needs no room, and neither does restarting the one that fires.
  set(cluster, "timer { name: 't0' after_ms: 9000000 }");
  set(cluster, "timer { name: 'hourly' after_ms: 0 } timer { name: 't1' }");
  BOOST_TEST(fired(cluster) == "hourly");
  set(cluster, "timer { name: 'split' after_ms: 0 } timer { name: 't2' }");
  check_contains(only_problem(cluster), R"("split": An entity can have at most 1000 timers)");
}

BOOST_AUTO_TEST_CASE(the_name_of_a_timer_is_limited) {
  simulation cluster{kit::application(), 1, no_faults};
  auto x = many_timers(1, 0);
  x.mutable_timer(0)->set_name(std::string(max_timer_name_bytes + 1, 'n'));
  BOOST_TEST(code_of(cluster.ask(x)) == TOO_LARGE);
  x.mutable_timer(0)->mutable_name()->pop_back();
  BOOST_TEST(code_of(cluster.ask(x)) == OK);
  BOOST_TEST(fired(cluster) == x.timer(0).name());
  BOOST_TEST(cluster.finish().empty());
}

BOOST_AUTO_TEST_SUITE_END()
