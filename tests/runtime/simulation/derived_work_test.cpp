// Deadlines and standing effects, in an application that sees only the installed headers.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "derived_work_messages.hpp"
#include "tests/support/temporary_folder.hpp"
#include "touchline/effect_client.hpp"
#include "touchline/node.hpp"
#include "touchline/testing.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <stdexcept>
#include <thread>

namespace {

using namespace std::chrono_literals;
using namespace derived;
using namespace touchline;
using namespace touchline::testing;

constexpr simulation_options calm{.faults = false};
constexpr int64_t minute_ms = 60'000;
constexpr int64_t day_ms = 86'400'000;
constexpr uint64_t seeds_with_faults = 8;

struct lease {
  static constexpr std::string_view kind = "lease";
  using state = Lease;
  using event = LeaseEvent;
  using messages = message_list<Hold>;

  static decided<event> decide(const state&, const Hold& hold, const header&) {
    event held;
    held.set_held_until_ms(hold.until_ms());
    return decision<event>{}.record(held);
  }

  static int64_t deadline_ms(const state& present) { return present.until_ms(); }

  static decided<event> decide(const state& present, const deadline_passed& passed,
                               const header& head) {
    if (present.until_ms() == 0 || present.until_ms() > passed.deadline_ms || head.key() == "stuck")
      return decision<event>{};
    event ended;
    ended.mutable_expired()->set_deadline_ms(passed.deadline_ms);
    ended.mutable_expired()->set_handled_ms(head.time_ms);
    return decision<event>{}.record(ended);
  }

  static void apply(state& present, const event& change) {
    present.set_until_ms(change.held_until_ms());
    if (change.has_expired())
      *present.add_expiries() = change.expired();
  }
};

/// Some keys choose a mistake.
struct outbox {
  static constexpr std::string_view kind = "outbox";
  using state = Outbox;
  using event = OutboxEvent;
  using messages = message_list<Enqueue, Confirm, GetOutbox>;

  static decided<event> decide(const state& present, const GetOutbox&, const header&) {
    return decision<event>{}.answer_with(present);
  }

  static decided<event> decide(const state&, const Enqueue& message, const header&) {
    event change;
    *change.mutable_queued() = message;
    return decision<event>{}.record(change);
  }

  static decided<event> decide(const state&, const Confirm& message, const header&) {
    event change;
    *change.mutable_confirmed() = message;
    return decision<event>{}.record(change);
  }

  static void apply(state& present, const event& change) {
    auto& waiting = *present.mutable_waiting();
    if (change.has_queued())
      *waiting.Add() = change.queued();
    else if (!waiting.empty() && waiting[0].text() == change.confirmed().text())
      waiting.erase(waiting.begin());
  }

  static std::optional<standing_effect> wanted_effect(const state& present,
                                                      const std::string& key) {
    if (present.waiting().empty())
      return std::nullopt;
    if (key == "command")
      return standing_effect{Confirm{}};
    Deliver request;
    request.set_key(key);
    request.set_text(present.waiting(0).text());
    const auto due_ms = present.waiting(0).due_ms();
    if (due_ms == 0)
      return standing_effect{request};
    return standing_effect{request, [due_ms, key](int64_t now_ms, const clock_doubt&) {
                             if (key == "throws")
                               throw std::logic_error{"a faulty check"};
                             return now_ms >= due_ms;
                           }};
  }
};

/// The real effect. A mail server would be called before the confirmation.
result_of_call<Deliver> deliver(const Deliver& request, const effect_attempt& attempt) {
  Confirm done;
  done.set_key(request.key());
  done.set_text(request.text());
  // With a new id each time, a plan that crashes at every new step would never let it through.
  return client_of(attempt).ask(done, "confirm-" + request.text());
}

application derived_application() {
  application app{"derived", derived_work_messages()};
  return app.entity<lease>().entity<outbox>().effect<Deliver>(deliver);
}

struct world : simulation {
  explicit world(uint64_t seed = 1, simulation_options options = calm)
    : simulation{derived_application(), seed, options} {}

  void hold(const std::string& key, int64_t until_ms) {
    ask<Hold>("key: '" + key + "' until_ms: " + std::to_string(until_ms)).value();
  }

