// A gateway's pools: when threads start, what cannot delay what, and the order of closing.
#include "nodes/front/dispatch/gateway_pools.hpp"
#include "tests/support/eventually.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <atomic>
#include <future>
#include <memory>
#include <string>
#include <vector>

using namespace touchline;
using testing::eventually;

namespace {

/// Makes jobs that block until it is destroyed. Declare it after the pools.
class job_blocker {
public:
  auto job() const {
    return [released = released_] { released.wait(); };
  }

  /// Occupies the one thread of a queue, and posts until the share is refused. Returns the number
  /// of jobs that wait.
  std::size_t flood(front::job_queue& queue, const actors::share_key& share) const {
    const auto has_started = std::make_shared<std::atomic<bool>>(false);
    queue.post(
      [has_started, block = job()] {
        *has_started = true;
        block();
      },
      share);
    BOOST_TEST_REQUIRE(eventually([&] { return has_started->load(); }));
    std::size_t waiting = 0;
    while (queue.post(job(), share))
      ++waiting;
    return waiting;
  }

private:
  std::promise<void> release_;
  std::shared_future<void> released_ = release_.get_future().share();
};

/// Posts a job, and waits for it.
bool runs_a_job(front::job_queue& queue, const actors::share_key& share = {}) {
  const auto done = std::make_shared<std::promise<void>>();
  return queue.post([done] { done->set_value(); }, share)
         && done->get_future().wait_for(testing::test_patience) == std::future_status::ready;
}

std::size_t running_in(const front::thread_pool& pool) {
  std::size_t out = 0;
  for (const auto& queue : pool.status().queues)
    out += queue.running;
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_pool_starts_no_thread_until_it_has_work_and_its_queues_share_idle_threads) {
  front::thread_pool pool{"tenants"};
  auto& first = pool.add_queue("first");
  auto& second = pool.add_queue("second");
  BOOST_TEST(pool.status().threads == 0U);
  for (auto* queue : {&first, &second}) {
    BOOST_TEST(runs_a_job(*queue));
    BOOST_TEST(eventually([&] { return running_in(pool) == 0; }));
  }
  BOOST_TEST(pool.status().threads == 1U);
}

BOOST_AUTO_TEST_CASE(a_pool_at_its_limit_queues_jobs_and_then_refuses_them) {
  front::thread_pool pool{"tenants"};
  auto& serial = pool.add_queue("serial", 2);
  auto& parallel = pool.add_queue("parallel", 1, 3);
  const job_blocker blocker;
  BOOST_TEST(blocker.flood(serial, {}) == 2U);
  for (int i = 0; i < 4; ++i)
    BOOST_TEST(parallel.post(blocker.job()));
  BOOST_TEST(!parallel.post(blocker.job()));
  BOOST_TEST(eventually([&] { return running_in(pool) == 4; }));
  const auto status = pool.status();
  BOOST_TEST(status.threads == 4U);
  BOOST_TEST(status.max_threads == 4U);
  BOOST_TEST(status.queues.at(1).waiting == 1U);
  BOOST_TEST(status.queues.at(1).refused == 1U);
}

BOOST_AUTO_TEST_CASE(a_serial_queue_keeps_its_order_although_the_pool_has_idle_threads) {
  constexpr int jobs = 2'000;
  std::vector<int> order;
  std::atomic<int> running = 0;
  std::atomic<bool> has_overlapped = false;
  front::thread_pool pool{"tenants"};
  auto& parallel = pool.add_queue("parallel", 1, 4);
  auto& serial = pool.add_queue("serial", jobs);
  {
    const job_blocker blocker;
    for (int i = 0; i < 4; ++i)
      parallel.post(blocker.job());
  }
  parallel.close();
  for (int i = 0; i < jobs; ++i)
    serial.post([&, i] {
      if (++running > 1)
        has_overlapped = true;
      std::this_thread::yield();
      order.push_back(i);
      --running;
    });
  pool.close();
  BOOST_TEST(!has_overlapped);
  BOOST_TEST(std::ssize(order) == jobs);
  BOOST_TEST(std::ranges::is_sorted(order));
}

BOOST_AUTO_TEST_CASE(a_job_can_wait_for_an_older_queue_even_while_the_pool_closes) {
  std::atomic<bool> was_answered = false;
  front::thread_pool pool{"visitors"};
  auto& homes = pool.add_queue("homes");
  auto& pages = pool.add_queue("pages", 100'000);
  pages.post([&] {
    const bool has_begun_to_close = eventually([&] { return !pages.post([] {}); });
    was_answered = has_begun_to_close && runs_a_job(homes);
  });
  pool.close();
  BOOST_TEST(was_answered);
  BOOST_TEST(!homes.post([] {}));
}

BOOST_AUTO_TEST_CASE(a_flood_of_visitors_delays_neither_operators_nor_tenants_nor_sign_ins) {
  const actors::share_key busy{actors::share_kind::visitors, "busy"};
  front::gateway_pools pools;
  auto& pages = pools.visitors.add_queue("pages");
  const job_blocker blocker;
  BOOST_TEST(blocker.flood(pools.short_reads, busy) == front::max_waiting_short_jobs);
  BOOST_TEST(blocker.flood(pages, busy) == front::max_waiting_jobs);
  BOOST_TEST(pools.visitors.status().threads == pools.visitors.status().max_threads);

  BOOST_TEST(runs_a_job(pools.operator_questions));
  BOOST_TEST(runs_a_job(pools.metrics_filters));
  BOOST_TEST(runs_a_job(pools.flow_reads, {actors::share_kind::accounts, "busy"}));
  BOOST_TEST(runs_a_job(pools.account_jobs, {actors::share_kind::network, "192.0.2.1"}));
  BOOST_TEST(pages.post([] {}, {actors::share_kind::visitors, "quiet"}));
}

BOOST_AUTO_TEST_CASE(one_tenants_slow_jobs_delay_no_other_queue_of_their_pool) {
  front::gateway_pools pools;
  const job_blocker blocker;
  blocker.flood(pools.subscription_scans, {actors::share_kind::accounts, "busy"});
  blocker.flood(pools.flow_reads, {actors::share_kind::accounts, "busy"});
  BOOST_TEST(runs_a_job(pools.subscription_jobs, {actors::share_kind::accounts, "quiet"}));
}

BOOST_AUTO_TEST_CASE(requests_can_use_lookups_until_the_last_of_them_has_ended) {
  std::atomic<bool> was_answered = false;
  front::gateway_pools pools;
  auto& lookups = pools.lookups.add_queue("lookups");
  auto& imports = pools.tenants.add_queue("imports", 100'000);
  imports.post([&] {
    const bool has_begun_to_close = eventually([&] { return !imports.post([] {}); });
    was_answered = has_begun_to_close && runs_a_job(lookups);
  });
  pools.close();
  BOOST_TEST(was_answered);
  BOOST_TEST(!lookups.post([] {}));
}
