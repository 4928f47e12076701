// Whether replicas hold the same, from what their nodes tell each other.
#include "nodes/cluster/replicas/content_marks.hpp"

#include <boost/test/unit_test.hpp>

using namespace touchline::cluster;

namespace {

constexpr size_t three_replicas = 3;
constexpr auto patience = content_comparison::patience_ms;

News news_of(const std::vector<content_mark>& marks) {
  content_marks all;
  for (auto mark : marks)
    all.note(0, mark);
  News out;
  put_into(out, all.all());
  return out;
}

/// The differences that are left after the patience.
std::vector<content_difference> differences(content_comparison& comparison,
                                            const std::vector<content_mark>& own) {
  content_marks all;
  for (auto mark : own)
    all.note(0, mark);
  comparison.look(all.all(), three_replicas, 1);
  return comparison.look(all.all(), three_replicas, 1 + patience);
}

} // namespace

BOOST_AUTO_TEST_SUITE(marks_of_content)

BOOST_AUTO_TEST_CASE(the_same_content_differs_from_nobody) {
  content_comparison comparison;
  comparison.hear(2, news_of({{1'024, 7}, {1'100, 8}}));
  comparison.hear(3, news_of({{1'024, 7}}));
  BOOST_TEST(differences(comparison, {{1'024, 7}, {1'090, 9}}).empty());
}

BOOST_AUTO_TEST_CASE(one_is_outvoted_by_two_who_agree) {
  content_comparison comparison;
  comparison.hear(2, news_of({{20, 7}}));
  comparison.hear(3, news_of({{20, 7}}));
  auto found = differences(comparison, {{20, 6}});
  BOOST_TEST_REQUIRE(found.size() == 1u);
  BOOST_TEST(found.front().is_outvoted);
  BOOST_TEST(found.front().index == 20u);
  BOOST_TEST(found.front().others == (std::vector<uint32_t>{2, 3}),
             boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(one_against_one_is_no_majority) {
  content_comparison comparison;
  comparison.hear(2, news_of({{20, 7}}));
  comparison.hear(3, news_of({{20, 5}}));
  auto found = differences(comparison, {{20, 6}});
  BOOST_TEST_REQUIRE(found.size() == 1u);
  BOOST_TEST(!found.front().is_outvoted);
}

BOOST_AUTO_TEST_CASE(a_difference_that_passes_does_not_count) {
  content_comparison comparison;
  content_marks own;
  own.note(0, {20, 6});
  comparison.hear(2, news_of({{20, 7}}));
  BOOST_TEST(comparison.look(own.all(), three_replicas, 1).empty());
  comparison.hear(2, news_of({{20, 6}}));
  BOOST_TEST(comparison.look(own.all(), three_replicas, patience / 2).empty());
  comparison.hear(2, news_of({{20, 7}}));
  BOOST_TEST(comparison.look(own.all(), three_replicas, 1 + patience).empty());
}

BOOST_AUTO_TEST_CASE(a_busy_replica_keeps_the_positions_that_all_pass) {
  content_marks marks;
  for (uint64_t index = 1; index <= 10 * content_marks::distance; index += 1)
    if (index % 100 == 0 || index % content_marks::distance == 0)
      marks.note(3, {index, index});
  auto kept = marks.all().at(3);
  BOOST_TEST(kept.size() == 4u);
  for (auto& mark : kept)
    BOOST_TEST(mark.index % content_marks::distance == 0u);
  marks.forget(3);
  BOOST_TEST(marks.all().empty());
}

BOOST_AUTO_TEST_SUITE_END()
