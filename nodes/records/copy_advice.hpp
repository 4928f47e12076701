// What to do about a data directory that was copied while its node ran.
#pragma once

#include "text/program_name.hpp"

#include <string>

namespace touchline::nodes {

/// Follows the error about a damaged data directory.
inline std::string advice_on_copies() {
  return " A copy taken while the node was running is not usable. Use `" + program_name()
         + " backup` to copy a running node.";
}

} // namespace touchline::nodes