  void enqueue(const std::string& key, const std::string& text, int64_t due_ms = 0) {
    ask<Enqueue>("key: '" + key + "' text: '" + text + "' due_ms: " + std::to_string(due_ms))
      .value();
  }

  void watch_deliveries(const fake_options& options = {}) {
    fake<Deliver>(
      [this](const Deliver& request, const effect_attempt& attempt) {
        delivered_ms[request.text()].push_back(now_ms());
        return deliver(request, attempt);
      },
      options);
  }

  std::string problems() {
    std::string all;
    for (const auto& x : finish())
      all += x + '\n';
    return all;
  }

  void check_reports(std::string_view part) {
    const auto all = problems();
    BOOST_TEST(all.find(part) != std::string::npos, all << " does not contain " << part);
  }

  /// The times of all attempts, by text.
  std::map<std::string, std::vector<int64_t>> delivered_ms;
};

/// Three leases, of which one is extended and one released.
void check_leases(world& x) {
  const auto first_ms = x.now_ms() + day_ms;
  for (const auto* key : {"kept", "extended", "released"})
    x.hold(key, first_ms);
  x.hold("extended", first_ms + 2 * day_ms);
  x.hold("released", 0);
  x.unload();
  x.run_for(48h);
  BOOST_TEST(x.state<lease>("extended").expiries_size() == 0);
  x.run_for(48h);
  for (const auto& [key, due_ms] :
       {std::pair{"kept", first_ms}, std::pair{"extended", first_ms + 2 * day_ms}}) {
    const auto ended = x.state<lease>(key);
    BOOST_TEST_REQUIRE(ended.expiries_size() == 1);
    BOOST_TEST(ended.expiries(0).deadline_ms() == due_ms);
    BOOST_TEST(ended.expiries(0).handled_ms() >= due_ms);
    BOOST_TEST(ended.expiries(0).handled_ms() < due_ms + 2 * minute_ms);
  }
  BOOST_TEST(x.state<lease>("released").expiries_size() == 0);
  BOOST_TEST(x.problems() == "");
}

/// One text for now, and two that are due in the middle of a long wait.
void check_outbox(world& x) {
  const auto start_ms = x.now_ms();
  const std::map<std::string, int64_t> later{{"b", start_ms + day_ms},
                                             {"c", start_ms + 3 * day_ms}};
  x.watch_deliveries();
  x.enqueue("ann", "a");
  for (const auto& [text, due_ms] : later)
    x.enqueue("ann", text, due_ms);
  BOOST_TEST(x.state<outbox>("ann").waiting_size() == 2);
  x.unload();
  x.run_for(240h);
  BOOST_TEST(x.state<outbox>("ann").waiting_size() == 0);
  for (const auto& [text, due_ms] : later) {
    BOOST_TEST_REQUIRE(!x.delivered_ms[text].empty());
    BOOST_TEST(x.delivered_ms[text].front() >= due_ms);
    BOOST_TEST(x.delivered_ms[text].back() < due_ms + 5 * minute_ms);
  }
  BOOST_TEST(x.problems() == "");
}

void check_with_faults(void (*check)(world&)) {
  for (uint64_t seed = 1; seed <= seeds_with_faults; ++seed)
    BOOST_TEST_CONTEXT("seed " << seed) {
      world x{seed, {}};
      check(x);
    }
}

void check_with_crashes(void (*check)(world&)) {
  for (const uint32_t nodes : {1U, 3U})
    BOOST_TEST_CONTEXT(nodes << " nodes") {
      world x{1, {.nodes = nodes, .faults = false}};
      x.crash({.times = always});
      check(x);
      BOOST_TEST(x.crashes() > 0U);
    }
}

} // namespace

BOOST_AUTO_TEST_SUITE(deadlines)

BOOST_AUTO_TEST_CASE(follow_the_state_and_pass_once_despite_faults) {
  check_with_faults(check_leases);
}

BOOST_AUTO_TEST_CASE(survive_a_restart_or_failover_at_every_step) {
  check_with_crashes(check_leases);
}

