// Hand-written routes: each is documented, and the dispatcher enforces its permission.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/front/served_node.hpp"

#include <boost/algorithm/string/case_conv.hpp>

#include <regex>
#include <set>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;

namespace {

front::front_configuration with_all_routes(bool public_reads) {
  front::front_configuration config;
  config.sends_mail = true;
  config.public_reads = public_reads;
  return config;
}

int status_of(const served_node& node, const front::custom_route& route,
              const header_list& headers = {}) {
  const auto path = std::regex_replace(route.path, std::regex{R"(\{\w+\})"}, "x");
  // HEAD, because the events have no end.
  return node.ask(route.method == "GET" ? "HEAD" : route.method, path, headers).status;
}

} // namespace

BOOST_AUTO_TEST_CASE(every_route_is_in_the_document_except_pages_and_probes) {
  served_node node{with_all_routes(false)};
  auto paths = json::parse(node.ask("GET", "/openapi.json").body)["paths"];
  std::set<std::string> left_out;
  for (const auto& route : node.served().custom_routes().all)
    if (paths[route.path][boost::to_lower_copy(route.method)]["operationId"] != route.operation)
      left_out.insert(route.operation);
  const std::set<std::string> expected{"page",         "embedded-page", "crest.image",
                                       "livez",        "readyz",        "metrics",
                                       "openapi.json", "robots",        "sitemap"};
  BOOST_TEST(left_out == expected, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(the_permission_of_every_route_is_enforced) {
  using enum front::permission;
  for (const bool is_public : {false, true}) {
    served_node node{with_all_routes(is_public)};
    const header_list viewer{bearer(node.make_account("en/jane", VIEWER))};
    for (const auto& route : node.served().custom_routes().all) {
      if (route.allowed == anyone)
        continue;
      const bool is_open = is_public && route.allowed == reader;
      BOOST_TEST((status_of(node, route) != 401) == is_open, route.operation);
      if (route.allowed == operators)
        BOOST_TEST(status_of(node, route, viewer) == 403, route.operation);
    }
  }
}

BOOST_AUTO_TEST_CASE(the_document_has_no_role_that_the_league_does_not_offer) {
  const served_node node;
  BOOST_TEST(node.ask("GET", "/openapi.json").body.find("\"MEMBER\"") == std::string::npos);
}
