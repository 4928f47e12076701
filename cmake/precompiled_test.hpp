// What many tests instantiate, and each would take seconds for: regular expressions, and JSON
// that is compared and printed by an assertion.
#pragma once

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <regex>
#include <string>

// GCC warns about each BOOST_TEST with a message, and takes a batch's fixtures for a header's.
#ifndef __clang__
#pragma GCC diagnostic ignored "-Wconversion"
#pragma GCC diagnostic ignored "-Wsubobject-linkage"
#endif

namespace touchline::precompiled {

inline void instantiate_assertions(const nlohmann::json& value, const std::string& text) {
  std::smatch found;
  const std::regex pattern{text};
  BOOST_TEST(std::regex_search(text, found, pattern));
  BOOST_TEST(std::regex_match(text, pattern));
  BOOST_TEST(std::regex_replace(text, pattern, text) == text);
  BOOST_TEST(text.size() == 1U, text);
  BOOST_TEST(value == value.at(text));
  BOOST_TEST(value == text);
  BOOST_TEST(value == 1);
  BOOST_TEST(value < 1);
}

} // namespace touchline::precompiled
