// Test cases that need something which a machine may lack: a program, or the right to mount.
#pragma once

#include <boost/test/unit_test.hpp>

#include <functional>
#include <string>

namespace touchline::testing {

/// Decorates a test case: unless `is_there`, it is skipped, and CTest shows its test as "Skipped".
/// To keep the results of the program's other cases visible, also give the case a label and name
/// that label under APART in CMakeLists.txt.
inline boost::unit_test::decorator::precondition needs(const std::string& what,
                                                       const std::function<bool()>& is_there) {
  return boost::unit_test::decorator::precondition{[=](boost::unit_test::test_unit_id) {
    boost::test_tools::assertion_result out{is_there()};
    out.message() << "needs " << what;
    return out;
  }};
}

} // namespace touchline::testing
