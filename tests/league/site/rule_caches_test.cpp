// The cache between a hidden name and a public answer, on a real node. Commands bypass the gateway,
// so only the logs tell the cache about them.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/access/embedded_access.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "server/shared/gateway/publications.hpp"
#include "server/shared/structure/rules_view.hpp"
#include "tests/support/front/lagging_access.hpp"
#include "tests/support/temporary_folder.hpp"

#include <atomic>
#include <future>
#include <thread>
#include <utility>

using namespace touchline;

namespace {

constexpr auto leader = front::consistency::leader;

/// Steers `count_hidden`.
struct lookup_control {
  std::atomic<int> reads = 0;
  std::atomic<bool> is_failing = false;
  /// Runs once, when a lookup has read the names but has not returned.
  std::function<void()> meanwhile;
};

lookup_control& control() {
  static lookup_control out;
  return out;
}

tl::expected<int, front::problem> count_hidden(front::lookup_source& from,
                                               const std::string& address) {
  ++control().reads;
  const auto rules
    = from.read_views({address}, [](view_reader& x) { return server::read_league_rules(x, "en"); });
  if (const auto step = std::exchange(control().meanwhile, {}))
    step();
  if (!rules || control().is_failing)
    return tl::unexpected{front::wrong(UNAVAILABLE, "The lookup failed.")};
  return rules->people().hidden_size();
}

constexpr front::lookup<int> hidden{"hidden", count_hidden};

std::unique_ptr<nodes::embedded_access> start_node(const std::filesystem::path& folder) {
  nodes::configuration config;
  config.data_directory = folder / "data";
  config.runtime.partitions = 2;
  return nodes::embedded_access::start(config).value();
}

void let_lease_end() {
  std::this_thread::sleep_for(std::chrono::milliseconds{rules_lease_ms + 1});
}

struct cached_league {
  cached_league() {
    control().is_failing = false;
    runtime.views.start();
    catch_up();
  }
  cached_league(const cached_league&) = delete;
  cached_league& operator=(const cached_league&) = delete;

  ~cached_league() {
    runtime.views.close();
    cache.close();
    runtime.close();
  }

  void catch_up() {
    BOOST_TEST(server::read_league_rules(*runtime.views.reader(), "en").has_value());
  }

  bool hide(const std::string& league = "en") const {
    PersonHide message;
    message.set_league(league);
    message.set_name("Una Quill");
    return runtime.client_for({})->ask("hide", message).ok();
  }

  /// The hidden names that a new caller learns of; -1 if the lookup fails.
  int hidden_now(const front::lookup<int>& what = hidden) {
    const auto found = cache.wait_for(what, "site/en", leader);
    return found ? **found : -1;
  }

  /// Whether the value is used beyond its lease. A busy machine can need several attempts.
  bool outlasts_lease() {
    for (int attempt = 0; attempt < 60; ++attempt) {
      hidden_now();
      const int before = control().reads;
      BOOST_TEST(hide("other" + std::to_string(attempt)));
      let_lease_end();
      catch_up();
      if (hidden_now() == 0 && control().reads == before)
        return true;
    }
    return false;
  }

  testing::temporary_folder folder;
  std::unique_ptr<nodes::embedded_access> node = start_node(folder.path());
  testing::lagging_access access{*node};
  front::gateway runtime{access, node->key().value(), {}, {}};
  front::lookup_cache cache{runtime, server::rule_cache_options()};
  server::hosting_records hosting{runtime, cache};
};

} // namespace

BOOST_FIXTURE_TEST_CASE(rules_are_cached_until_their_own_league_changes, cached_league) {
  BOOST_TEST_REQUIRE(outlasts_lease());
  BOOST_TEST(hide());
  catch_up();
  BOOST_TEST(hidden_now() == 1);
}

