// The texts of errors that several routes report.
#pragma once

#include "touchline/http_problem.hpp"

namespace touchline::front {

using touchline::records_unavailable;
using touchline::server_busy;

inline phrase server_stopping() {
  return phrase("http.stopping", "The server is shutting down.");
}

} // namespace touchline::front
