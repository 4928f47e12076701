// Content on its way from one store to another, without a replica.
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/replicas/content_marks.hpp"
#include "nodes/cluster/replicas/content_transfer.hpp"
#include "storage/streams/memory_store.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <utility>
#include <vector>

using namespace touchline;
using namespace touchline::cluster;

namespace {

const std::string group = "3";
constexpr uint64_t applied = 70;

/// A disk with teams, which belong to the partition, and a season, which does not.
struct disk {
  explicit disk(const std::vector<std::string>& teams) {
    storage::write_batch batch;
    for (auto& team : teams)
      for (uint64_t position = 1; position <= 3; ++position)
        batch.append("team/" + team, position, team + std::to_string(position));
    batch.append("season/en", 1, "other");
    write(batch);
  }

  void write(const storage::write_batch& batch) {
    BOOST_TEST_REQUIRE(store.commit({&batch, 1}).has_value());
  }

  std::vector<std::string> addresses() const { return store.addresses("", "", 100).value(); }

  /// Small pieces, so that there are several.
  content_transfer transfer() const {
    constexpr size_t piece_bytes = 40;
    return {store, group, [](std::string_view address) { return address.starts_with("team/"); },
            piece_bytes};
  }

  storage::memory_store store;
};

consensus::snapshot_offer offer() {
  auto leader = consensus::server_id_of(1, 1);
  return {leader, {60, 2, {1, {{leader, consensus::server_role::voter}}}}};
}

/// Fetches everything; what is left is to put it in its place.
void fetch_all(const disk& from, disk& to, content_transfer& transfer) {
  auto source = from.transfer();
  transfer.fetch(offer(), 2);
  size_t pieces = 0;
  for (auto next = transfer_next::ask; next == transfer_next::ask; ++pieces) {
    auto query = transfer.next_query(0);
    BOOST_TEST_REQUIRE(query.term() == 2u);
    auto step = transfer.take(query.cursor(), source.give(query, applied));
    BOOST_TEST_REQUIRE(step.has_value());
    to.write(step->batch);
    next = step->next;
    BOOST_TEST_REQUIRE((next == transfer_next::ask || next == transfer_next::unpack));
  }
  BOOST_TEST(pieces > 2u);
  BOOST_TEST(!transfer.is_fetching());
}

/// Writes up to `most` steps; true when that was the last one.
bool unpack(disk& to, content_transfer& transfer, size_t most = 1'000) {
  for (size_t i = 0; i < most; ++i) {
    auto step = transfer.unpack();
    BOOST_TEST_REQUIRE(step.has_value());
    to.write(step->batch);
    if (step->next == transfer_next::finished)
      return true;
  }
  return false;
}

void check_copy(const disk& to) {
  BOOST_TEST(to.addresses() == (std::vector<std::string>{"season/en", "team/ash", "team/oak"}),
             boost::test_tools::per_element());
  BOOST_TEST(to.store.read_record("team/oak", 3).value().value() == "oak3");
  auto state = read_replica_state(to.store, group);
  BOOST_TEST_REQUIRE(state.has_value());
  BOOST_TEST(state->applied == applied);
  BOOST_TEST(!state->install.has_value());
  BOOST_TEST(state->stored.snapshot->index == offer().point.index);
  BOOST_TEST(!to.store.read_staged(group, 1).value().has_value());
}

} // namespace

BOOST_AUTO_TEST_SUITE(content_on_its_way)

BOOST_AUTO_TEST_CASE(it_takes_the_place_of_what_was_there_before) {
  disk leader{{"ash", "oak"}};
  disk follower{{"elm", "oak"}};
  auto transfer = follower.transfer();
  fetch_all(leader, follower, transfer);
  // Until all of it is there nothing has changed.
  BOOST_TEST(follower.addresses().size() == 3u);
  BOOST_TEST(unpack(follower, transfer));
  BOOST_TEST(transfer.finish().applied == applied);
  BOOST_TEST(!transfer.is_unpacking());
  check_copy(follower);
}

