// What a command prints as its result.
#pragma once

#include "nodes/access/common_options.hpp"

#include <iostream>
#include <string>

namespace touchline::nodes {

/// The exit status: that of a failure when the text cannot be written.
inline int print_result(const std::string& text) {
  std::cout << text << std::flush;
  return std::cout ? 0 : fail("Cannot write to standard output.");
}

} // namespace touchline::nodes
