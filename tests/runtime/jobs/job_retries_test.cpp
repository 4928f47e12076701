// The delays between a job's attempts, and when it counts as failing.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/runtime.hpp"
#include "nodes/access/job_retries.hpp"
#include "nodes/cluster/health/job_board.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>

#include <optional>

using namespace touchline;

namespace {

class set_clock final : public actors::clock {
public:
  int64_t now_ms() const override { return wall_ms; }
  int64_t steady_ms() const override { return elapsed_ms; }

  int64_t wall_ms = 1'800'000'000'000;
  int64_t elapsed_ms = 1;
};

struct sweeping_job {
  sweeping_job() {
    actors::register_message_types();
    system.emplace(config.emplace());
    retries.emplace(*system, &board, nodes::job_options{.name = "sweep"}, time);
  }

  /// Fails, and returns how long the subject then has to wait.
  int64_t fail(const std::string& subject) {
    retries->fail(subject, "sweeping " + subject, "No broom.");
    const auto failed_ms = time.elapsed_ms;
    while (!retries->may_try(subject))
      ++time.elapsed_ms;
    return time.elapsed_ms - failed_ms;
  }

  void keep_failing(const std::string& subject) {
    for (int i = 0; i < 4; ++i)
      fail(subject);
  }

  std::string problem() const { return board.failing()["sweep"]; }

  std::optional<caf::actor_system_config> config;
  std::optional<caf::actor_system> system;
  set_clock time;
  cluster::job_board board;
  std::optional<nodes::job_retries> retries;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(the_delay_doubles_up_to_its_limit_and_a_success_resets_it, sweeping_job) {
  for (const auto expected_ms : {1'000, 2'000, 4'000, 5'000, 5'000})
    BOOST_TEST(fail("hall") == expected_ms);
  BOOST_TEST(retries->clear("hall"));
  BOOST_TEST(!retries->clear("hall"));
  BOOST_TEST(fail("hall") == 1'000);
}

BOOST_FIXTURE_TEST_CASE(a_delay_affects_one_subject_and_ignores_the_wall_clock, sweeping_job) {
  retries->fail("hall", "sweeping", "No broom.");
  time.wall_ms *= 2;
  BOOST_TEST(!retries->may_try("hall"));
  BOOST_TEST(retries->may_try("yard"));
  time.wall_ms = 0;
  time.elapsed_ms += 1'000;
  BOOST_TEST(retries->may_try("hall"));
}

BOOST_FIXTURE_TEST_CASE(a_job_is_failing_only_after_enough_attempts_and_time, sweeping_job) {
  for (int i = 0; i < 10; ++i)
    retries->fail("hall", "sweeping", "No broom.");
  BOOST_TEST(problem() == "");
  fail("yard");
  time.elapsed_ms += 60'000;
  fail("yard");
  BOOST_TEST(problem() == "");
  fail("yard");
  BOOST_TEST(problem() == "sweeping yard failed and will be retried: No broom");
}

BOOST_FIXTURE_TEST_CASE(a_job_is_failing_until_all_its_subjects_are_cleared, sweeping_job) {
  keep_failing("hall");
  keep_failing("yard");
  BOOST_TEST(problem().ends_with("(and 1 more, which the log lists)"));
  retries->clear("shed");
  retries->clear_if([](const std::string& subject) { return subject == "hall"; });
  BOOST_TEST(problem().starts_with("sweeping yard"));
  retries.reset();
  BOOST_TEST(board.failing().empty());
}
