// Whether a division's split has happened.
#pragma once

#include "messages/league/values.pb.h"

namespace touchline::actors {

/// Whether the sections of a split have been formed.
inline bool has_split_already(const SeasonRules& rules) {
  return rules.has_split() && !rules.groups().empty();
}

} // namespace touchline::actors
