// Holds the installed application, for the parts of this library that `install` itself uses.
#pragma once

#include "touchline/application.hpp"

#include <optional>
#include <string>

namespace touchline::nodes {

struct installation {
  detail::application_parts parts;
  std::optional<std::string> mistake;
};

inline installation& installed() {
  static installation of_process;
  return of_process;
}

} // namespace touchline::nodes
