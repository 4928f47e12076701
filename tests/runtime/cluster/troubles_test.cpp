// What a node notices of itself and others: members that stay behind, a slow disk, partitions
// without a leader, and that each trouble is told once.
#include <boost/test/unit_test.hpp>

#include "nodes/access/membership_report.hpp"
#include "nodes/cluster/health/disk_watch.hpp"
#include "nodes/cluster/health/troubles.hpp"
#include "nodes/cluster/replicas/lag_watch.hpp"
#include "nodes/cluster/replicas/leader_watch.hpp"
#include "nodes/telemetry/process_limits.hpp"
#include "storage/writer.hpp"
#include "tests/support/temporary_folder.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <fstream>

using namespace touchline;
using namespace touchline::cluster;

namespace {

constexpr auto second_node = consensus::server_id_of(2, 7);
constexpr auto third_node = consensus::server_id_of(3, 9);

storage::writer_statistics written(uint64_t calls, uint64_t ms, uint64_t waiting_ms = 0) {
  storage::writer_statistics out;
  out.disk_calls = calls;
  out.disk_us = ms * 1'000;
  out.waiting_us = waiting_ms * 1'000;
  return out;
}

struct disk_stall {
  int64_t from_ms = 0;
  int64_t for_ms = 0;
};

/// Three nodes whose disks stall once. Each gossips once a second, at its own moment.
int most_nodes_giving_way(const std::array<disk_stall, 3>& stalls) {
  std::array<disk_watch, 3> watches;
  std::array<uint32_t, 3> told_ms{};
  int most = 0;
  for (int64_t now = 0; now < 40'000; now += 100) {
    int count = 0;
    for (size_t i = 0; i < stalls.size(); ++i) {
      const auto [from_ms, for_ms] = stalls.at(i);
      const auto is_over = now > from_ms + for_ms;
      const auto waiting_ms = is_over ? 0 : std::max<int64_t>(now - from_ms, 0);
      watches.at(i).look(now, written(is_over ? 1 : 0, static_cast<uint64_t>(is_over ? for_ms : 0),
                                      static_cast<uint64_t>(waiting_ms)));
      if (now % 1'000 == static_cast<int64_t>(i) * 100)
        told_ms.at(i) = watches.at(i).write_ms();
      if (watches.at(i).gives_way(now, {told_ms.at((i + 1) % 3), told_ms.at((i + 2) % 3)}))
        ++count;
    }
    most = std::max(most, count);
  }
  return most;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_member_that_lacks_what_was_committed_seconds_ago_is_behind) {
  lag_watch watch;
  int64_t now = 1'000;
  uint64_t committed = 0;
  // Everybody is somewhat behind under load; the third node gets nothing from some time on.
  for (int i = 0; i < 100; ++i, now += 200, committed += 50)
    watch.look(now, committed,
               {{second_node, committed - std::min<uint64_t>(committed, 60)},
                {third_node, std::min<uint64_t>(committed, 1'000)}});
  BOOST_TEST(watch.behind() == std::vector<uint32_t>{3}, boost::test_tools::per_element());
  BOOST_TEST(watch.look(now, committed, {{second_node, committed}, {third_node, committed}}));
  BOOST_TEST(watch.behind().empty());
}

BOOST_AUTO_TEST_CASE(a_node_is_named_once_however_many_of_its_lives_are_members) {
  using touchline::consensus::server_id_of;
  lag_watch watch;
  for (int64_t now = 1'000; now < 10'000; now += 200)
    watch.look(now, 7, {{server_id_of(3, 1), 2}, {server_id_of(3, 2), 0}});
  BOOST_TEST(watch.behind() == std::vector<uint32_t>{3}, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(nobody_is_behind_while_nothing_is_committed) {
  lag_watch watch;
  for (int64_t now = 1'000; now < 60'000; now += 200)
    BOOST_TEST(!watch.look(now, 7, {{second_node, 7}}));
}

BOOST_AUTO_TEST_CASE(a_connected_node_that_lags_is_catching_up_whether_or_not_it_answers) {
  std::vector<NodeStatus> statuses(1);
  statuses[0].mutable_node()->set_id(1);
  *statuses[0].add_trouble() = make_trouble(behind_trouble, 3, "node 3 is lagging behind");
  BOOST_TEST(!nodes::is_catching_up(statuses, 3));
  statuses[0].add_connected(2);
  statuses[0].add_connected(3);
  ClusterMap map;
  map.add_node()->set_id(3);
  BOOST_TEST(nodes::nodes_json(statuses, map)["not_reached"][0].value("catching_up", false));
  BOOST_TEST(!nodes::is_catching_up(statuses, 2));
  statuses.emplace_back().mutable_node()->set_id(3);
  BOOST_TEST(nodes::nodes_json(statuses, map)["nodes"][1].value("catching_up", false));
  statuses[1].set_unhealthy("the disk is full");
  BOOST_TEST(!nodes::is_catching_up(statuses, 3));
}

BOOST_AUTO_TEST_CASE(a_disk_is_slow_beside_quicker_ones_and_not_alone) {
  disk_watch watch;
  int64_t now = 100'000;
  watch.look(now, written(0, 0));
  watch.look(now += 3'000, written(10, 4'000));
  BOOST_TEST(watch.write_ms() == 400u);
  now += slow_write_delay_ms;
  BOOST_TEST(!watch.gives_way(now, {}));
  BOOST_TEST(!watch.gives_way(now, {390, 200}));
  BOOST_TEST(watch.gives_way(now, {390, 20}));
  // Quick again: others lead for a while all the same.
  watch.look(now += 3'000, written(110, 4'100));
  BOOST_TEST(watch.gives_way(now, {1}));
  BOOST_TEST(watch.slow_ms() == 400U);
  BOOST_TEST(!watch.gives_way(now + 10'000, {1}));
  watch.look(now + 20'000, written(210, 4'200));
  BOOST_TEST(watch.write_ms() == 1u);
}

BOOST_AUTO_TEST_CASE(a_disk_that_hangs_is_noticed_before_its_write_ends) {
  disk_watch watch;
  watch.look(100'000, written(100, 100));
  watch.look(100'100, written(100, 100, 300));
  BOOST_TEST(watch.write_ms() == 300u);
  BOOST_TEST(watch.gives_way(100'100 + slow_write_delay_ms, {5}));
}

BOOST_AUTO_TEST_CASE(disks_that_stall_together_are_not_slower_than_each_other) {
  for (const int64_t ms : {300, 900, 5'000})
    BOOST_TEST(most_nodes_giving_way({{{5'000, ms}, {5'000, ms}, {5'000, ms}}}) == 0);
}

BOOST_AUTO_TEST_CASE(one_node_keeps_leading_when_all_disks_stall_in_turn) {
  BOOST_TEST(most_nodes_giving_way({{{5'000, 400}, {0, 0}, {0, 0}}}) == 1);
  BOOST_TEST(most_nodes_giving_way({{{5'000, 400}, {8'000, 400}, {11'000, 400}}}) == 2);
  BOOST_TEST(most_nodes_giving_way({{{5'000, 400}, {8'000, 400}, {11'000, 3'000}}}) == 2);
}

BOOST_AUTO_TEST_CASE(an_election_is_no_loss_of_a_leader) {
  leader_watch watch{2};
  BOOST_TEST((watch.first_lost(10'000) == 0u));
  watch.note(0, true, 10'000);
  watch.note(1, true, 10'000);
  BOOST_TEST(!watch.first_lost(10'000).has_value());
  watch.note(1, false, 10'000);
  BOOST_TEST(!watch.is_lost(1, 10'000 + election_patience_ms));
  watch.note(1, false, 11'000);
  BOOST_TEST(watch.is_lost(1, 10'001 + election_patience_ms));
  watch.note(1, true, 13'000);
  BOOST_TEST(!watch.is_lost(1, 60'000));
}

BOOST_AUTO_TEST_CASE(a_trouble_is_told_when_it_begins_and_when_it_ends) {
  trouble_book book;
  auto behind = make_trouble(behind_trouble, 2, "node 2 stays behind in partition 1");
  auto begun = book.update({behind});
  BOOST_TEST_REQUIRE(begun.size() == 1u);
  BOOST_TEST(begun[0].begins);
  BOOST_TEST(begun[0].text == behind.text());
  behind.set_text("node 2 stays behind in partitions 1 and 3");
  BOOST_TEST(book.update({behind}).empty());
  BOOST_TEST(book.now().front().text() == behind.text());
  BOOST_TEST(book.count(behind_trouble) == 1);
  BOOST_TEST(book.count(clock_trouble) == 0);
  auto ended = book.update({});
  BOOST_TEST_REQUIRE(ended.size() == 1u);
  BOOST_TEST(!ended[0].begins);
  BOOST_TEST(ended[0].text == "resolved: " + behind.text());
}

BOOST_AUTO_TEST_CASE(partitions_with_the_same_reason_share_a_sentence) {
  BOOST_TEST(tell_reasons({{0, "why"}, {1, "because"}, {2, "why"}, {5, "why"}})
             == "partition 1 has no leader: because; partitions 0, 2 and 5 have no leader: why");
}

BOOST_AUTO_TEST_CASE(the_memory_that_a_service_is_given_is_found_and_too_little_is_said) {
  namespace nodes = touchline::nodes;
  const touchline::testing::temporary_folder root;
  const auto put = [&root](const std::string& file, const std::string& text) {
    std::filesystem::create_directories((root.path() / file).parent_path());
    std::ofstream{root.path() / file} << text << '\n';
  };
  put("proc/self/cgroup", "0::/system.slice/touchline.service");
  put("sys/fs/cgroup/system.slice/touchline.service/memory.max", "max");
  put("sys/fs/cgroup/system.slice/memory.max", "134217728");
  const nodes::process_limits limits{100, nodes::memory_of_groups(root.path()), 1U << 29};
  const auto warnings = nodes::warnings_of(limits);
  BOOST_TEST(warnings.at(0).starts_with("this node has 128 MiB of memory but needs 256 MiB"));
  BOOST_TEST(warnings.at(1).starts_with("this node is limited to 100 open files but needs 512"));
  BOOST_TEST(nodes::refusal_of(limits).ends_with("Raise the limit (ulimit -v)."));
}
