// An application's queries: over HTTP, from programs, and on their pools.
#include <boost/test/unit_test.hpp>

#include "locker_messages.hpp"
#include "nodes/application/installed_queries.hpp"
#include "nodes/front/dispatch/gateway_hooks.hpp"
#include "nodes/front/queries/query_dispatch.hpp"
#include "tests/runtime/front/depot.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/front/served_node.hpp"

#include <atomic>
#include <future>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;
namespace lockers = depot::lockers;

namespace {

constexpr query_pool probe_pool{"probes", 2, 1};
constexpr query_pool hasty_pool{"hasty", 1, 1, std::chrono::milliseconds{100}};
constexpr const char* anns_parcels = "/v1/lockers/ann/parcels";

std::atomic<bool> holds_probes = false;

query_result<lockers::CountParcels> count_parcels(const lockers::CountParcels& asked,
                                                  query_context& query) {
  lockers::GetLocker get;
  get.set_account(asked.account());
  return query.ask(get).map([&query](const lockers::AccountDetails& found) {
    lockers::Token out;
    out.set_text(std::to_string(found.parcels_size()) + " for " + query.caller().account);
    return out;
  });
}

query_result<lockers::Probe> run_probe(const lockers::Probe& asked, query_context& query) {
  holds_probes.wait(true);
  if (asked.action() == "throw")
    throw std::runtime_error{"open-sesame"};
  if (asked.action() == "query")
    return query.ask(asked);
  if (asked.action() == "command") {
    lockers::Post post;
    post.set_board("hall");
    return query.ask(post);
  }
  lockers::Token out;
  out.set_text(asked.action() == "garble" ? "\xff" : asked.action());
  return out;
}

std::atomic<bool> is_lingering = false;
/// What `linger` found out after it was let go.
std::atomic<bool> was_stopped = false;

query_result<lockers::Linger> linger(const lockers::Linger&, query_context& query) {
  is_lingering.wait(true);
  lockers::GetLocker get;
  get.set_account("ann");
  const auto is_late = [](const auto& x) { return !x && x.error().code == DEADLINE_EXCEEDED; };
  was_stopped = query.stop().stop_requested() && is_late(query.ask(get))
                && is_late(query.views().read_rows("any", {}))
                && is_late(query.views().count_rows("any", {}));
  return {};
}

struct queried_depot {
  http_reply probe(const std::string& action) const {
    return node.ask("POST", "/v1/probes", {}, json{{"action", action}}.dump());
  }

  bool probes_reach(const std::string& metric, int value) const {
    const auto line
      = "touchline_front_" + metric + R"({queue="queries-probes"} )" + std::to_string(value) + '\n';
    return eventually(
      [&] { return node.ask("GET", "/metrics").body.find(line) != std::string::npos; });
  }

  served_node node{installed_depot()};
  header_list::value_type ann = bearer(node.make_account("ann", MEMBER));
};

} // namespace

void touchline::testing::add_depot_queries(application& app) {
  app.query<lockers::CountParcels>(count_parcels).query<lockers::Probe>(run_probe, probe_pool);
  app.query<lockers::Linger>(linger, hasty_pool);
}

BOOST_FIXTURE_TEST_CASE(a_query_has_permissions_and_an_etag_but_no_position, queried_depot) {
  const auto first = node.ask("GET", anns_parcels, {ann});
  BOOST_TEST(first.body == R"({"text":"0 for ann"})");
  BOOST_TEST(first.header("touchline-position").empty());
  const header_list again{ann, {"If-None-Match", first.header("etag")}};
  BOOST_TEST(node.ask("GET", anns_parcels, again).status == 304);
  // A command's condition refers to its entity, even where a query has the same path.
  const auto of_locker = node.ask("GET", "/v1/lockers/ann", {ann}).header("etag");
  BOOST_TEST(node.ask("POST", anns_parcels, {ann, {"If-Match", of_locker}}, "{}").status == 202);
  BOOST_TEST(node.ask("GET", anns_parcels, again).body == R"({"text":"1 for ann"})");
  BOOST_TEST(node.ask("GET", anns_parcels).status == 401);
  BOOST_TEST(node.ask("GET", "/v1/lockers/bob/parcels", {ann}).status == 403);
  BOOST_TEST(node.ask("GET", anns_parcels, {ann, {"Touchline-Consistency", "replica"}}).status
             == 200);
  BOOST_TEST(node.ask("GET", anns_parcels, {ann, {"Touchline-Consistency", "linearizable"}}).status
             == 400);
}

