// A workflow as an entity: its events are the turns of its function.
#pragma once

#include "touchline/detail/workflow_context.hpp"

#include <string>

namespace touchline::actors {

/// Whether the workflow's code makes this timer irreversible. Older code may have started it.
bool is_irreversible_sleep(entity& workflow, const std::string& address, const std::string& timer);

} // namespace touchline::actors
