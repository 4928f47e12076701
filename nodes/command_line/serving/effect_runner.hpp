// Runs the application's effects on a real node.
#pragma once

#include "nodes/command_line/serving/background_tasks.hpp"

#include <chrono>
#include <memory>

namespace touchline::nodes {

/// How long a stopping node waits for attempts to return, and then for their results to be stored.
inline constexpr std::chrono::seconds effect_stop_timeout{3};
inline constexpr std::chrono::seconds effect_recording_timeout{2};

/// Effects run until it is destroyed.
class effect_runner {
public:
  /// `services` may be null.
  effect_runner(const configuration& config, const task_host& host,
                std::shared_ptr<node_services> services);
  effect_runner(const effect_runner&) = delete;
  effect_runner& operator=(const effect_runner&) = delete;

  /// Afterwards no attempt uses the node or the services.
  ~effect_runner();

private:
  class executor;

  actors::runtime& runtime_;
  std::shared_ptr<executor> executor_;
};

} // namespace touchline::nodes
