// What a letter looks like to mail programs: texts of people stay texts.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "server/mail/subscription_key.hpp"
#include "server/shared/email/header_text.hpp"
#include "server/shared/email/letter.hpp"

#include <array>
#include <sstream>
#include <string>

using namespace touchline;
using namespace touchline::mail;

namespace {

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

nodes::identity_key key_of(unsigned char byte) {
  std::array<unsigned char, nodes::identity_key_bytes> bytes{};
  bytes.fill(byte);
  return nodes::identity_key{bytes};
}

} // namespace

BOOST_AUTO_TEST_CASE(plain_headers_stay_readable) {
  BOOST_TEST(header_line("Subject", "Changed: Ash - Birch") == "Subject: Changed: Ash - Birch");
  BOOST_TEST(address_line("To", "Jane Roe", "jane@example.org")
             == "To: Jane Roe\r\n <jane@example.org>");
  BOOST_TEST(address_line("To", "", "jane@example.org") == "To: <jane@example.org>");
}

BOOST_AUTO_TEST_CASE(other_letters_and_long_texts_are_encoded_words_on_short_lines) {
  BOOST_TEST(header_line("Subject", "Jürgen") == "Subject: =?UTF-8?B?SsO8cmdlbg==?=");
  std::string umlauts;
  for (int i = 0; i < 100; ++i)
    umlauts += "ü";
  std::istringstream lines{header_line("Subject", umlauts)};
  int count = 0;
  for (std::string line; std::getline(lines, line); ++count) {
    // With the carriage return.
    BOOST_TEST(line.size() <= 77u);
    BOOST_TEST((count == 0 || line.starts_with(" =?UTF-8?B?")));
  }
  BOOST_TEST(count > 4);
}

BOOST_AUTO_TEST_CASE(no_text_begins_a_header_of_its_own) {
  const std::string attack = "Ash\r\nBcc: all@example.org\r\n\r\nBuy this";
  for (auto& line : {header_line("Subject", attack), address_line("To", attack, "a@example.org")}) {
    std::istringstream lines{line};
    std::string first;
    std::getline(lines, first);
    for (std::string next; std::getline(lines, next);)
      BOOST_TEST(next.starts_with(' '), next);
  }
  BOOST_TEST(header_line("Subject", "=?UTF-8?B?QQ==?=")
             == "Subject: =?UTF-8?B?PT9VVEYtOD9CP1FRPT0/PQ==?=");
  // A comma would make two addresses of one.
  BOOST_TEST(has(address_line("To", "Roe, Jane <x@example.org>", "a@example.org"), "=?UTF-8?B?"));
}

BOOST_AUTO_TEST_CASE(both_forms_of_a_letter_say_the_same_and_texts_are_no_markup) {
  letter x;
  x.subject = "<b>Ash</b>";
  x.parts
    = {{"Tom & <script>alert(1)</script>", {"Ash \"A\" – Birch"}, "https://example.org/?a=1&b=2"}};
  x.why = "Because";
  x.turn_off = "https://example.org/v1/mail/KEY";
  const auto html = html_text(x);
  BOOST_TEST(!has(html, "<script"));
  BOOST_TEST(!has(html, "<b>"));
  BOOST_TEST(has(html, "Tom &amp; &lt;script&gt;"));
  BOOST_TEST(has(html, "href=\"https://example.org/?a=1&amp;b=2\""));
  const auto plain = plain_text(x);
  BOOST_TEST(has(plain, "Tom & <script>"));
  BOOST_TEST(has(plain, "- Ash \"A\" – Birch\r\n"));
  BOOST_TEST(has(plain, "https://example.org/v1/mail/KEY"));
}

BOOST_AUTO_TEST_CASE(a_time_is_that_of_the_league) {
  constexpr int64_t new_year = 1'767'225'600'000;
  BOOST_TEST(date_text(new_year, "Europe/Berlin") == "Thu, 01 Jan 2026 01:00:00 +0100");
  BOOST_TEST(date_text(new_year, "") == "Thu, 01 Jan 2026 00:00:00 +0000");
  BOOST_TEST(date_text(new_year, "Moon/Crater") == "Thu, 01 Jan 2026 00:00:00 +0000");
}

BOOST_AUTO_TEST_CASE(a_link_is_good_for_its_account_and_kind_and_its_league_alone) {
  const auto key = key_of(1);
  const auto text = subscription_key(key, {"en/ash", MOVED_MATCHES});
  const auto read = read_subscription(key, text);
  BOOST_TEST_REQUIRE(read.has_value());
  BOOST_TEST(read->account == "en/ash");
  BOOST_TEST(read->kind == MOVED_MATCHES);
  BOOST_TEST(!read_subscription(key_of(2), text));
  for (auto& wrong : {std::string{}, std::string{"."}, text.substr(1), text + "A",
                      text.substr(0, text.size() - 1)})
    BOOST_TEST(!read_subscription(key, wrong), wrong);
}
