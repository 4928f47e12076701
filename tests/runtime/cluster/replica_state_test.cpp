// What a replica starts from when its journal, and with it the log, is lost.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/cluster/replicas/replica_state.hpp"
#include "storage/streams/memory_store.hpp"

namespace {

namespace cluster = touchline::cluster;

/// A log of one entry, and content that is applied up to `applied`.
cluster::replica_state state_with(uint64_t applied, uint64_t point) {
  const std::vector<touchline::consensus::server> members{{1}};
  auto rows = cluster::newborn_rows("0", members);
  rows.put_replica("0", cluster::applied_field, cluster::encode_applied(applied));
  rows.put_replica("0", cluster::applied_point_field,
                   cluster::encode_snapshot({point, 1, {1, members}}));
  touchline::storage::memory_store store;
  BOOST_TEST_REQUIRE(store.commit({&rows, 1}).has_value());
  return cluster::read_replica_state(store, "0").value();
}

} // namespace

BOOST_AUTO_TEST_SUITE(replica_state_)

BOOST_AUTO_TEST_CASE(a_log_that_ends_before_the_content_continues_behind_the_content) {
  const auto state = state_with(40, 40);
  BOOST_TEST(state.lost_log);
  BOOST_TEST(state.stored.first_index == 41U);
  BOOST_TEST(state.stored.entries.empty());
  BOOST_TEST(state.leftover_to == 1U);
}

BOOST_AUTO_TEST_CASE(a_whole_log_or_an_installed_snapshot_is_not_taken_for_a_loss) {
  BOOST_TEST(!state_with(1, 1).lost_log);
  BOOST_TEST(!state_with(40, 1).lost_log);
}

BOOST_AUTO_TEST_SUITE_END()
