// A table is computed once for all readers, and again after every change.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/entities/read_cache.hpp"
#include "tests/support/actors/test_node.hpp"

using namespace touchline;
using namespace touchline::testing;

BOOST_AUTO_TEST_CASE(a_cached_table_is_never_out_of_date) {
  test_node node;
  const auto season = open_season(node);
  const auto& hits = *node.runtime().metrics().cached_reads;
  uint32_t played = 0;
  for (const auto& match : season.fixtures()) {
    BOOST_REQUIRE(node.ask("result/" + std::to_string(match.number()), result_of(match)).ok());
    BOOST_REQUIRE(node.settle());
    const auto before = hits.value();
    const auto first = node.read<LeagueTable>(table_get());
    BOOST_TEST(first.results() == ++played);
    BOOST_TEST(hits.value() == before);
    BOOST_TEST(node.read<LeagueTable>(table_get()).SerializeAsString()
               == first.SerializeAsString());
    BOOST_TEST(hits.value() == before + 1);
  }
  BOOST_TEST(played == 12U);
}

BOOST_AUTO_TEST_CASE(tables_and_statistics_are_cached_side_by_side) {
  test_node node;
  play(node, open_season(node));
  BOOST_REQUIRE(node.settle());
  StatsGet stats;
  stats.set_league("en.1");
  stats.set_season("2022-23");
  for (int round = 0; round < 2; ++round) {
    BOOST_TEST(node.read<LeagueTable>(table_get()).rows_size() == 4);
    BOOST_TEST(node.read<LeagueStats>(stats).teams(0).form().size() == 5U);
  }
  BOOST_TEST(node.runtime().metrics().cached_reads->value() == 2);
}

BOOST_AUTO_TEST_CASE(a_refusal_is_not_cached) {
  test_node node;
  for (const auto* id : {"first", "second"})
    BOOST_TEST(node.ask(id, table_get()).code == NOT_FOUND);
  BOOST_TEST(node.runtime().metrics().cached_reads->value() == 0);
}

BOOST_AUTO_TEST_CASE(an_answer_is_repeated_only_for_the_same_key) {
  actors::read_cache cache;
  cache.put({1, "read", 7, 3}, "answer");
  BOOST_REQUIRE(cache.find({1, "read", 7, 3}) != nullptr);
  BOOST_TEST(*cache.find({1, "read", 7, 3}) == "answer");
  BOOST_TEST(cache.find({2, "read", 7, 3}) == nullptr);
  BOOST_TEST(cache.find({1, "other", 7, 3}) == nullptr);
  BOOST_TEST(cache.find({1, "read", 8, 3}) == nullptr);
  BOOST_TEST(cache.find({1, "read", 7, 4}) == nullptr);
}

BOOST_AUTO_TEST_CASE(the_cache_holds_one_answer_of_limited_size_for_each_read) {
  actors::read_cache cache;
  cache.put({1, "", 7, 3}, std::string(actors::max_cached_answer_bytes, 'x'));
  BOOST_TEST(cache.find({1, "", 7, 3}) != nullptr);
  cache.put({1, "", 8, 3}, std::string(actors::max_cached_answer_bytes + 1, 'x'));
  BOOST_TEST(cache.find({1, "", 7, 3}) == nullptr);
  BOOST_TEST(cache.find({1, "", 8, 3}) == nullptr);
}
