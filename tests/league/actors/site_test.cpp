// How a league looks, and whom it hides.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/site/crest_image.hpp"
#include "actors/league/site/site.hpp"
#include "tests/support/actors/lone_context.hpp"

using namespace touchline;
using namespace touchline::actors;
using namespace touchline::testing;

namespace {

std::string big_endian(uint32_t x) {
  std::string out;
  for (unsigned shift = 32; shift > 0;)
    out += static_cast<char>(x >> (shift -= 8));
  return out;
}

/// What a PNG of a size begins with.
std::string png(uint32_t width, uint32_t height) {
  return std::string{"\x89PNG\r\n\x1a\n\0\0\0\rIHDR", 16} + big_endian(width) + big_endian(height);
}

/// A JPEG up to its first frame, with a comment and filling before it.
std::string jpeg(uint32_t width, uint32_t height) {
  auto two = [](uint32_t x) { return big_endian(x).substr(2); };
  return std::string{"\xff\xd8\xff\xfe"} + two(5) + "abc" + "\xff\xff\xc2" + two(17) + '\x08'
         + two(height) + two(width) + "\x03";
}

SiteUpdate with_crest(const std::string& bytes) {
  SiteUpdate out;
  out.set_league("en.1");
  out.set_crest(bytes);
  return out;
}

SiteUpdate with_colour(const std::string& text) {
  SiteUpdate out;
  out.set_league("en.1");
  out.set_colour(text);
  return out;
}

PersonHide person(const std::string& name, const std::string& team = {}) {
  PersonHide out;
  out.set_league("en.1");
  out.set_name(name);
  out.set_team(team);
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_change_leaves_what_it_does_not_name) {
  lone_context<actors::site> x;
  BOOST_TEST(shown(x.answer<Site>(SiteGet{})) == "");
  auto first = with_colour("#0B3D27");
  first.set_shown_elsewhere(true);
  BOOST_TEST(shown(x.answer<Site>(first)) == "colour: \"#0b3d27\" shown_elsewhere: true");
  SiteUpdate second;
  second.set_people(NO_NAMES);
  second.set_second_colour("fd0");
  BOOST_TEST(shown(x.answer<Site>(second))
             == "colour: \"#0b3d27\" second_colour: \"#ffdd00\" shown_elsewhere: true people: "
                "NO_NAMES");
  BOOST_TEST(x.answer<Site>(with_colour("")).colour().empty());
}

BOOST_AUTO_TEST_CASE(what_is_no_colour_is_refused) {
  const lone_context<actors::site> x;
  for (auto* text : {"green", "#12345", "#0b3d2g", "#", "rgb(0,0,0)", "url(x)"})
    BOOST_TEST(x.refusal_of(with_colour(text))
                 .starts_with(std::string{"invalid-argument: \""}.append(text).append(
                   "\" is not a valid colour")),
               text);
}

BOOST_AUTO_TEST_CASE(a_crest_is_a_small_picture_whatever_it_is_called) {
  for (auto& bytes : {png(1, 1), png(1'024, 600), jpeg(300, 200)})
    BOOST_TEST(!check_crest(bytes));
  for (auto& bytes :
       {std::string{"<svg xmlns='http://www.w3.org/2000/svg'><script/></svg>"},
        std::string{"GIF89a"}, std::string{"<html>"}, std::string{"\x89PNG"}, png(0, 9),
        std::string{"\xff\xd8\xff"}, std::string{"\xff\xd8\xff\xfe\xff\xff"}})
    BOOST_TEST(check_crest(bytes).value_or("").find("neither") != std::string::npos, bytes);
  BOOST_TEST(check_crest(png(1'025, 1)).value_or("").find("1025 by 1") != std::string::npos);
  BOOST_TEST(check_crest(jpeg(9, 4'000)).value_or("").find("9 by 4000") != std::string::npos);
  BOOST_TEST(check_crest(png(9, 9) + std::string(max_crest_bytes, 'x')).value_or("")
             == "This image is 65 KiB, but a crest can be at most 64 KiB. Choose a smaller image.");
}

BOOST_AUTO_TEST_CASE(each_crest_has_a_number_and_none_has_none) {
  lone_context<actors::site> x;
  BOOST_TEST(x.refusal_of(CrestGet{}).starts_with("not-found"));
  BOOST_TEST(x.answer<Site>(with_crest(png(1, 1))).crest() == 1u);
  BOOST_TEST(x.answer<Site>(with_crest("")).crest() == 0u);
  BOOST_TEST(x.answer<Site>(with_crest(jpeg(2, 2))).crest() == 3u);
  BOOST_TEST(x.answer<Crest>(CrestGet{}).image() == jpeg(2, 2));
}

BOOST_AUTO_TEST_CASE(people_are_hidden_once_and_shown_again) {
  lone_context<actors::site> x;
  BOOST_TEST(x.answer<HiddenPerson>(person("Anna Berg")).person() == 1u);
  BOOST_TEST(x.changes_nothing(person("ANNA  berg")));
  BOOST_TEST(x.answer<HiddenPerson>(person("Anna Berg", "ash")).person() == 2u);
  BOOST_TEST(x.refusal_of(person("")).starts_with("invalid-argument: The person's name"));
  PersonShow again;
  again.set_person(1);
  x.take(again);
  BOOST_TEST(x.refusal_of(again).starts_with("not-found"));
  BOOST_TEST(shown(x.answer<PeopleRules>(PeopleRulesGet{}))
             == "hidden { person: 2 name: \"Anna Berg\" team: \"ash\" }");
  // A number is not given twice.
  BOOST_TEST(x.answer<HiddenPerson>(person("Kim")).person() == 3u);
}

BOOST_AUTO_TEST_CASE(no_more_people_are_hidden_than_fit) {
  lone_context<actors::site> x;
  while (x.now().hidden_size() < max_hidden_people)
    x.edit().add_hidden()->set_name("x");
  BOOST_TEST(x.refusal_of(person("Kim")).find("1024") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_text_is_struck_once_and_can_be_restored) {
  lone_context<actors::site> x;
  TextStrike strike;
  strike.set_text("is");
  BOOST_TEST(x.refusal_of(strike).starts_with("invalid-argument"));
  strike.set_text("is ill");
  BOOST_TEST(shown(x.answer<PeopleRules>(strike)) == "struck: \"is ill\"");
  BOOST_TEST(x.changes_nothing(strike));
  strike.set_restore(true);
  BOOST_TEST(x.answer<PeopleRules>(strike).struck().empty());
  BOOST_TEST(x.refusal_of(strike).starts_with("not-found"));
  strike.set_restore(false);
  while (x.now().struck_size() < max_struck_texts)
    x.edit().add_struck("other");
  BOOST_TEST(x.refusal_of(strike).starts_with("conflict"));
}
