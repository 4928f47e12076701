// Wraps the application's entities, so that the test kit sees every decision.
#pragma once

#include "actors/runtime/entities/entity.hpp"
#include "nodes/simulation/kit/determinism_check.hpp"
#include "nodes/simulation/kit/request_table.hpp"

#include <functional>
#include <string>

namespace touchline::simulated {

/// Who is told about decisions.
struct entity_watchers {
  determinism_check determinism;
  /// These three are not set while the cluster starts and shuts down.
  request_table* requests = nullptr;
  event_log* log = nullptr;
  /// Called with the entity's address, before the decision is committed.
  std::function<void(const std::string&)> on_decision;
};

/// The installed kinds, wrapped. `watchers` outlives their entities.
actors::entity_kinds watched_kinds(entity_watchers& watchers);

} // namespace touchline::simulated