BOOST_FIXTURE_TEST_CASE(rules_that_the_logs_do_not_confirm_end_with_their_lease, cached_league) {
  BOOST_TEST_REQUIRE(outlasts_lease());
  runtime.views.close();
  BOOST_TEST(hide());
  let_lease_end();
  BOOST_TEST(hidden_now() == 1);
}

BOOST_FIXTURE_TEST_CASE(a_read_under_way_does_not_bring_forgotten_rules_back, cached_league) {
  runtime.views.close();
  control().meanwhile = [this] {
    hide();
    cache.forget("en");
  };
  BOOST_TEST(hidden_now() == 0);
  BOOST_TEST(hidden_now() == 1);
}

BOOST_FIXTURE_TEST_CASE(new_callers_share_a_read_but_not_a_forgotten_one, cached_league) {
  runtime.views.close();
  const auto told = std::make_shared<std::array<std::promise<int>, 3>>();
  control().reads = 0;
  control().meanwhile = [this, told] {
    hide();
    cache.forget("en");
    for (size_t i = 0; i < told->size(); ++i)
      cache.find(hidden, "site/en", leader,
                 [told, i](const auto& x) { told->at(i).set_value(x ? **x : -1); });
  };
  BOOST_TEST(hidden_now() == 0);
  for (auto& caller : *told)
    BOOST_TEST(caller.get_future().get() == 1);
  BOOST_TEST(control().reads == 2);
}

BOOST_FIXTURE_TEST_CASE(the_lease_counts_from_the_start_of_a_read, cached_league) {
  runtime.views.close();
  control().meanwhile = [this] {
    hide();
    let_lease_end();
  };
  BOOST_TEST(hidden_now() == 0);
  BOOST_TEST(hidden_now() == 1);
}

BOOST_FIXTURE_TEST_CASE(a_blocking_caller_gets_no_rules_beyond_their_lease, cached_league) {
  const server::publications published{cache, hosting};
  BOOST_TEST(published.wait_for_access("site/en").value().people.hidden_size() == 0);
  BOOST_TEST(hide());
  let_lease_end();
  BOOST_TEST(published.wait_for_access("site/en").value().people.hidden_size() == 1);
}

BOOST_FIXTURE_TEST_CASE(rules_are_never_read_from_a_store_that_is_behind, cached_league) {
  runtime.views.close();
  access.is_behind = true;
  BOOST_TEST(hide());
  BOOST_TEST(hidden_now() == -1);
  access.is_behind = false;
  BOOST_TEST(hidden_now() == 1);
}

BOOST_FIXTURE_TEST_CASE(a_view_waits_for_a_store_that_is_slow, cached_league) {
  access.catches_up = true;
  access.is_behind = true;
  BOOST_TEST(hide());
  const auto rules = server::read_league_rules(*runtime.views.reader(), "en");
  BOOST_TEST((rules && rules->people().hidden_size() == 1));
}

BOOST_FIXTURE_TEST_CASE(a_failure_is_not_cached, cached_league) {
  control().is_failing = true;
  BOOST_TEST(hidden_now() == -1);
  control().is_failing = false;
  BOOST_TEST(hidden_now() == 0);
}

BOOST_FIXTURE_TEST_CASE(a_failure_never_brings_a_changed_value_back, cached_league) {
  const front::lookup<int> lenient{"lenient", count_hidden, front::lookup_reuse::also_on_failure};
  BOOST_TEST(hidden_now(lenient) == 0);
  control().is_failing = true;
  BOOST_TEST(hide());
  catch_up();
  BOOST_TEST(hidden_now(lenient) == -1);
}

BOOST_FIXTURE_TEST_CASE(unknown_rules_withhold_everything, cached_league) {
  const server::publications published{cache, hosting};
  cache.close();
  BOOST_TEST(!published.wait_for_access("site/en").has_value());
  const auto rules = published.wait_for("site/en");
  BOOST_TEST(rules.is_assumed);
  BOOST_TEST(rules.people.shown() == NO_NAMES);
  BOOST_TEST(!may_read_entity({}, "en", rules, true));
}
