// Linked into test and benchmark programs: installs the league before main() begins.
#include "nodes/application/installed_application.hpp"
#include "server/league_application.hpp"

#include <cstdlib>
#include <iostream>

namespace {

[[gnu::constructor]] void install_league() {
  if (auto mistake = touchline::nodes::install(touchline::league_application())) {
    const std::ios_base::Init streams;
    std::cerr << *mistake << '\n';
    std::abort();
  }
}

} // namespace