BOOST_FIXTURE_TEST_CASE(a_posted_query_has_a_body_and_is_documented_as_a_read, queried_depot) {
  BOOST_TEST(probe("one").body == R"({"text":"one"})");
  BOOST_TEST(probe("two").body == R"({"text":"two"})");
  auto described
    = json::parse(node.ask("GET", "/openapi.json").body)["paths"]["/v1/probes"]["post"];
  BOOST_TEST(described.contains("requestBody"));
  BOOST_TEST(described["parameters"].empty());
  BOOST_TEST(!described["responses"]["200"]["headers"].contains("Touchline-Position"));
}

BOOST_FIXTURE_TEST_CASE(a_mistake_in_a_query_fails_only_that_request, queried_depot) {
  for (const auto& [action, code] : {std::pair{"throw", HANDLER_FAILED},
                                     {"garble", HANDLER_FAILED},
                                     {"command", UNSUPPORTED},
                                     {"query", UNSUPPORTED}}) {
    const auto body = probe(action).body;
    BOOST_TEST(json::parse(body).value("code", "") == error_name(code), body);
    BOOST_TEST(body.find("open-sesame") == std::string::npos);
  }
  BOOST_TEST(probe("fine").status == 200);
}

BOOST_FIXTURE_TEST_CASE(a_full_pool_refuses_queries_and_delays_no_other_pool, queried_depot) {
  holds_probes = true;
  std::array<std::future<http_reply>, 3> held;
  for (auto& x : held)
    x = std::async(std::launch::async, [this] { return probe("held"); });
  BOOST_TEST(probes_reach("running_queries", 2));
  BOOST_TEST(probes_reach("queued_jobs", 1));
  BOOST_TEST(probe("one more").status == 429);
  BOOST_TEST(probes_reach("refused_jobs_total", 1));
  BOOST_TEST(node.ask("GET", anns_parcels, {ann}).status == 200);
  holds_probes = false;
  holds_probes.notify_all();
  for (auto& x : held)
    BOOST_TEST(x.get().status == 200);
}

BOOST_AUTO_TEST_CASE(a_query_is_not_run_after_its_deadline_or_after_closing) {
  installed_depot();
  const auto outcome = [](front::query_pools& pools) {
    const auto code = std::make_shared<std::promise<ErrorCode>>();
    pools.post(probe_pool.name, [code](const auto& why) { code->set_value(why ? why->code : OK); });
    return code->get_future().get();
  };
  front::gateway_pools expiring_threads;
  front::query_pools expiring{expiring_threads, 0};
  BOOST_TEST(outcome(expiring) == OVERLOADED);
  front::gateway_pools usual_threads;
  front::query_pools usual{usual_threads};
  BOOST_TEST(outcome(usual) == OK);
  usual.close();
  BOOST_TEST(outcome(usual) == UNAVAILABLE);
}

