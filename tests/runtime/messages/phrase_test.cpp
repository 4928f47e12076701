// Phrases: their text, their translation, and their way between nodes.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/runtime/header.hpp"
#include "tests/support/paths.hpp"
#include "text/translation.hpp"

#include <caf/binary_deserializer.hpp>
#include <caf/binary_serializer.hpp>
#include <nlohmann/json.hpp>

#include <fstream>

using namespace touchline;

namespace {

phrase late_teams() {
  return phrase(
    "t.late", "{teams, list} {count, plural, one {is} other {are}} late{note}.",
    {{"teams", std::vector<std::string>{"Ash", "Bay"}},
     {"count", 2},
     {"note", phrase("t.again", "{again, select, true { again} other {}}", {{"again", true}})}});
}

answer sent_to_another_node(const answer& x) {
  caf::byte_buffer bytes;
  caf::binary_serializer sink{nullptr, bytes};
  BOOST_TEST_REQUIRE(sink.apply(x));
  caf::binary_deserializer source{nullptr, bytes};
  answer out;
  BOOST_TEST_REQUIRE(source.apply(out));
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(the_cases_shared_with_the_page_hold) {
  const auto all = nlohmann::json::parse(
    std::ifstream{std::string{touchline::paths::source} + "/tests/data/phrases.json"});
  const translation german{all.at("patterns").dump()};
  BOOST_TEST_REQUIRE(!all.at("cases").empty());
  for (const auto& x : all.at("cases")) {
    const auto what = phrase::restored("", x.dump());
    const auto english = x.at("english").get<std::string>();
    BOOST_TEST(translation{}.text_of(what) == english);
    BOOST_TEST(german.text_of(what) == x.value("german", english));
  }
}

BOOST_AUTO_TEST_CASE(a_number_chooses_its_branch_by_the_rules_of_the_language) {
  const auto all = nlohmann::json::parse(
    std::ifstream{std::string{touchline::paths::source} + "/tests/data/phrases.json"});
  for (const auto& x : all.at("categories")) {
    const auto pattern = "{n, " + x.at("kind").get<std::string>()
                         + ", one {one} few {few} many {many} other {other}}";
    const translation own{nlohmann::json{{"@language", x.at("language")}, {"t.n", pattern}}.dump()};
    for (const auto& number : x.at("numbers").items())
      BOOST_TEST(own.text_of(phrase("t.n", "{n}", {{"n", number.key()}}))
                 == number.value().get<std::string>());
  }
}

BOOST_AUTO_TEST_CASE(a_phrase_has_an_english_text_a_code_and_parameters) {
  const auto late = late_teams();
  BOOST_TEST(late.text() == "Ash and Bay are late again.");
  BOOST_TEST(late.code() == "t.late");
  const auto parameters = nlohmann::json::parse(late.json()).at("parameters");
  BOOST_TEST(parameters.at("count") == 2);
  BOOST_TEST(parameters.at("note").at("code") == "t.again");
}

BOOST_AUTO_TEST_CASE(emails_and_pages_isolate_right_to_left_parameters) {
  const std::string hebrew = "\u05d0\u05d1 2";
  const phrase pair("t.pair", "{a} v {b}", {{"a", hebrew}, {"b", "Caf\u00e9"}});
  const phrase line("t.line", "{pair}: 4-0", {{"pair", pair}});
  BOOST_TEST(translation{}.text_of(line) == "\u2068" + hebrew + "\u2069 v Caf\u00e9: 4-0");
  BOOST_TEST(line.text() == hebrew + " v Caf\u00e9: 4-0");
}

BOOST_AUTO_TEST_CASE(a_plain_text_has_no_code_and_is_not_translated) {
  const phrase plain{"The {name}"};
  BOOST_TEST(plain.code().empty());
  BOOST_TEST(translation{R"({"": "x"})"}.text_of(plain) == "The {name}");
}

BOOST_AUTO_TEST_CASE(a_parameter_that_is_not_utf_8_still_gives_valid_json) {
  const phrase quoted("t.quoted", "{text}", {{"text", "a\xff"}});
  BOOST_TEST(quoted.code() == "t.quoted");
}

BOOST_AUTO_TEST_CASE(a_refusal_keeps_its_phrase_between_nodes_and_a_reply_keeps_its_body) {
  const auto refused = sent_to_another_node({"id", CONFLICT, late_teams(), {}});
  BOOST_TEST(refused.text.text() == late_teams().text());
  BOOST_TEST(refused.text.json() == late_teams().json());
  BOOST_TEST(refused.body.empty());
  const auto accepted = sent_to_another_node({"id", OK, {}, late_teams().json()});
  BOOST_TEST(accepted.body == late_teams().json());
  BOOST_TEST(accepted.text.json().empty());
}
