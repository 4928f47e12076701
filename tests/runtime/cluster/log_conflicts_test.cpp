// What a node concludes from the log histories of others, without a cluster.
#include "nodes/cluster/replicas/log_conflicts.hpp"
#include "storage/streams/memory_store.hpp"

#include <boost/test/unit_test.hpp>

using namespace touchline::cluster;
using touchline::storage::memory_store;

namespace {

/// One leader wrote everything up to `last`.
replica_history old_log(uint64_t committed, uint64_t last) {
  return {{{{1, 2, 20}}, committed, last}, 2};
}

/// A later leader took over at entry 7.
replica_history new_log(uint64_t committed, uint64_t last, uint64_t mark = 30) {
  return {{{{1, 2, 20}, {7, 3, mark}}, committed, last}, 3};
}

News gossip_with(const replica_histories& histories) {
  News out;
  put_into(out, histories);
  return out;
}

void save(log_conflicts& conflicts, memory_store& store) {
  touchline::storage::write_batch batch;
  conflicts.store_changes(batch);
  BOOST_TEST_REQUIRE(store.commit({&batch, 1}).has_value());
}

} // namespace

BOOST_AUTO_TEST_CASE(an_uncommitted_end_of_a_log_is_not_a_conflict) {
  BOOST_TEST(!compare_logs(old_log(6, 6), new_log(9, 9)));
  BOOST_TEST(!compare_logs(old_log(6, 9), new_log(9, 9)).value().is_conflict);
  // Figure 8 of the Raft paper: term 4 commits an entry of term 2 that a stale log has replaced.
  auto committed_later = old_log(7, 7);
  committed_later.term = 4;
  BOOST_TEST(!compare_logs(committed_later, new_log(6, 7)).value().is_conflict);
}

BOOST_AUTO_TEST_CASE(a_leader_that_lacks_committed_entries_is_a_conflict_seen_from_both_sides) {
  for (const uint64_t committed : {6U, 8U}) {
    const auto x = compare_logs(old_log(9, 9), new_log(committed, 8)).value();
    const auto y = compare_logs(new_log(committed, 8), old_log(9, 9)).value();
    BOOST_TEST((x.is_conflict && y.is_conflict && x.index == 7 && x.id == y.id));
  }
}

BOOST_AUTO_TEST_CASE(a_conflict_also_stops_partitions_whose_last_commit_may_be_unknown) {
  const memory_store store;
  log_conflicts conflicts{3, store, false, 0};
  const replica_histories own{{0, old_log(9, 9)}, {1, old_log(6, 7)}, {2, old_log(6, 6)}};
  const auto theirs = gossip_with({{0, new_log(8, 8)}, {1, new_log(7, 7)}, {2, new_log(7, 7)}});
  conflicts.hear(2, theirs, own, 0);
  conflicts.hear(1, theirs, own, 0);
  BOOST_TEST((conflicts.stops(0) && conflicts.stops(1) && !conflicts.stops(2)));
  BOOST_TEST(!conflicts.outvoted_in(3));
  const auto text = conflicts.describe();
  BOOST_TEST(text.find("In partition 0, node 3 has committed entries 7 to 9 that nodes 1 and 2 "
                       "lack; node 1 has committed entries 7 to 8 instead.")
               != std::string::npos,
             text);
}

BOOST_AUTO_TEST_CASE(accepting_a_loss_covers_that_conflict_and_no_later_one) {
  memory_store store;
  const replica_histories own{{0, old_log(9, 9)}};
  const auto theirs = gossip_with({{0, new_log(8, 8)}});
  log_conflicts found{3, store, false, 0};
  found.hear(1, theirs, own, 0);
  save(found, store);
  BOOST_TEST((log_conflicts{3, store, false, 0}.stops(0)));

  log_conflicts accepted{3, store, true, 0};
  accepted.hear(1, theirs, own, accepting_ms);
  BOOST_TEST((!accepted.has_open() && accepted.stops(0) && !accepted.outvoted_in(3)));
  accepted.hear(2, theirs, own, accepting_ms);
  BOOST_TEST(accepted.outvoted_in(3).has_value());
  accepted.hear(1, gossip_with({{0, new_log(8, 8, 31)}}), own, accepting_ms);
  BOOST_TEST((accepted.has_open() && !accepted.outvoted_in(3)));
}

BOOST_AUTO_TEST_CASE(of_two_leaders_of_one_term_without_a_majority_the_uncommitted_one_gives_way) {
  const memory_store store;
  const replica_histories committed{{0, new_log(9, 9, 30)}};
  const replica_histories uncommitted{{0, new_log(6, 8, 31)}};
  const auto neither = gossip_with({{0, old_log(6, 6)}});
  log_conflicts loser{3, store, true, 0};
  loser.hear(2, gossip_with(committed), uncommitted, 0);
  BOOST_TEST((loser.stops(0) && !loser.outvoted_in(3)));
  loser.hear(1, neither, uncommitted, 0);
  // Node 1 may have taken this node's entries since it sent that. Node 2 would then give way too.
  BOOST_TEST(!loser.outvoted_in(3));
  constexpr int64_t later_ms = 2'000;
  loser.hear(2, gossip_with(committed), uncommitted, later_ms);
  BOOST_TEST(!loser.outvoted_in(3));
  loser.hear(1, neither, uncommitted, later_ms);
  BOOST_TEST(loser.outvoted_in(3).has_value());
  loser.hear(1, gossip_with(uncommitted), uncommitted, later_ms);
  BOOST_TEST(!loser.outvoted_in(3));
  log_conflicts winner{2, store, true, 0};
  for (const auto now_ms : {int64_t{0}, later_ms}) {
    winner.hear(3, gossip_with(uncommitted), committed, now_ms);
    winner.hear(1, neither, committed, now_ms);
  }
  BOOST_TEST((winner.stops(0) && !winner.outvoted_in(3)));
}
