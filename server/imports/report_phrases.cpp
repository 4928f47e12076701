#include "server/imports/report_phrases.hpp"

namespace touchline::nodes {

phrase reported_state(FixtureState state) {
  if (state == POSTPONED)
    return phrase("import.postponed", "postponed");
  return state == VOID ? phrase("import.void", "void") : phrase("import.abandoned", "abandoned");
}

phrase reported_no_result() {
  return phrase("import.no-result", "no result");
}

} // namespace touchline::nodes