BOOST_FIXTURE_TEST_CASE(a_time_before_1970_has_passed, world) {
  hold("a", -1);
  BOOST_TEST(state<lease>("a").expiries_size() == 1);
  BOOST_TEST(problems() == "");
}

BOOST_FIXTURE_TEST_CASE(one_that_its_handler_does_not_move_is_reported, world) {
  hold("stuck", now_ms());
  check_reports("a deadline or standing effect that stays due");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(standing_effects)

BOOST_FIXTURE_TEST_CASE(run_once_for_each_piece_of_work_when_it_is_due, world) {
  check_outbox(*this);
  for (const auto* text : {"a", "b", "c"})
    BOOST_TEST(delivered_ms[text].size() == 1U);
}

BOOST_AUTO_TEST_CASE(finish_their_work_despite_faults) {
  check_with_faults(check_outbox);
}

BOOST_AUTO_TEST_CASE(survive_a_restart_or_failover_at_every_step) {
  check_with_crashes(check_outbox);
}

BOOST_FIXTURE_TEST_CASE(each_run_is_retried_until_it_succeeds, world) {
  watch_deliveries({.failures_before = 2});
  enqueue("ann", "a");
  enqueue("ann", "b");
  run_for(1h);
  BOOST_TEST(state<outbox>("ann").waiting_size() == 0);
  BOOST_TEST(std::ranges::count(trace("fails without acting"), '\n') == 4);
  BOOST_TEST(problems() == "");
}

BOOST_FIXTURE_TEST_CASE(wait_while_they_are_paused, world) {
  watch_deliveries();
  pause_effect<Deliver>();
  enqueue("ann", "a");
  run_for(1h);
  BOOST_TEST(delivered_ms.empty());
  resume_effect<Deliver>();
  BOOST_TEST(state<outbox>("ann").waiting_size() == 0);
  BOOST_TEST(problems() == "");
}

BOOST_FIXTURE_TEST_CASE(a_check_that_throws_holds_up_only_its_own_entity, world) {
  watch_deliveries();
  enqueue("throws", "a", now_ms());
  enqueue("ann", "b", now_ms() + minute_ms);
  run_for(2min);
  BOOST_TEST(state<outbox>("ann").waiting_size() == 0);
  BOOST_TEST(!delivered_ms.contains("a"));
}

BOOST_FIXTURE_TEST_CASE(one_that_reports_no_progress_is_reported, world) {
  fake<Deliver>([](const Deliver&, const effect_attempt&) { return result_of_call<Deliver>{}; });
  enqueue("ann", "a");
  check_reports("a deadline or standing effect that stays due");
}

BOOST_FIXTURE_TEST_CASE(one_without_a_fake_is_reported, world) {
  enqueue("ann", "a");
  check_reports("outbox.deliver was called, but has no fake");
}

BOOST_FIXTURE_TEST_CASE(a_message_that_is_not_an_effect_is_reported, world) {
  enqueue("command", "a");
  check_reports("`wanted_effect` returns Confirm, which is not an effect");
}

BOOST_AUTO_TEST_CASE(an_attempt_has_no_client_outside_its_function) {
  BOOST_CHECK_THROW(client_of(effect_attempt{}), std::logic_error);
}

BOOST_AUTO_TEST_CASE(report_their_progress_on_a_real_node) {
  const temporary_folder folder;
  const auto config = folder.path() / "derived.conf";
  std::ofstream{config} << "touchline { data-directory = " << folder.path() / "data"
                        << " }\n";
  auto server = node::start(derived_application(), {.config = config}).value();
  BOOST_TEST_REQUIRE(server.wait_until_ready(1min).has_value());
  Enqueue message;
  message.set_key("ann");
  for (const auto* text : {"a", "b"}) {
    message.set_text(text);
    server.client().ask(message).value();
  }
  GetOutbox read;
  read.set_key("ann");
  const auto waiting = [&] { return server.client().ask(read).value().waiting_size(); };
  for (const auto end = std::chrono::steady_clock::now() + 1min;
       waiting() > 0 && std::chrono::steady_clock::now() < end;)
    std::this_thread::sleep_for(20ms);
  BOOST_TEST(waiting() == 0);
}

BOOST_AUTO_TEST_SUITE_END()
