#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/clubs/teams.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/values.hpp"
#include "messages/runtime/accounts.hpp"
#include "nodes/records/message_fields.hpp"
#include "nodes/shell/words.hpp"
#include "server/program/message_examples.hpp"

using namespace touchline;
using namespace touchline::nodes;
using namespace touchline::server;

namespace {

using list = std::vector<std::string>;

template <class Message>
Message made(const std::string& name, const list& fields) {
  auto message = make_message(*catalogue_data::find(name), fields);
  BOOST_TEST_REQUIRE(message.has_value(), (message ? "" : message.error()));
  return dynamic_cast<const Message&>(**message);
}

std::string refusal_of(const std::string& name, const list& fields) {
  auto message = make_message(*catalogue_data::find(name), fields);
  return message ? "" : message.error();
}

const list result{"league=en.1", "season=2022-23", "home=a", "away=b"};

list result_with(std::initializer_list<std::string> more) {
  auto out = result;
  out.insert(out.end(), more);
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(parts_lists_and_enums_are_named_as_people_would) {
  auto x = made<ResultCreate>(
    "result.create",
    result_with({"score.home=2", "score.away=0", "score.award=to-home", "goals.0.team=a",
                 "goals.0.minute=12", "goals.0.penalty=true", "goals.1.team=b"}));
  BOOST_TEST(x.score().home() == 2u);
  BOOST_TEST(x.score().award() == TO_HOME);
  BOOST_TEST_REQUIRE(x.goals_size() == 2);
  BOOST_TEST(x.goals(0).minute() == 12u);
  BOOST_TEST(x.goals(0).penalty());
  BOOST_TEST(x.goals(1).team() == "b");
}

BOOST_AUTO_TEST_CASE(json_does_for_whole_parts_and_lists) {
  auto x = made<ResultCreate>("result.create", result_with({R"(score={"home":1,"away":3})",
                                                            R"(goals=[{"team":"b","minute":4}])"}));
  BOOST_TEST(x.score().away() == 3u);
  BOOST_TEST(x.goals(0).minute() == 4u);
}

BOOST_AUTO_TEST_CASE(a_score_has_both_sides_or_is_an_award) {
  for (auto& fields : {list{"score.home=5"}, list{"score.away=5"}, list{R"(score={"home":5})"},
                       list{"score={}"}, list{R"(score={"home":5,"away":null})"}}) {
    auto all = result;
    all.insert(all.end(), fields.begin(), fields.end());
    BOOST_TEST(
      refusal_of("result.create", all).starts_with("A score needs the goals of both teams"));
  }
  auto awarded = made<ResultCreate>("result.create", result_with({"score.award=to-nobody"}));
  BOOST_TEST(awarded.score().award() == TO_NOBODY);
  BOOST_TEST(refusal_of("result.create", result_with({"abandoned=to-be-replayed"})) == "");
}

BOOST_AUTO_TEST_CASE(omitted_zeros_are_accepted_with_a_bounded_list_of_warnings) {
  const auto warnings_of = [](const char* name, const list& fields) {
    list warnings;
    const auto message = nodes::make_message(*catalogue_data::find(name), fields, &warnings);
    BOOST_TEST_REQUIRE(message.has_value(), message.error());
    return warnings;
  };
  const auto free
    = warnings_of("transfer.in", {"league=en.1", "team=a", R"(fee={"currency":"GBP"})"});
  BOOST_TEST(free == list{"fee.minor_units is missing and was read as 0."},
             boost::test_tools::per_element());
  list season{"league=en.1", "season=2026"};
  for (int i = 0; i < 20; ++i)
    season.push_back("rules.deductions." + std::to_string(i) + ".team=a");
  const auto many = warnings_of("fixturelist.generate", season);
  BOOST_TEST_REQUIRE(many.size() == 10U);
  BOOST_TEST(many.back() == "More numeric fields are missing and were read as 0.");
}

BOOST_AUTO_TEST_CASE(lists_of_values_are_given_one_by_one_or_with_commas) {
  list fields{"account=en/x", "role=TEAM_OWNER", "teams=a,b", "teams=c"};
  auto x = made<AccountCreate>("account.create", fields);
  BOOST_TEST_REQUIRE(x.teams_size() == 3);
  BOOST_TEST(x.teams(2) == "c");
  BOOST_TEST(x.role() == TEAM_OWNER);
}

BOOST_AUTO_TEST_CASE(text_is_taken_as_it_is) {
  auto x = made<TeamUpdate>("team.update", {"league=en.1", "team=a", "stadium=[\"x\"] = 1, 2"});
  BOOST_TEST(x.stadium() == "[\"x\"] = 1, 2");
}

BOOST_AUTO_TEST_CASE(a_mistake_is_answered_with_what_would_be_right) {
  BOOST_TEST(refusal_of("team.update", {"leage=en.1"})
             == "team.update has no field \"leage\". Did you mean league?");
  BOOST_TEST(refusal_of("team.get", {"xyzzy=1"})
             == "team.get has no field \"xyzzy\". It has league, team.");
  BOOST_TEST(
    refusal_of("team.get", {"en.1"})
    == "\"en.1\" is not in the form FIELD=VALUE, such as league=…. team.get has league, team.");
  BOOST_TEST(refusal_of("team.get", {"league=en.1"})
             == "team.get needs league=… team=…. These fields identify the receiver.");
  BOOST_TEST(refusal_of("result.create", result_with({"score.home=two"}))
             == "score.home must be a whole number from 0 to 4294967295, not \"two\".");
  BOOST_TEST(refusal_of("result.create", result_with({"score.home=-1"}))
             == "score.home must be a whole number from 0 to 4294967295, not \"-1\".");
  BOOST_TEST(refusal_of("result.create", result_with({"score.award=HOME"}))
             == "score.award must be BY_GOALS, TO_HOME, TO_AWAY or TO_NOBODY, not \"HOME\".");
  BOOST_TEST(refusal_of("result.create", result_with({"goals.0.penalty=yes"}))
             == "goals.0.penalty must be true or false, not \"yes\".");
  BOOST_TEST(refusal_of("result.create", result_with({"goals.2.team=a"}))
             == "goals.2.team is a list with 0 elements so far. The next element is goals.0.");
  BOOST_TEST(refusal_of("result.create", result_with({"home.x=1"}))
             == "home in home.x has no subfields. It must be text.");
  BOOST_TEST(refusal_of("team.get", {"league=en.1", "league=en.2", "team=x"})
             == "league is given twice.");
  BOOST_TEST(!refusal_of("result.create", result_with({"score={oops"})).empty());
  BOOST_TEST(!refusal_of("team.get", {"league=\xff"}).empty());
}

BOOST_AUTO_TEST_CASE(every_example_in_the_help_is_a_valid_message) {
  for (auto& info : catalogue_data::messages()) {
    if (!may_be_typed(info))
      continue;
    auto example = std::string{server::example_of(info.name)};
    if (example.empty())
      continue;
    auto words = shell::split_words(example);
    BOOST_TEST_REQUIRE(words.has_value(), info.name);
    list fields;
    for (auto& x : *words)
      fields.push_back(x.text);
    auto made = make_message(info, fields);
    BOOST_TEST(made.has_value(), info.name << ": " << (made ? "" : made.error()));
  }
}

BOOST_AUTO_TEST_CASE(a_time_zone_is_one_that_exists) {
  BOOST_TEST(
    refusal_of("season.update", {"league=en.1", "season=2022-23", "time_zone=Europe/Lonndon"})
    == "\"Europe/Lonndon\" is not a known time zone. Use a name such as Europe/London.");
  BOOST_TEST(refusal_of("fixturelist.generate",
                        {"league=en.1", "season=2022-23", "rules.time_zone=Mars/Base"})
             == "\"Mars/Base\" is not a known time zone. Use a name such as Europe/London.");
}
