// The texts of errors that several routes report.
#pragma once

#include "touchline/phrase.hpp"

namespace touchline::front {

inline phrase records_unavailable() {
  return phrase("http.records-unavailable",
                "The server cannot read its records at the moment. Try again in a few seconds.");
}

inline phrase server_busy() {
  return phrase("http.busy", "The server is busy. Try again in a few seconds.");
}

inline phrase server_stopping() {
  return phrase("http.stopping", "The server is shutting down.");
}

} // namespace touchline::front
