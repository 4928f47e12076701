// Log histories, and replicas that use them to keep entries which a majority has lost.
#include "tests/runtime/consensus/small_group.hpp"

#include <boost/test/unit_test.hpp>

using namespace touchline::consensus;

namespace {

log_history history(std::vector<leadership> leaderships, uint64_t committed, uint64_t last) {
  return {std::move(leaderships), committed, last};
}

/// Members 2 and 3 commit "kept" in a term of their own. Then 2 comes back from an earlier disk,
/// and commits "other" at the same index with 1, while 3 is away.
struct forked_group : small_group {
  forked_group() : small_group{{1, 2, 3}} {
    const auto image = all_of(2).disk;
    silent = {1};
    restart(2);
    restart(3);
    BOOST_TEST_REQUIRE(propose(elect(), "kept"));
    pass(200);
    silent = {3};
    all_of(2).disk = image;
    restart(1);
    restart(2);
    BOOST_TEST_REQUIRE(propose(elect(), "other"));
    pass(200);
  }

  void restart(server_id id) {
    ++options.leader_mark;
    start(id);
  }
};

} // namespace

BOOST_AUTO_TEST_CASE(a_log_that_continues_another_one_does_not_differ_from_it) {
  const auto shorter = history({{1, 1, 0}, {2, 2, 7}}, 5, 5);
  const auto longer = history({{1, 1, 0}, {2, 2, 7}, {6, 3, 8}}, 9, 9);
  BOOST_TEST(!first_difference(shorter, longer));
  // A history may start in the middle of a term, without its mark.
  BOOST_TEST(!first_difference(history({{4, 2, 0}, {6, 3, 8}}, 7, 7), longer));
  BOOST_TEST(!first_difference({}, longer));
}

BOOST_AUTO_TEST_CASE(logs_differ_from_the_first_entry_that_another_leader_wrote) {
  const auto x = history({{1, 1, 0}, {2, 2, 7}}, 9, 9);
  const auto later_term = history({{1, 1, 0}, {2, 2, 7}, {6, 3, 8}}, 900, 900);
  BOOST_TEST(first_difference(x, later_term).value_or(0) == 6U);
  BOOST_TEST(first_difference(later_term, x).value_or(0) == 6U);
  BOOST_TEST(first_difference(x, history({{1, 1, 0}, {2, 2, 8}}, 9, 9)).value_or(0) == 2U);
}

BOOST_AUTO_TEST_CASE(only_committed_entries_can_be_contradicted) {
  auto x = history({{1, 1, 0}, {2, 2, 7}, {6, 4, 9}}, 5, 8);
  BOOST_TEST(x.is_contradicted_by(5, 3));
  BOOST_TEST(x.is_contradicted_by(2, 2, 8));
  BOOST_TEST(x.is_contradicted_by(7, 1));
  BOOST_TEST(!x.is_contradicted_by(0, 0));
  BOOST_TEST(!x.is_contradicted_by(5, 2));
  BOOST_TEST(!x.is_contradicted_by(6, 3));
  x.truncate(3);
  BOOST_TEST((x == history({{1, 1, 0}, {2, 2, 7}}, 5, 5)));
}

BOOST_AUTO_TEST_CASE(a_history_is_bounded_and_claims_nothing_about_a_gap) {
  log_history x;
  for (uint64_t i = 1; i <= 2 * remembered_leaderships; ++i) {
    x.append(i, i, i);
    x.commit(i);
  }
  BOOST_TEST(x.leaderships.size() == remembered_leaderships);
  x.skip_to(1'000, 2 * remembered_leaderships);
  BOOST_TEST(x.at(500) != nullptr);
  x.skip_to(2'000, 999);
  BOOST_TEST(x.at(1'500) == nullptr);
  BOOST_TEST(x.is_valid());
  BOOST_TEST(!history({{5, 1, 0}, {2, 2, 0}}, 5, 5).is_valid());
}

BOOST_FIXTURE_TEST_CASE(two_leaders_of_one_term_are_told_apart, forked_group) {
  BOOST_TEST_REQUIRE(at(1).term_of(3) == at(3).term_of(3));
  BOOST_TEST(first_difference(at(1).history(), at(3).history()).value_or(0) == 2U);
}

BOOST_FIXTURE_TEST_CASE(a_restarted_replica_keeps_committed_entries_that_its_leader_lacks,
                        forked_group) {
  // The image's side goes on to a later term, and overwrites index 3 in it.
  all_of(1).disk.truncate(3);
  all_of(2).disk.truncate(3);
  restart(1);
  restart(2);
  const auto leader = elect();
  auto stored = all_of(3).disk.stored();
  stored.committed = 3;
  options.id = 3;
  core holder{options, {}};
  holder.start(stored, now);
  const auto term = at(leader).term();
  for (const auto& offered :
       {message{3, leader, term, 0, append_entries{2, 2, 3, at(leader).entries(3, 3, 100)}},
        message{3, leader, term, 0, install_snapshot{{3, term, at(leader).members()}}}}) {
    const auto effects = holder.receive(encode(offered), now);
    BOOST_TEST((!effects.truncate_from && !effects.install && effects.messages.empty()));
  }
  BOOST_TEST(holder.refused_leader() == leader);
  BOOST_TEST(holder.term_of(3) == 2U);
  BOOST_TEST(holder.failure().empty());
}
