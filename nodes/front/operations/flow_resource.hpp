// What became of a flow, for /v1/flows/ID.
#pragma once

#include "actors/runtime/recent_table.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/records/stored_flows.hpp"
#include "storage/store.hpp"

#include <cstdint>
#include <functional>
#include <string>

namespace touchline::front {

/// Flows whose answer is remembered, and for how long, in milliseconds: finding one reads every
/// record there is.
inline constexpr size_t max_remembered_flows = 256;
inline constexpr int64_t flow_memory_ms = 1'000;

/// Reads flows from the records. Of one thread; waits for the store.
class flow_resource {
public:
  explicit flow_resource(const storage::store& store) : store_{store} {}

  /// Its state ("running", "completed", "overdue"), what was handled, what it waits for, and what
  /// it lost, as far as `is_shown` says of the entities that it was at. 404 when no record names
  /// it, and when nothing of it is shown. `now_ms` is since 1970.
  /// A flow that was not found is looked for again when somebody has asked since.
  http_response get(const std::string& id, std::chrono::steady_clock::time_point asked,
                    int64_t now_ms,
                    const std::function<bool(const std::string& address)>& is_shown);

private:
  struct remembered {
    nodes::flow_story story;
    int64_t read_ms = 0;
    std::chrono::steady_clock::time_point begun;

    bool is_found() const {
      return !story.steps.empty() || !story.summary.open.empty() || !story.summary.lost.empty();
    }
  };

  const storage::store& store_;
  actors::recent_table<remembered> known_{max_remembered_flows};
};

} // namespace touchline::front
