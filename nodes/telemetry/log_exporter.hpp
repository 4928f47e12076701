// Sends a copy of the process's log to an OpenTelemetry collector.
#pragma once

#include "nodes/configuration/trace_settings.hpp"

#include <caf/fwd.hpp>

#include <cstddef>
#include <memory>
#include <string>

namespace touchline::nodes {

/// Log lines that wait to be sent; more are dropped and counted.
inline constexpr size_t max_waiting_log_lines = 4'096;

/// Log lines in one request.
inline constexpr size_t max_sent_log_lines = 256;

/// A longer line is cut, and ends in "...".
inline constexpr size_t max_sent_log_line_bytes = 4'096;

/// Copies the lines of the default logger while it lives, except those under `local_logging`. It
/// does nothing unless `trace_settings::logs` is set.
class log_exporter {
public:
  /// Call this before other threads can log. `node` names the process.
  log_exporter(const trace_settings& settings, std::string node);
  log_exporter(const log_exporter&) = delete;
  log_exporter& operator=(const log_exporter&) = delete;

  /// Sends the waiting lines, and gives up after two seconds.
  ~log_exporter();

  /// Updates the counts of sent and dropped lines. They are kept here, because the log begins
  /// before the actor system and ends after it.
  void show_metrics(caf::actor_system& system) const;

private:
  class sink;

  std::shared_ptr<sink> sink_;
};

} // namespace touchline::nodes
