// Requests that read the store, while it lacks changes that the server has acknowledged.
#include <boost/test/unit_test.hpp>

#include "tests/support/front/lagging_access.hpp"
#include "tests/support/front/served_node.hpp"

#include <future>

using namespace touchline;
using namespace touchline::testing;

namespace {

constexpr const char* results_file = "Date,Home,Away,Score\n"
                                     "2026-09-06,Ash,Elm,2-1\n"
                                     "2026-09-13,Elm,Ash,0-3\n";

struct slow_store {
  slow_store() {
    BOOST_TEST_REQUIRE(import().status / 100 == 2);
    access.is_behind = true;
  }

  std::unique_ptr<front::front> start_gateway() {
    front::front_configuration config;
    config.server.listen.port = 0;
    return front::front::start(access, node.league().key().value(), config).value();
  }

  http_reply ask(const std::string& method, const std::string& target,
                 const std::string& body = {}) const {
    return http_client{gateway->port()}.ask(method, target, {chief}, body);
  }

  http_reply import() const {
    return http_client{gateway->port()}.ask("POST",
                                            "/v1/imports?file=results.csv&into=en.1&season=2026-27",
                                            {chief, {"Content-Type", "text/csv"}}, results_file);
  }

  served_node node;
  header_list::value_type chief = bearer(node.make_account("chief", OPERATOR));
  lagging_access access{node.league()};
  std::unique_ptr<front::front> gateway = start_gateway();
};

} // namespace

BOOST_FIXTURE_TEST_CASE(imports_previews_and_history_never_use_older_data, slow_store) {
  std::array replies{
    std::async(std::launch::async, [this] { return import(); }),
    std::async(
      std::launch::async,
      [this] { return ask("POST", "/v1/pyramids/en/seasons/2026-27/rollover/preview", "{}"); }),
    std::async(std::launch::async,
               [this] { return ask("GET", "/v1/leagues/en.1/seasons/2026-27/history"); }),
    std::async(std::launch::async,
               [this] { return ask("GET", "/v1/leagues/en.1/seasons/2026-27/minutes"); })};
  for (auto& x : replies) {
    const auto reply = x.get();
    BOOST_TEST(reply.status == 503, reply.body);
    BOOST_TEST(reply.body.find("still saving recent changes") != std::string::npos, reply.body);
  }
  BOOST_TEST(metric_in(ask("GET", "/metrics").body, "touchline_store_wait_timeouts_total") >= 4);

  access.catches_up = true;
  const auto again = import();
  BOOST_TEST(again.status / 100 == 2, again.body);
}
