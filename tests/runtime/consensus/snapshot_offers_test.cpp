// A leader that compacts its log while a member installs a snapshot.
#include "tests/runtime/consensus/small_group.hpp"

#include <boost/test/unit_test.hpp>

using namespace touchline::consensus;

namespace {

/// Far less than the install timeout.
constexpr uint64_t a_few_heartbeats_ms = 500;

/// A group of three in which one member has begun to install a snapshot.
struct installing_group {
  installing_group() {
    group.pass(200);
    group.silent = {member};
    group.pass(2'500);
    write_and_compact(10);
    group.silent.clear();
    group.pass(a_few_heartbeats_ms);
    BOOST_TEST_REQUIRE(offers().size() == 1U);
  }

  std::vector<snapshot_offer>& offers() { return group.all_of(member).offers; }

  void write(int commands) {
    for (int i = 0; i < commands; ++i)
      BOOST_TEST_REQUIRE(group.propose(leader, "command"));
  }

  /// Writes 20 commands, and removes all but `trailing` entries.
  void write_and_compact(uint64_t trailing) {
    write(20);
    auto& self = group.at(leader);
    effects out;
    BOOST_TEST_REQUIRE(self.compact(self.commit_index(), trailing, group.now, out).has_value());
    group.carry_out(leader, std::move(out));
  }

  void finish_installing() {
    const auto point = offers().back().point;
    auto& disk = group.all_of(member).disk;
    disk.snapshot = point;
    disk.log.clear();
    group.carry_out(member, group.at(member).snapshot_installed(point, group.now));
  }

  small_group group{{1, 2, 3}};
  server_id leader = group.elect();
  server_id member = leader % 3 + 1;
};

} // namespace

BOOST_AUTO_TEST_SUITE(snapshot_offers_test)

BOOST_FIXTURE_TEST_CASE(f13_a_member_that_has_installed_an_earlier_offer_gets_the_log_at_once,
                        installing_group) {
  // Both compactions keep the log from the first offer on.
  write_and_compact(25);
  // The leader offers the newer snapshot, which a member that is installing ignores.
  group.pass(group.options.install_timeout_ms);
  write_and_compact(42);
  group.pass(a_few_heartbeats_ms);
  finish_installing();
  group.pass(a_few_heartbeats_ms);
  BOOST_TEST(group.at(member).commit_index() == group.at(leader).commit_index());
  BOOST_TEST(offers().size() == 1U);
}

BOOST_FIXTURE_TEST_CASE(f13_a_member_that_has_lost_its_offer_gets_another_at_once,
                        installing_group) {
  write_and_compact(1);
  group.start(member);
  group.pass(a_few_heartbeats_ms);
  BOOST_TEST_REQUIRE(offers().size() == 2U);
  BOOST_TEST(offers().back().point.index == group.at(leader).commit_index());
}

BOOST_FIXTURE_TEST_CASE(an_offer_stands_until_its_member_has_caught_up, installing_group) {
  const auto offered = offers().front().point.index;
  write(100);
  group.slow = {member};
  finish_installing();
  group.pass(a_few_heartbeats_ms);
  BOOST_TEST(group.at(leader).match_index(member) == offered);
  BOOST_TEST(group.at(leader).offered_index(member) == offered);
  group.slow.clear();
  group.report(member);
  group.pass(a_few_heartbeats_ms);
  BOOST_TEST(group.at(leader).match_index(member) == group.at(leader).last_index());
  BOOST_TEST(group.at(leader).offered_index(member) == 0U);
}

BOOST_FIXTURE_TEST_CASE(a_second_offer_replaces_one_whose_log_is_gone, installing_group) {
  write_and_compact(1);
  BOOST_TEST(group.at(leader).offered_index(member) == 0U);
  finish_installing();
  group.pass(a_few_heartbeats_ms);
  BOOST_TEST_REQUIRE(offers().size() == 2U);
  BOOST_TEST(group.at(leader).offered_index(member) == offers().back().point.index);
}

BOOST_AUTO_TEST_SUITE_END()
