// The caches between a hidden name and a public answer, with reads that the test finishes itself.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/clubs/teams.hpp"
#include "server/routes/access/shown_leagues.hpp"
#include "server/routes/access/store_lookup.hpp"

#include <atomic>
#include <deque>
#include <future>
#include <optional>
#include <utility>

using namespace touchline;

namespace {

class stepped_clock final : public actors::clock {
public:
  int64_t now_ms() const override { return ms; }
  int64_t steady_ms() const override { return ms; }

  std::atomic<int64_t> ms = 1'000'000;
};

/// A league whose answers are decided when they are asked for, and arrive when the test says so.
struct slow_league {
  slow_league() { people.set_youth_names(true); }

  void hide() { people.add_hidden()->set_name("Una Quill"); }

  void read(const message_info& info, front::read_client::callback done) {
    ++reads;
    front::read_result result;
    if (info.number == number_of<PeopleRulesGet>)
      result.reply.body = people.SerializeAsString();
    if (is_failing)
      result.reply.code = UNAVAILABLE;
    if (is_prompt)
      return done(result);
    under_way.emplace_back([result, done = std::move(done)] { done(result); });
  }

  void deliver_one() {
    const auto next = std::move(under_way.front());
    under_way.pop_front();
    next();
  }

  void deliver_all() {
    while (!under_way.empty())
      deliver_one();
  }

  /// Leaves a read under way that has seen the hidden names as they are now.
  void begin_read() {
    shown.ask("en", [](const auto&) {});
    deliver_one();
  }

  /// The hidden names that a new caller learns of; nothing if the read fails.
  std::optional<int> hidden_now() {
    std::optional<int> count;
    shown.ask("en", [&count](const auto& rules) {
      if (rules)
        count = rules->people.hidden_size();
    });
    deliver_all();
    return count;
  }

  PeopleRules people;
  int reads = 0;
  bool is_prompt = false;
  bool is_failing = false;
  std::deque<std::function<void()>> under_way;
  stepped_clock time;
  front::shown_leagues shown{
    [this](const message_info& info, const front::read_client::shared_message&,
           front::read_client::callback done) { read(info, std::move(done)); },
    time};
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_read_under_way_does_not_bring_forgotten_rules_back, slow_league) {
  begin_read();
  hide();
  shown.forget("en");
  deliver_all();
  BOOST_TEST((hidden_now() == 1));
}

BOOST_FIXTURE_TEST_CASE(a_new_caller_does_not_share_a_forgotten_read, slow_league) {
  begin_read();
  hide();
  shown.forget("en");
  BOOST_TEST((hidden_now() == 1));
  BOOST_TEST((hidden_now() == 1));
}

BOOST_FIXTURE_TEST_CASE(the_lease_counts_from_the_start_of_a_read, slow_league) {
  begin_read();
  hide();
  time.ms += rules_lease_ms - 1;
  deliver_all();
  ++time.ms;
  BOOST_TEST((hidden_now() == 1));
}

BOOST_FIXTURE_TEST_CASE(a_blocking_caller_gets_no_rules_beyond_their_lease, slow_league) {
  is_prompt = true;
  BOOST_TEST(shown.known("en").people.hidden_size() == 0);
  hide();
  time.ms += rules_lease_ms;
  BOOST_TEST(shown.known("en").people.hidden_size() == 1);
}

BOOST_FIXTURE_TEST_CASE(callers_share_one_read_within_the_lease, slow_league) {
  begin_read();
  BOOST_TEST((hidden_now() == 0));
  time.ms += rules_lease_ms - 1;
  BOOST_TEST((hidden_now() == 0));
  BOOST_TEST(reads == 2);
}

BOOST_FIXTURE_TEST_CASE(a_failure_is_not_cached, slow_league) {
  is_failing = true;
  BOOST_TEST(!hidden_now().has_value());
  is_failing = false;
  BOOST_TEST((hidden_now() == 0));
}

BOOST_AUTO_TEST_CASE(a_store_lookup_does_not_cache_a_read_that_was_forgotten_meanwhile) {
  const stepped_clock time;
  front::lookup_thread thread;
  int stored = 1;
  std::optional<front::store_lookup<int>> lookup;
  lookup.emplace(thread, time, front::shown_memory_ms, [&](const std::string&) {
    const auto seen = std::exchange(stored, 2);
    lookup->forget([](int) { return true; });
    return seen;
  });
  for (const auto expected : {1, 2}) {
    const auto told = std::make_shared<std::promise<int>>();
    lookup->ask("en", [told](const std::optional<int>& x) { told->set_value(x.value_or(0)); });
    BOOST_TEST(told->get_future().get() == expected);
  }
  thread.jobs.close();
}
