// What `supervisors` shows by default, and what a node remembers for it.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/supervision/failure_history.hpp"
#include "nodes/shell/supervisor_text.hpp"

#include <algorithm>

using namespace touchline;

namespace {

/// Three nodes with 255 partitions, each of which has two teams and no accounts.
cluster::SupervisorTree idle_tree() {
  cluster::SupervisorTree out;
  for (uint32_t i = 0; i < 255; ++i) {
    auto& node = i < 3 ? *out.add_node() : *out.mutable_node(static_cast<int>(i % 3));
    node.set_node(i % 3 + 1);
    auto& partition = *node.add_partition();
    partition.set_partition(i);
    partition.set_running(true);
    partition.add_kind()->set_kind("identity");
    auto& teams = *partition.add_kind();
    teams.set_kind("team");
    teams.set_active(2);
  }
  return out;
}

cluster::Failure& add_failure(cluster::NodeSupervisor& node, const std::string& address,
                              const std::string& cause) {
  node.set_failures(node.failures() + 1);
  auto& out = *node.add_failure();
  out.set_time_ms(static_cast<int64_t>(1'000 * node.failures()));
  out.set_address(address);
  out.set_text(cause);
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(an_idle_cluster_takes_a_line_for_each_node) {
  BOOST_TEST(shell::supervision_summary_text(idle_tree(), {})
             == "Nothing has restarted since the nodes started.\n\n"
                "node-1: 85 partitions, 170 actors, 0 restarts\n"
                "node-2: 85 partitions, 170 actors, 0 restarts\n"
                "node-3: 85 partitions, 170 actors, 0 restarts\n"
                "Use `supervisors NODE` or `supervisors --all` to expand the tree.\n");
  const auto expanded = shell::supervision_tree_text(idle_tree());
  BOOST_TEST(expanded.find("  partition 254: 2 actors\n    2 team\n") != std::string::npos);
  BOOST_TEST(expanded.find("identity") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(restarts_come_first_and_a_flood_hides_no_other_cause) {
  auto tree = idle_tree();
  auto& failure = add_failure(*tree.mutable_node(1), "team/en/a", "division by \033zero");
  failure.set_has_restarted(true);
  failure.set_snapshot_position(256);
  failure.set_replayed_records(3);
  for (int i = 0; i < 60; ++i)
    add_failure(*tree.mutable_node(1), "team/en/b" + std::to_string(i), "restarted by an operator");
  const auto text = shell::supervision_summary_text(tree, {80, false});
  BOOST_TEST(text.starts_with("61 restarts since the nodes started, including these 3"), text);
  BOOST_TEST(text.find("team/en/a on node 2\n"
                       "    division by  zero; loaded from snapshot 256 and 3 records\n")
               != std::string::npos,
             text);
  BOOST_TEST(std::ranges::count(text, '\n') < 24);
  BOOST_TEST(shell::supervision_tree_text(tree).find("team/en/b0 ") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_node_forgets_ordered_restarts_before_real_failures) {
  actors::failure_history history;
  history.note({1, 0, "team/en/a", "division by zero"});
  for (size_t i = 0; i < 2 * actors::max_noted_failures; ++i)
    history.note({2, 0, "team/en/b", "restarted by an operator", true});
  BOOST_TEST(history.newest().size() == actors::max_noted_failures);
  BOOST_TEST(history.newest().front().address == "team/en/a");
}
