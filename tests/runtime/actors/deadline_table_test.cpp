// Which deadline comes next, without an actor.
#include "actors/runtime/time/deadline_table.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

using touchline::actors::deadline_table;

namespace {

constexpr int64_t pause_ms = 50;

/// "ADDRESS DEADLINE" of who is told next; empty for nobody.
std::string next_of(deadline_table& table, int64_t now_ms) {
  auto due = table.take_due(now_ms, pause_ms);
  return due ? due->address + ' ' + std::to_string(due->deadline_ms) : std::string{};
}

} // namespace

BOOST_AUTO_TEST_SUITE(deadlines)

BOOST_AUTO_TEST_CASE(entities_are_told_in_the_order_of_their_deadlines_and_not_before) {
  deadline_table table;
  table.set("transfer/late", 300);
  table.set("transfer/soon", 100);
  table.set("transfer/next", 200);
  BOOST_TEST(next_of(table, 99) == "");
  BOOST_TEST(next_of(table, 200) == "transfer/soon 100");
  BOOST_TEST(next_of(table, 200) == "transfer/next 200");
  BOOST_TEST(next_of(table, 200) == "");
}

BOOST_AUTO_TEST_CASE(an_entity_is_told_again_of_the_same_deadline_until_it_moves_it) {
  deadline_table table;
  table.set("transfer/one", 100);
  BOOST_TEST(next_of(table, 120) == "transfer/one 100");
  BOOST_TEST(next_of(table, 120 + pause_ms - 1) == "");
  BOOST_TEST(next_of(table, 120 + pause_ms) == "transfer/one 100");
  table.set("transfer/one", 1'000);
  BOOST_TEST(next_of(table, 999) == "");
  BOOST_TEST(next_of(table, 1'000) == "transfer/one 1000");
}

BOOST_AUTO_TEST_CASE(an_entity_without_a_deadline_is_told_nothing) {
  deadline_table table;
  table.set("transfer/one", 0);
  table.set("transfer/two", 100);
  table.set("transfer/two", 0);
  BOOST_TEST(next_of(table, 10'000) == "");
}

BOOST_AUTO_TEST_SUITE_END()
