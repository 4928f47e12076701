// The background tasks that every application has.
#pragma once

#include "nodes/command_line/erasure_worker.hpp"
#include "nodes/command_line/feed_worker.hpp"

namespace touchline::nodes {

/// They run until it is destroyed.
class runtime_tasks {
public:
  explicit runtime_tasks(const task_host& host) : erasures_{host}, feeds_{host} {}

private:
  erasure_worker erasures_;
  feed_worker feeds_;
};

} // namespace touchline::nodes
