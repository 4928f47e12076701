// Which data directory is the one that the others know, without a node.
#include "nodes/cluster/membership/directory_life.hpp"
#include "storage/streams/memory_store.hpp"

#include <boost/test/unit_test.hpp>

#include <memory>

using namespace touchline::cluster;
using touchline::storage::memory_store;

namespace {

Node node_with(uint32_t incarnation) {
  Node out;
  out.set_id(2);
  out.set_incarnation(incarnation);
  return out;
}

/// What a directory is copied by: its rows.
std::string life_of(const touchline::storage::store& directory) {
  return directory.meta("life").value().value_or("");
}

void restore(touchline::storage::store& directory, const std::string& image) {
  touchline::storage::write_batch batch;
  batch.put_meta("life", image);
  BOOST_TEST_REQUIRE(directory.commit({&batch, 1}).has_value());
}

Life start(touchline::storage::store& directory, uint64_t mark, uint64_t accepted_ms = 0) {
  return begin_life(directory, node_with(7), mark, accepted_ms).value();
}

} // namespace

BOOST_AUTO_TEST_SUITE(lives_of_a_directory)

BOOST_AUTO_TEST_CASE(a_directory_continues_every_start_that_it_has_been_through) {
  memory_store directory;
  auto first = start(directory, 1);
  for (uint64_t mark = 2; mark <= 3 * remembered_lives; ++mark)
    BOOST_TEST(continues(start(directory, mark), first));
}

BOOST_AUTO_TEST_CASE(an_old_image_does_not_continue_what_came_after_it) {
  memory_store directory;
  start(directory, 1);
  auto image = life_of(directory);
  auto later = start(directory, 2);
  auto latest = start(directory, 3);
  restore(directory, image);
  // However often it starts.
  for (uint64_t mark = 12; mark < 20; ++mark) {
    auto restored = start(directory, mark);
    BOOST_TEST(!continues(restored, later));
    BOOST_TEST(!continues(restored, latest));
  }
}

BOOST_AUTO_TEST_CASE(a_copy_of_a_directory_in_use_lacks_what_came_afterwards) {
  auto with_log
    = [](Life life, uint32_t partition, uint64_t term, uint64_t last_term, uint64_t last_index) {
        auto* log = life.add_log();
        log->set_partition(partition);
        log->set_term(term);
        log->set_last_term(last_term);
        log->set_last_index(last_index);
        return life;
      };
  memory_store directory;
  const auto first = start(directory, 1);
  const auto known = with_log(first, 3, 5, 5, 100);
  // What is there now began from it.
  const auto next = start(directory, 11);
  BOOST_TEST(continues(with_log(next, 3, 5, 5, 100), known));
  BOOST_TEST(!continues(with_log(next, 3, 5, 5, 99), known));
  BOOST_TEST(!continues(with_log(next, 3, 5, 4, 120), known));
  BOOST_TEST(!continues(with_log(next, 3, 4, 4, 100), known));
  // What was never committed may have been replaced by something shorter, also piece by piece.
  BOOST_TEST(continues(with_log(next, 3, 6, 6, 90), known));
  BOOST_TEST(continues(with_log(next, 3, 6, 4, 90), known));
  BOOST_TEST(continues(with_log(next, 3, 5, 3, 90), with_log(first, 3, 5, 4, 100)));
  // Replicas come and go.
  BOOST_TEST(continues(with_log(next, 2, 1, 1, 1), known));
  BOOST_TEST(continues(next, known));
  // A machine that was put back to an earlier moment runs on as the same start.
  auto same = known;
  same.mutable_log(0)->set_last_index(99);
  BOOST_TEST(!continues(same, known));
}

BOOST_AUTO_TEST_CASE(what_a_node_says_of_its_logs_is_kept_in_its_newest_form) {
  memory_store directory;
  memory_store other;
  auto life = start(directory, 1);
  known_lives known{other};
  BOOST_TEST(known.learn(life));
  life.set_revision(2);
  life.add_log()->set_partition(3);
  BOOST_TEST(!known.learn(life));
  BOOST_TEST(known.has_unstored());
  BOOST_TEST(known.all().front().log_size() == 1);
  life.set_revision(1);
  life.clear_log();
  BOOST_TEST(!known.learn(life));
  BOOST_TEST(known.all().front().log_size() == 1);
}

BOOST_AUTO_TEST_CASE(what_an_operator_accepts_counts_from_then_on) {
  memory_store directory;
  start(directory, 1);
  auto image = life_of(directory);
  auto later = start(directory, 2);
  restore(directory, image);
  auto accepted = start(directory, 11, 1'000);
  BOOST_TEST(continues(accepted, later));
  BOOST_TEST(!continues(later, accepted));
  BOOST_TEST(continues(start(directory, 12), accepted));
  BOOST_TEST(continues(start(directory, 13), later));
}

BOOST_AUTO_TEST_CASE(another_incarnation_is_another_directory) {
  memory_store directory;
  memory_store emptied;
  start(directory, 1);
  auto known = start(directory, 2);
  BOOST_TEST(continues(begin_life(emptied, node_with(8), 21, 0).value(), known));
}

BOOST_AUTO_TEST_CASE(the_newest_life_of_each_node_is_remembered) {
  memory_store directory;
  memory_store other;
  auto old = start(directory, 1);
  auto newer = start(directory, 2);
  known_lives known{other};
  BOOST_TEST(known.learn(old));
  BOOST_TEST(known.learn(newer));
  BOOST_TEST(!known.learn(newer));
  BOOST_TEST(!known.learn(old));
  touchline::storage::write_batch batch;
  known.put_into(batch);
  BOOST_TEST_REQUIRE(other.commit({&batch, 1}).has_value());
  known_lives read{other};
  BOOST_TEST_REQUIRE(read.all().size() == 1u);
  BOOST_TEST(read.all().front().mark() == newer.mark());
  BOOST_TEST(read.all().front().before_size() == 0);
  BOOST_TEST(!read.is_continued_by(old));
}

BOOST_AUTO_TEST_SUITE_END()
