// Does the work that leagues' `retention` entities ask for, on the node that leads each of them.
// All progress is recorded there, so another node can take over at any point.
#pragma once

#include "actors/runtime/client.hpp"
#include "nodes/access/periodic_thread.hpp"
#include "nodes/cluster/admin/changed_entities.hpp"
#include "nodes/command_line/serving/background_tasks.hpp"

#include <caf/telemetry/counter.hpp>

#include <cstdint>
#include <map>
#include <string>

namespace touchline::nodes {

/// Works for as long as it lives, on a thread of its own, one league at a time.
class retention_worker {
public:
  explicit retention_worker(const task_host& host) : retention_worker{host, host.runtime.time()} {}
  /// With another clock than the node's, for tests.
  retention_worker(task_host host, const actors::clock& time);

private:
  struct next_visit {
    /// The entity has changed since it was asked.
    bool is_stale = true;
    /// When the league's next check is due, or 0 for never.
    int64_t check_ms = 0;
  };

  void look();
  bool is_check_due(int64_t check_ms) const;
  tl::expected<next_visit, refusal> visit(const std::string& pyramid);

  const task_host host_;
  const actors::clock& time_;
  caf::telemetry::int_counter* erased_;
  /// Its subjects are the entities' addresses.
  job_retries retries_;
  /// Only the thread uses these two.
  cluster::changed_entities changes_;
  /// By address.
  std::map<std::string, next_visit> visits_;
  actors::client client_;
  periodic_thread thread_;
};

} // namespace touchline::nodes
