// Order and admission when tenants share a queue, a limit or a circuit breaker.
#include "actors/runtime/fairness/fair_queue.hpp"
#include "nodes/front/client/circuit_breaker.hpp"
#include "nodes/front/client/thread_pool.hpp"
#include "nodes/front/http/connection_shares.hpp"

#include <boost/test/unit_test.hpp>

#include <array>
#include <future>
#include <string>

using namespace touchline;

namespace {

actors::share_key accounts_share(std::string tenant) {
  return {actors::share_kind::accounts, std::move(tenant)};
}

actors::share_key visitors_share(std::string tenant) {
  return {actors::share_kind::visitors, std::move(tenant)};
}

size_t fill_share(actors::share_counts& counts, const actors::share_key& share, size_t limit) {
  while (counts.has_room(share, limit))
    counts.add(share);
  return counts.held_by(share);
}

struct counted_connection final : front::shared_connection {
  front::connection_use use = front::connection_use::answering;
  bool is_displaced = false;

  activity current_activity() const override { return {use, {}}; }
  void displace() override { is_displaced = true; }
};

} // namespace

BOOST_AUTO_TEST_CASE(one_share_gets_exactly_the_limit_and_leaves_room_for_others) {
  for (const size_t limit : {1U, 4U, 33U}) {
    actors::share_counts counts;
    BOOST_TEST(fill_share(counts, visitors_share("busy"), limit) == limit);
    BOOST_TEST(fill_share(counts, accounts_share("busy"), limit) == (limit + 1) / 2);
    for (int i = 0; i < 100; ++i)
      fill_share(counts, accounts_share(std::to_string(i)), limit);
    BOOST_TEST(counts.total() == 2 * limit);
  }
}

BOOST_AUTO_TEST_CASE(no_number_of_anonymous_shares_locks_accounts_out) {
  actors::share_counts counts;
  for (int i = 0; counts.has_room(visitors_share(std::to_string(i)), 32); ++i)
    counts.add(visitors_share(std::to_string(i)));
  BOOST_TEST(counts.total() == 56U);
  BOOST_TEST(counts.has_room(accounts_share("quiet"), 32));
  while (const auto displaced = counts.find_displaced(accounts_share("quiet"))) {
    counts.remove(*displaced);
    counts.add(accounts_share("quiet"));
  }
  BOOST_TEST(counts.held_by(accounts_share("quiet")) == 14U);
  BOOST_TEST(!counts.find_displaced(visitors_share("new")).has_value());
  BOOST_TEST((counts.find_displaced(accounts_share("new")) == accounts_share("quiet")));
}

BOOST_AUTO_TEST_CASE(a_new_share_goes_before_the_one_that_was_just_served) {
  actors::fair_queue<char> queue;
  for (const char item : {'a', 'b', 'c', 'd'})
    queue.push(accounts_share("busy"), item);
  std::string order{queue.pop()};
  queue.push(accounts_share("quiet"), '1');
  queue.push(accounts_share("quiet"), '2');
  queue.push(visitors_share("quiet"), 'X');
  while (!queue.empty())
    order += queue.pop();
  BOOST_TEST(order == "a1Xb2cd");
}

BOOST_AUTO_TEST_CASE(a_full_queue_refuses_the_busy_tenant_and_serves_the_quiet_one_next) {
  std::promise<void> started;
  std::promise<void> released;
  std::string order;
  front::thread_pool pool{"tenants"};
  auto& jobs = pool.add_queue("jobs", 3);
  const auto hold = [&started, release = released.get_future().share()] {
    started.set_value();
    release.wait();
  };
  BOOST_TEST_REQUIRE(jobs.post(hold, accounts_share("busy")));
  started.get_future().wait();
  for (const char job : {'a', 'b', 'c', 'd'})
    jobs.post([&order, job] { order += job; }, accounts_share("busy"));
  jobs.post([&order] { order += '1'; }, accounts_share("quiet"));
  released.set_value();
  jobs.close();
  BOOST_TEST(order == "1abc");
  BOOST_TEST(jobs.refused() == 1U);
}

BOOST_AUTO_TEST_CASE(connections_are_displaced_idle_ones_first_and_streams_last) {
  std::array<counted_connection, 4> busy;
  std::array<counted_connection, 3> quiet;
  front::connection_shares shares;
  for (auto& x : busy)
    BOOST_TEST(shares.assign(x, visitors_share("busy"), 4));
  busy[0].use = busy[3].use = front::connection_use::streaming;
  busy[2].use = front::connection_use::idle;
  BOOST_TEST(shares.assign(quiet[0], visitors_share("quiet"), 4));
  BOOST_TEST((busy[2].is_displaced && !busy[1].is_displaced));
  BOOST_TEST(shares.assign(quiet[1], visitors_share("quiet"), 4));
  BOOST_TEST(busy[1].is_displaced);
  BOOST_TEST(!shares.assign(quiet[2], visitors_share("quiet"), 4));
}

BOOST_AUTO_TEST_CASE(a_breaker_stops_one_tenant_until_another_fails_too) {
  front::circuit_breaker breaker{{.failures = 2, .open_ms = 100}};
  const auto ask = [&breaker](const char* tenant, bool is_answered) {
    const auto admitted = breaker.admit(0, tenant);
    if (admitted)
      breaker.report(*admitted, is_answered, 0, tenant);
    return admitted.has_value();
  };
  BOOST_TEST((ask("busy", false) && ask("busy", false)));
  BOOST_TEST(ask("quiet", true));
  BOOST_TEST(!ask("busy", true));
  BOOST_TEST(ask("quiet", false));
  BOOST_TEST(!ask("third", true));
}
