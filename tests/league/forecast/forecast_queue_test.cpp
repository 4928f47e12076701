// Whose turn it is for a forecast, without a thread.
#include "server/forecasts/forecast_queue.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace {

using touchline::server::max_waiting_forecasts;

struct askers : touchline::server::forecast_queue<int> {
  bool ask(const std::string& question, int caller = 0) {
    return add(question, question.starts_with("plain"), caller);
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(all_who_ask_the_same_have_one_turn, askers) {
  BOOST_TEST((ask("if", 1) && ask("after", 2) && ask("if", 3)));
  const auto first = next();
  BOOST_TEST(first.callers == (std::vector{1, 3}), boost::test_tools::per_element());
  BOOST_TEST(first.newest == 3U);
  // Who comes while it is made may know a newer result.
  BOOST_TEST(ask("if", 4));
  BOOST_TEST(next().question == "after");
  BOOST_TEST(next().callers == std::vector{4}, boost::test_tools::per_element());
}

BOOST_FIXTURE_TEST_CASE(a_league_with_a_full_line_delays_another_by_one_turn, askers) {
  for (size_t i = 0; i < max_waiting_forecasts; ++i)
    BOOST_TEST(ask(std::to_string(i)));
  int caller = 0;
  BOOST_TEST(add("quiet", false, caller, {touchline::actors::share_kind::visitors, "quiet"}));
  BOOST_TEST(next().question == "0");
  BOOST_TEST(next().question == "quiet");
}

BOOST_FIXTURE_TEST_CASE(plain_forecasts_and_others_take_turns, askers) {
  for (const auto* question : {"a", "b", "c", "plain 1", "plain 2"})
    BOOST_TEST(ask(question));
  std::string order;
  while (size() > 0)
    order += next().question + ',';
  BOOST_TEST(order == "plain 1,a,plain 2,b,c,");
}

BOOST_FIXTURE_TEST_CASE(a_full_line_takes_no_other_question_and_leaves_the_other_line_open,
                        askers) {
  for (size_t i = 0; i < max_waiting_forecasts; ++i)
    BOOST_TEST(ask(std::to_string(i)));
  BOOST_TEST(!ask("one more"));
  BOOST_TEST(ask("0"));
  BOOST_TEST(ask("plain"));
}
