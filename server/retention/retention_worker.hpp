// Does the work that leagues' `retention` entities ask for, on the node that leads each of them.
// All progress is recorded there, so another node can take over at any point.
#pragma once

#include "actors/runtime/client.hpp"
#include "nodes/access/periodic_thread.hpp"
#include "nodes/cluster/admin/changed_entities.hpp"
#include "nodes/command_line/background_tasks.hpp"

#include <caf/telemetry/counter.hpp>

#include <cstdint>
#include <map>
#include <string>

namespace touchline::nodes {

/// Works for as long as it lives, on a thread of its own, one league at a time.
class retention_worker {
public:
  explicit retention_worker(task_host host, const actors::clock& time = actors::system_clock());

private:
  /// Times of `time_`.
  struct next_visit {
    int64_t due_ms = 0;
    /// The delay after the last failure, which doubles. 0 after a success.
    int64_t backoff_ms = 0;
  };

  void look();
  /// Returns when the league is next due, or 0 for never.
  tl::expected<int64_t, refusal> visit(const std::string& pyramid);

  const task_host host_;
  const actors::clock& time_;
  caf::telemetry::int_counter* erased_;
  caf::telemetry::int_counter* failures_;
  /// Only the thread uses these two.
  cluster::changed_entities changes_;
  /// By address.
  std::map<std::string, next_visit> visits_;
  actors::client client_;
  periodic_thread thread_;
};

} // namespace touchline::nodes
