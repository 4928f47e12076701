#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/clubs/teams.hpp"
#include "messages/runtime/text.hpp"

using namespace touchline;

BOOST_AUTO_TEST_CASE(code_points_are_counted_and_bytes_that_are_not_utf8_are_not) {
  BOOST_TEST(count_code_points("").value() == 0u);
  BOOST_TEST(count_code_points("Alavés").value() == 6u);
  BOOST_TEST(count_code_points("\xf0\x9f\x8f\x86").value() == 1u);
  for (auto* wrong : {"\x80", "\xc0\xaf", "\xe0\x80\x80", "\xed\xa0\x80", "\xf4\x90\x80\x80",
                      "\xf5", "\xe2\x82", "a\xff"})
    BOOST_TEST(!count_code_points(wrong).has_value());
}

BOOST_AUTO_TEST_CASE(a_character_that_is_not_ascii_is_noticed_at_every_position) {
  for (size_t before = 0; before <= 24; ++before) {
    const auto around = [before](const char* middle) {
      return std::string(before, 'a') + middle + std::string(24 - before, 'z');
    };
    BOOST_TEST(count_code_points(around("é")).value() == 25u);
    BOOST_TEST(!count_code_points(around("\x80")).has_value());
  }
}

BOOST_AUTO_TEST_CASE(a_name_has_1_to_100_characters_and_no_control_characters) {
  BOOST_TEST(!check_name("The name", "Málaga CF").has_value());
  BOOST_TEST(!check_name("The name", std::string(100, 'x')).has_value());
  BOOST_TEST(check_name("The name", "").value() == "The name must not be empty.");
  BOOST_TEST(check_name("The name", "   ").has_value());
  BOOST_TEST(check_name("The name", std::string(10'000, 'x')).value()
             == "The name has 10000 characters. The limit is 100.");
  BOOST_TEST(check_name("The name", "a\nb").has_value());
  BOOST_TEST(check_name("The name", "\xff").value() == "The name is not valid UTF-8.");
}

BOOST_AUTO_TEST_CASE(a_key_has_lower_case_letters_digits_hyphens_and_points) {
  BOOST_TEST(!check_key("The key", "en.1").has_value());
  for (auto* wrong : {"", "En", "a b", "a/b", "\xc3\xa9"})
    BOOST_TEST(check_key("The key", wrong).has_value());
  BOOST_TEST(check_key("The key", std::string(65, 'a')).has_value());
}

BOOST_AUTO_TEST_CASE(text_that_is_not_utf8_is_found_in_parts_of_a_message) {
  TeamCreate message;
  message.add_squad()->set_name("Bukayo Saka");
  BOOST_TEST(!check_text_fields(message).has_value());
  message.add_squad()->set_position("\xff");
  BOOST_TEST(check_text_fields(message).value() == "The field position is not valid UTF-8.");
}
