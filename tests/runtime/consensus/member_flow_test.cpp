// What a leader sends to a member that is slow, or whose messages are lost (F14).
#include "nodes/consensus/member_flow.hpp"
#include "tests/runtime/consensus/small_group.hpp"

#include <boost/test/unit_test.hpp>

using namespace touchline::consensus;

namespace {

/// A group of three whose messages are counted from when it has a leader.
struct counted_group {
  counted_group() {
    group.pass(200);
    group.sent.clear();
  }

  void write(size_t commands, size_t bytes_each = 10) {
    for (size_t i = 0; i < commands; ++i)
      BOOST_TEST_REQUIRE(group.propose(leader, std::string(bytes_each, 'x')));
  }

  size_t messages_sent() const {
    return static_cast<size_t>(std::ranges::count(group.sent, member, &message::to));
  }

  size_t entries_sent() const {
    size_t out = 0;
    for (const auto& x : group.sent)
      if (const auto* append = std::get_if<append_entries>(&x.body); append && x.to == member)
        out += append->entries.size();
    return out;
  }

  bool is_level() { return group.at(member).last_index() == group.at(leader).last_index(); }

  small_group group{{1, 2, 3}};
  server_id leader = group.elect();
  server_id member = (leader % 3) + 1;
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(flow_of_entries, counted_group)

BOOST_AUTO_TEST_CASE(entries_are_sent_once_however_late_the_member_answers) {
  group.cut = {{member, leader}};
  write(100);
  group.pass(5'000);
  group.cut.clear();
  group.pass(300);
  BOOST_TEST(is_level());
  BOOST_TEST(entries_sent() == 100U);
}

BOOST_AUTO_TEST_CASE(a_lost_entry_is_sent_again_although_no_other_follows) {
  group.cut = {{leader, member}};
  write(1);
  group.cut.clear();
  group.pass(2 * group.options.heartbeat_ms + 10);
  BOOST_TEST(is_level());
  BOOST_TEST(entries_sent() == 2U);
}

BOOST_AUTO_TEST_CASE(outdated_rejections_do_not_repeat_an_entry) {
  group.cut = {{leader, member}};
  write(1);
  group.cut = {{member, leader}};
  group.pass(900);
  // All answers arrive together, before the member receives anything else.
  for (const auto& x : std::exchange(group.sent, {}))
    if (x.from == member)
      group.carry_out(leader, group.at(leader).receive(encode(x), group.now));
  group.cut.clear();
  group.pass(500);
  BOOST_TEST(is_level());
  BOOST_TEST(entries_sent() == 1U);
}

BOOST_AUTO_TEST_CASE(a_member_that_is_back_catches_up_with_the_next_heartbeat) {
  group.silent = {member};
  write(100);
  group.pass(10'000);
  group.silent.clear();
  group.sent.clear();
  group.pass(group.options.heartbeat_ms + 10);
  BOOST_TEST(is_level());
  BOOST_TEST(entries_sent() == 100U);
}

BOOST_AUTO_TEST_CASE(a_member_without_room_gets_no_message_for_each_command) {
  group.cut = {{member, leader}};
  write(500, min_inflight_bytes / 2);
  BOOST_TEST(messages_sent() == 2U);
}

BOOST_AUTO_TEST_CASE(a_fast_member_gets_more_at_a_time) {
  write(20, min_inflight_bytes);
  group.cut = {{member, leader}};
  write(20, min_inflight_bytes);
  BOOST_TEST(is_level());
}

BOOST_AUTO_TEST_SUITE_END()
