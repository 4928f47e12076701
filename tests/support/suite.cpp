// The main() of every test executable: each links this file and Boost.Test's shared library.
#define BOOST_TEST_DYN_LINK
#define BOOST_TEST_MODULE touchline
#define BOOST_TEST_NO_MAIN
#include <boost/test/unit_test.hpp>

#include <iostream>
#include <limits>

namespace {

/// The exit status for which CTest shows "Skipped" (cmake/touchline_tests.cmake).
constexpr int exit_skipped = 77;

/// Notices tests whose precondition is not met, which Boost.Test counts as a success.
class skip_observer final : public boost::unit_test::test_observer {
public:
  void test_unit_skipped(const boost::unit_test::test_unit& test,
                         boost::unit_test::const_string reason) override {
    // The others were not selected.
    if (!test.is_enabled())
      return;
    has_skipped_ = true;
    std::cout << "Skipped " << test.full_name() << ": " << reason << '\n';
  }

  /// After Boost.Test's own observers: in Boost 1.74, the one that has to be first is read
  /// uninitialised otherwise.
  int priority() override { return std::numeric_limits<int>::max(); }

  bool has_skipped() const { return has_skipped_; }

private:
  bool has_skipped_ = false;
};

} // namespace

int main(int argc, char** argv) {
  static skip_observer skips;
  const auto init = [] {
    boost::unit_test::framework::register_observer(skips);
    return init_unit_test();
  };
  const int status = boost::unit_test::unit_test_main(init, argc, argv);
  // A failure is never hidden behind a skip.
  return status == 0 && skips.has_skipped() ? exit_skipped : status;
}