BOOST_AUTO_TEST_CASE(a_copy_of_what_goes_on_is_compared_with_nobody_before_the_log_has_caught_up) {
  const disk leader{{"ash", "oak"}};
  disk follower{{}};
  const auto source = leader.transfer();
  auto transfer = follower.transfer();
  transfer.fetch(offer(), 2);
  // The leader passes a position at which everybody compares.
  auto reached = content_marks::distance - 1;
  for (; transfer.is_fetching(); ++reached) {
    const auto query = transfer.next_query(0);
    follower.write(transfer.take(query.cursor(), source.give(query, reached)).value().batch);
  }
  BOOST_TEST(unpack(follower, transfer));
  const auto copy = transfer.finish();
  BOOST_TEST(copy.applied == content_marks::distance - 1);
  BOOST_TEST(!is_comparable(content_marks::distance, copy.ahead_to));
  BOOST_TEST(is_comparable(reached - 1, copy.ahead_to));
  BOOST_TEST(is_comparable(2 * content_marks::distance, copy.ahead_to));
}

BOOST_AUTO_TEST_CASE(after_a_crash_at_any_step_the_next_life_goes_on) {
  disk leader{{"ash", "oak"}};
  size_t crashes = 0;
  for (bool done = false; !done; ++crashes) {
    disk follower{{"elm", "oak"}};
    auto first = follower.transfer();
    fetch_all(leader, follower, first);
    done = unpack(follower, first, crashes);
    if (!done) {
      auto state = read_replica_state(follower.store, group);
      BOOST_TEST_REQUIRE(state.has_value());
      BOOST_TEST_REQUIRE(state->install.has_value());
      auto second = follower.transfer();
      second.resume(*state->install);
      BOOST_TEST(unpack(follower, second));
    }
    check_copy(follower);
  }
  BOOST_TEST(crashes > 4u);
}

BOOST_AUTO_TEST_CASE(what_is_refused_is_asked_for_again_and_never_taken_for_content) {
  disk leader{{"ash"}};
  disk follower{{}};
  auto source = leader.transfer();
  auto transfer = follower.transfer();
  constexpr int64_t patience_ms = 500;
  transfer.fetch(offer(), 2);
  auto query = transfer.next_query(1'000);
  auto is_ignored = [&](const std::string& cursor, const Reply& reply) {
    auto step = transfer.take(cursor, reply);
    return step && step->next == transfer_next::none && step->batch.empty();
  };
  BOOST_TEST(is_ignored("elsewhere", source.give(query, applied)));
  BOOST_TEST(!transfer.must_ask_again(1'000, patience_ms));
  BOOST_TEST(transfer.must_ask_again(1'501, patience_ms));
  auto refusal = failed(OVERLOADED, "the node is busy");
  BOOST_TEST(is_ignored("", refusal));
  BOOST_TEST(transfer.must_ask_again(1'000, patience_ms));
  transfer.next_query(1'200);
  BOOST_TEST(!transfer.must_ask_again(1'200, patience_ms));
  // Whatever else is in it.
  refusal.mutable_content()->set_applied(applied);
  refusal.mutable_content()->set_at_end(true);
  BOOST_TEST(is_ignored("", refusal));
  // It began before what is offered now.
  BOOST_TEST(is_ignored("", source.give(query, offer().point.index - 1)));
  // Asking again is no progress.
  BOOST_TEST(!transfer.is_overdue(1'500, patience_ms));
  BOOST_TEST(transfer.is_overdue(1'501, patience_ms));
  BOOST_TEST((transfer.take("", source.give(query, applied))->next != transfer_next::none));
  transfer.clear();
  BOOST_TEST(!transfer.is_overdue(10'000, patience_ms));
  BOOST_TEST(!transfer.must_ask_again(10'000, patience_ms));
}

BOOST_AUTO_TEST_CASE(a_damaged_piece_is_not_kept) {
  disk follower{{}};
  auto transfer = follower.transfer();
  transfer.fetch(offer(), 2);
  Reply reply;
  reply.mutable_content()->set_applied(applied);
  reply.mutable_content()->set_operations("no operations");
  BOOST_TEST(!transfer.take("", reply).has_value());
}

BOOST_AUTO_TEST_CASE(a_partition_that_leaves_takes_what_is_its_own) {
  disk node{{"ash", "oak"}};
  storage::write_batch known;
  known.put_replica(group, vote_field, encode_vote({2, 0}));
  known.put_replica(group, applied_field, encode_applied(applied));
  node.write(known);
  auto transfer = node.transfer();
  transfer.dissolve();
  BOOST_TEST(transfer.is_dissolving());
  BOOST_TEST(unpack(node, transfer));
  BOOST_TEST(node.addresses() == std::vector<std::string>{"season/en"},
             boost::test_tools::per_element());
  BOOST_TEST(node.store.groups().value().empty());
}

BOOST_AUTO_TEST_SUITE_END()
