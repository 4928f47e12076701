// Messages that are built in one expression.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/runtime/services/desk_application.hpp"
#include "touchline/testing.hpp"

#include <google/protobuf/text_format.h>

#include <map>
#include <ranges>

namespace {

using desk::shapes::RED;
using desk::shapes::Shapes;
using touchline::make;
using Part = Shapes::Part;

void check_fields(const Shapes& made, const std::string& text) {
  Shapes expected;
  BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &expected));
  BOOST_TEST(made.ShortDebugString() == expected.ShortDebugString());
}

} // namespace

BOOST_AUTO_TEST_CASE(fields_that_are_left_out_stay_unset) {
  BOOST_TEST(make<Shapes>({}).ByteSizeLong() == 0U);
}

BOOST_AUTO_TEST_CASE(single_fields_are_set) {
  check_fields(make<Shapes>({.text = "t",
                             .data = std::string{"a\0b", 3},
                             .number = -5,
                             .ratio = 0.5,
                             .colour = RED,
                             .part = make<Part>({.label = "p", .parts = {make<Part>({})}})}),
               R"(text: 't' data: 'a\0b' number: -5 ratio: 0.5 colour: RED
                  part { label: 'p' parts {} })");
}

BOOST_AUTO_TEST_CASE(a_zero_is_kept_in_a_field_with_presence) {
  check_fields(make<Shapes>({.part = Part{}, .maybe = 0, .maybe_text = "", .first = false}),
               "part {} maybe: 0 maybe_text: '' first: false");
}

BOOST_AUTO_TEST_CASE(the_last_field_of_a_oneof_counts) {
  check_fields(make<Shapes>({.first = true, .second = Part{}}), "second {}");
}

BOOST_AUTO_TEST_CASE(repeated_fields_and_maps_take_braces_or_another_messages_fields) {
  const auto listed = make<Shapes>({.texts = {"a", "b"},
                                    .flags = {true, false},
                                    .colours = {RED},
                                    .parts = {make<Part>({.label = "p"})},
                                    .counts = {{"x", 1}, {"y", 2}},
                                    .parts_by_id = {{7, Part{}}}});
  const std::string expected = R"(texts: ['a', 'b'] flags: [true, false] colours: RED
    parts { label: 'p' } counts { key: 'x' value: 1 } counts { key: 'y' value: 2 }
    parts_by_id { key: 7 value {} })";
  check_fields(listed, expected);
  check_fields(make<Shapes>({.texts = listed.texts(),
                             .flags = listed.flags(),
                             .colours = listed.colours(),
                             .parts = listed.parts(),
                             .counts = listed.counts(),
                             .parts_by_id = listed.parts_by_id()}),
               expected);
}

BOOST_AUTO_TEST_CASE(they_take_any_range) {
  const auto as_text = [](int x) { return std::to_string(x); };
  check_fields(make<Shapes>({.texts = std::views::iota(1, 3) | std::views::transform(as_text),
                             .counts = std::map<std::string, int>{{"x", 1}}}),
               "texts: ['1', '2'] counts { key: 'x' value: 1 }");
}

BOOST_AUTO_TEST_CASE(members_have_the_names_of_the_getters) {
  check_fields(make<Shapes>({.class_ = "c", .new_ = {1}, .camelcase = 2}),
               "class: 'c' new: 1 camelCase: 2");
}

BOOST_AUTO_TEST_CASE(it_is_safe_inside_a_co_await_expression) {
  touchline::testing::simulation cluster{desk::desk_application(), 1};
  cluster.fake<desk::Print>(desk::echo_page);
  const auto many = [](char c) { return std::string(40, c); };
  check_fields(cluster.ask<desk::StartPrinting>("job: 'j'").value(),
               "text: 'j" + many('t') + "' part { label: '" + many('p') + "' } texts: ['"
                 + many('a') + "', 'j'] counts { key: '" + many('k') + "' value: 1 }");
  BOOST_TEST(cluster.finish().empty());
}