BOOST_FIXTURE_TEST_CASE(a_query_is_answered_at_its_time_limit_and_asked_to_stop, queried_depot) {
  is_lingering = true;
  const auto late = node.ask("GET", "/v1/lingering");
  BOOST_TEST(late.status == 504);
  BOOST_TEST(late.body.find("time limit of 0.1 s") != std::string::npos, late.body);
  const auto metrics = node.ask("GET", "/metrics").body;
  BOOST_TEST(metric_in(metrics, "touchline_front_timed_out_queries_total") == 1);
  BOOST_TEST(metric_in(metrics, R"(touchline_front_running_queries{queue="queries-hasty"})") == 1);
  is_lingering = false;
  is_lingering.notify_all();
  BOOST_TEST(eventually([] { return was_stopped.load(); }));
  BOOST_TEST(eventually([this] { return node.ask("GET", "/v1/lingering").status == 200; }));
}

BOOST_AUTO_TEST_CASE(a_call_behind_a_stuck_thread_is_refused_once_and_never_run) {
  installed_depot();
  std::promise<void> release;
  std::promise<ErrorCode> refused;
  std::atomic<bool> has_run = false;
  front::gateway_pools threads;
  front::query_pools pools{threads, 0};
  pools.queue_of(hasty_pool.name).post([&release] { release.get_future().wait(); });
  const auto run = [&has_run]() -> front::timed_call::delivery {
    has_run = true;
    return [] {};
  };
  // A second refusal would throw.
  pools.post_timed(hasty_pool,
                   {"waiting", run, [&](auto& why) { refused.set_value(why.code); }, {}});
  BOOST_TEST(refused.get_future().get() == OVERLOADED);
  release.set_value();
  pools.close();
  BOOST_TEST(!has_run);
}

BOOST_FIXTURE_TEST_CASE(a_programs_query_needs_the_same_permission, queried_depot) {
  front::gateway_hooks hooks;
  front::gateway services{node.league(), node.league().key().value(), {}, {}};
  lockers::CountParcels count;
  count.set_account("ann");
  front::program_query asked{number_of<lockers::CountParcels>, count.SerializeAsString(), {}};
  const auto outcome = [&](const std::string& account) {
    asked.who.set_account(account);
    const auto code = std::make_shared<std::promise<ErrorCode>>();
    front::dispatch_program_query(services, hooks, asked,
                                  [code](const answer& x, bool) { code->set_value(x.code); });
    return code->get_future().get();
  };
  BOOST_TEST(outcome("service:shop") == FORBIDDEN);
  asked.who.add_messages(asked.number);
  BOOST_TEST(outcome("service:shop") == OK);
  asked.who.set_role(MEMBER);
  BOOST_TEST(outcome("ann") == OK);
  BOOST_TEST(outcome("bob") == FORBIDDEN);
  asked.has_all_rights = true;
  BOOST_TEST(outcome("") == OK);
  asked.body = "\xff";
  BOOST_TEST(outcome("") == INVALID_ARGUMENT);
  asked.number = number_of<lockers::GetLocker>;
  BOOST_TEST(outcome("") == UNSUPPORTED);
  services.close();
}

BOOST_AUTO_TEST_CASE(mistakes_in_the_registration_of_queries_are_named) {
  installed_depot();
  const auto expect = [](const application& app, const char* text) {
    const auto found = nodes::check_queries(app.parts()).value_or("");
    BOOST_TEST(found.find(text) != std::string::npos, text << " is not in: " << found);
  };
  const auto counting = [](const query_pool& pool = {}) -> application {
    return application{"depot", locker_messages()}.query<lockers::CountParcels>(count_parcels,
                                                                                pool);
  };
  expect(counting(), "depot.probe is a query, but has no function");
  expect(counting().query<lockers::CountParcels>(count_parcels), "registered twice");
  expect(counting().query<lockers::Echo>([](const auto& x, auto&) { return x; }),
         "board.echo is registered as a query");
  expect(counting({"idle", 0}), "needs 1 to 256 `threads`");
  expect(counting({"hasty", 1, 1, {}}), "needs a `timeout` above zero");
  expect(counting({"My Pool"}), "The name of a query pool");
  expect(counting({"probes"}).query<lockers::Probe>(run_probe, probe_pool), "different limits");
}
