// What `config check` says about zones.
#include <boost/test/unit_test.hpp>

#include "tests/support/cluster/cluster_file.hpp"

using namespace touchline;
using namespace touchline::testing;

namespace {

/// The findings for the small cluster with these zones, of which an empty one is left out.
std::string findings(const std::vector<std::string>& zones, const std::string& settings = {},
                     const std::string& sections = {}) {
  auto text = with_settings(settings + '\n') + sections;
  for (size_t i = 0; i < zones.size(); ++i) {
    const auto id = "id = " + std::to_string(i + 1) + ',';
    if (!zones[i].empty())
      text = changed(text, id, std::string{id}.append(" zone = \"").append(zones[i]).append("\","));
  }
  std::string out;
  for (const auto& x : check_text(text).mistakes)
    out.append(x.warning ? "Warning: " : "").append(x.text);
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(three_zones_need_no_advice) {
  BOOST_TEST(findings({"london", "leeds", "eu-west-2.a"}, R"(leader-zone = "leeds")") == "");
}

BOOST_AUTO_TEST_CASE(a_wrong_name_is_the_only_error_that_it_causes) {
  BOOST_TEST(findings({"New York", "b", "c"}, R"(leader-zone = "new-york")")
             == "cluster.nodes[1].zone must be 1 to 64 lower-case letters, digits, hyphens or "
                "dots, not \"New York\".");
  BOOST_TEST(findings({"a", "b", "c"}, "leader-zone = 1")
             == "cluster.leader-zone must be a quoted string.");
}

BOOST_AUTO_TEST_CASE(the_leader_zone_must_have_a_node_unless_the_file_is_for_one_server) {
  const std::vector<std::string> zones{"london", "leeds", "york"};
  const std::string error = "cluster.leader-zone is \"londn\", but this file has no node with the "
                            "role \"data\" in that zone; the closest match is \"london\".";
  BOOST_TEST(findings(zones, R"(leader-zone = "londn")") == error);
  BOOST_TEST(findings(zones, R"(leader-zone = "londn")", "touchline {\n node = \"node-1\"\n}\n")
             == "Warning: " + error);
}

BOOST_AUTO_TEST_CASE(layouts_that_cannot_lose_a_zone_get_advice) {
  BOOST_TEST(findings({"a", "a", "b"})
             == "Warning: cluster.nodes cannot hold 3 replicas with at most 1 in each zone, so the "
                "loss of one zone would stop partitions; add a node in a new zone.");
  BOOST_TEST(findings({"a", "b", "c"}, "replicas = 1").ends_with("use 3 or more."));
  BOOST_TEST(findings({"a", "", "c"}).starts_with("Warning: cluster.nodes[2].zone is missing"));
}
