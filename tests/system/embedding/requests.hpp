// Messages and checks that the tests of this folder share.
#pragma once

#include <boost/test/unit_test.hpp>

#include "messages/league/clubs/teams.hpp"
#include "messages/runtime/error.hpp"
#include "tests/support/process.hpp"

#include <tl/expected.hpp>

namespace touchline::testing {

inline TeamCreate team_in(const std::string& league, const std::string& name = "Ash") {
  TeamCreate x;
  x.set_league(league);
  x.set_name(name);
  return x;
}

inline TeamList teams_in(const std::string& league) {
  TeamList x;
  x.set_league(league);
  return x;
}

template <class T>
T value_of(tl::expected<T, refusal> x) {
  BOOST_TEST_REQUIRE(x.has_value(), (x ? "" : x.error().text));
  return std::move(*x);
}

template <class T>
ErrorCode outcome_of(const tl::expected<T, refusal>& x) {
  return x ? OK : x.error().code;
}

/// The output of a command that must succeed, without its last line break.
inline std::string printed_by(const finished& command) {
  BOOST_TEST_REQUIRE(command.status == 0, command.err);
  return command.out.substr(0, command.out.rfind('\n'));
}

} // namespace touchline::testing
