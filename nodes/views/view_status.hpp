// What operators see of a view.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace touchline::nodes {

struct view_status {
  std::string name;
  /// "ready"; "building"; "checking", after a start or a gap in the logs; "unused", for a lazy view
  /// that has not been read; or "elsewhere", for a view that only other gateways build.
  std::string stage;
  uint64_t rows = 0;
  uint64_t entities = 0;
  /// Entities that are known to be new or changed, and have yet to be read.
  uint64_t pending = 0;
  /// Entities whose rows are missing, and "ADDRESS: reason" for the first ten.
  uint64_t unreadable = 0;
  std::vector<std::string> problems = {};
  /// This gateway's share of the view's slots. The figures above cover only those.
  uint32_t percent_held = 100;
};

} // namespace touchline::nodes
