#define BOOST_TEST_DYN_LINK
#include "text/text_encoding.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <utility>
#include <vector>

using touchline::read_text;

namespace {

std::string text_of(std::string_view bytes) {
  const auto read = read_text(bytes);
  return read ? read->text : "refused: " + read.error();
}

// A text as UTF-16; the characters of the tests have one unit each.
std::string utf16(std::u16string_view text, bool little, bool marked) {
  std::string bytes;
  auto add = [&](char16_t unit) {
    const auto low = static_cast<char>(unit & 0xffU);
    const auto high = static_cast<char>(unit >> 8U);
    bytes += little ? low : high;
    bytes += little ? high : low;
  };
  if (marked)
    add(u'\xfeff');
  for (const auto unit : text)
    add(unit);
  return bytes;
}

} // namespace

BOOST_AUTO_TEST_CASE(utf_8_is_read_with_and_without_its_mark) {
  BOOST_TEST(text_of("Mühldorf\n") == "Mühldorf\n");
  BOOST_TEST(text_of("\xef\xbb\xbfMühldorf\n") == "Mühldorf\n");
  BOOST_TEST(read_text("Mühldorf")->encoding == "UTF-8");
  BOOST_TEST(!read_text("Mühldorf")->is_guessed);
}

BOOST_AUTO_TEST_CASE(utf_16_is_read_in_both_orders_with_and_without_its_mark) {
  for (const auto little : {true, false})
    for (const auto marked : {true, false})
      BOOST_TEST(text_of(utf16(u"date;home\n2026-09-05;Mühldorf\n", little, marked))
                 == "date;home\n2026-09-05;Mühldorf\n");
}

BOOST_AUTO_TEST_CASE(older_encodings_are_told_by_the_words_that_come_out) {
  const std::vector<std::pair<std::string, std::string>> samples{
    {"date;home\n1;M\xfchldorf\n", "date;home\n1;Mühldorf\n"},      // windows-1252
    {"FC Bayern M\x81nchen;K\x94ln\n", "FC Bayern München;Köln\n"}, // DOS
    {"FC Bayern M\x9fnchen;K\x9aln\n", "FC Bayern München;Köln\n"}, // an old Mac
    {"St\xe9phanois \x96 Nantes\n", "Stéphanois – Nantes\n"},       // windows-1252
    {"\xd1\xef\xe0\xf0\xf2\xe0\xea;\xc7\xe5\xed\xe8\xf2;\xc4\xe8\xed\xe0\xec\xee\n",
     "Спартак;Зенит;Динамо\n"}}; // windows-1251
  for (const auto& [bytes, text] : samples) {
    BOOST_TEST(text_of(bytes) == text);
    BOOST_TEST(read_text(bytes)->is_guessed);
  }
}

BOOST_AUTO_TEST_CASE(accents_that_stand_beside_their_letters_join_them) {
  BOOST_TEST(text_of("Mu\u0308hldorf") == "Mühldorf");
}

BOOST_AUTO_TEST_CASE(lines_end_with_a_line_feed_whatever_they_ended_with) {
  BOOST_TEST(text_of("a\r\nb\rc\nd\r\n") == "a\nb\nc\nd\n");
}

BOOST_AUTO_TEST_CASE(spaces_that_do_not_break_are_spaces) {
  BOOST_TEST(text_of("Real\u00a0Madrid\u202f1") == "Real Madrid 1");
}

BOOST_AUTO_TEST_CASE(what_is_no_text_is_refused) {
  BOOST_TEST(text_of(std::string{"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\xff\xfe\xc3\0", 20})
               .starts_with("refused: This type of file cannot be read"));
}
