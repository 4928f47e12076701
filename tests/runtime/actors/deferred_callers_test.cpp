// Who waits for answers that come later, without an actor.
#include "actors/runtime/entities/deferred_callers.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace {

using callers = touchline::actors::deferred_callers<int>;

/// "ID:CALLER" of each, in order.
std::string text_of(const std::vector<callers::waiting>& all) {
  std::string out;
  for (auto& [id, caller] : all)
    out += id + ':' + std::to_string(caller) + ' ';
  return out;
}

} // namespace

BOOST_AUTO_TEST_SUITE(callers_of_deferred_commands)

BOOST_AUTO_TEST_CASE(an_answer_is_for_all_who_wait_for_its_command_and_for_nobody_else) {
  callers x;
  x.keep("transfer/a", "one", 1, 10);
  x.keep("transfer/b", "one", 2, 10);
  x.keep("transfer/a", "two", 3, 10);
  x.keep("transfer/a", "one", 4, 10);
  BOOST_TEST(x.take("transfer/a", "one") == (std::vector{1, 4}), boost::test_tools::per_element());
  BOOST_TEST(x.take("transfer/a", "one").empty());
  BOOST_TEST(text_of(x.take_all()) == "two:3 one:2 ");
  BOOST_TEST(text_of(x.take_all()) == "");
}

BOOST_AUTO_TEST_CASE(each_waits_until_its_own_tick) {
  callers x;
  x.keep("transfer/a", "one", 1, 10);
  x.keep("transfer/a", "one", 2, 11);
  x.keep("transfer/a", "two", 3, 10);
  BOOST_TEST(text_of(x.take_late(9)) == "");
  BOOST_TEST(text_of(x.take_late(10)) == "one:1 two:3 ");
  BOOST_TEST(x.take("transfer/a", "one") == std::vector{2}, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_SUITE_END()
