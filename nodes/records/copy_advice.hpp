// What to do about a data directory that was copied while its node ran.
#pragma once

#include "text/program_name.hpp"

#include <string>

namespace touchline::nodes {

/// Follows the error about a damaged data directory.
inline std::string advice_on_copies() {
  return " If it was copied while its node ran, it is no copy: `" + program_name()
         + " backup` makes a good one.";
}

} // namespace touchline::nodes
