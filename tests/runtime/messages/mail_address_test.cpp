#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/runtime/mail_address.hpp"

#include <string>

using namespace touchline;

BOOST_AUTO_TEST_CASE(an_address_is_taken_as_people_type_and_copy_it) {
  for (const std::string typed :
       {"jane@example.org", " jane@example.org ", "jane@Example.ORG", "mailto:jane@example.org",
        "Jane Roe <jane@example.org>", "\"Roe, Jane\" <jane@example.org>, ", "jane@example.org."}) {
    BOOST_TEST(tidy_mail_address(typed) == "jane@example.org", typed);
    BOOST_TEST(!check_mail_address(tidy_mail_address(typed)), typed);
  }
  BOOST_TEST(tidy_mail_address("J.Roe+Club@example.org") == "J.Roe+Club@example.org");
  BOOST_TEST(tidy_mail_address(" \t") == "");
  BOOST_TEST(tidy_mail_address("nobody") == "nobody");
}

BOOST_AUTO_TEST_CASE(what_no_mail_server_would_take_is_refused_with_the_reason) {
  BOOST_TEST(check_mail_address("0171 2345678").value()
             == "\"0171 2345678\" is not a valid email address: it has no @. Enter an address such "
                "as jane@example.org.");
  for (const std::string wrong :
       {"@example.org", "jane@", "jane@example", "jane@example..org", "jane@-example.org",
        "jane.@example.org", "ja ne@example.org", "jane@example.org\r\nBcc: all@example.org",
        "jane@127.0.0.1", "jane@exa_mple.org", "j\xc3\xbcrgen@example.org", "<jane@example.org"})
    BOOST_TEST(check_mail_address(wrong).has_value(), wrong);
  BOOST_TEST(check_mail_address(std::string(65, 'a') + "@example.org").has_value());
  BOOST_TEST(!check_mail_address(std::string(64, 'a') + "@example.org").has_value());
}
