// How a workflow's definition meets the catalogue.
#pragma once

#include "touchline/detail/workflow_context.hpp"

#include <optional>
#include <string>

namespace touchline::actors {

/// Lets a workflow's kind handle every message of the installed catalogue that goes to it.
void add_workflow_messages(entity_kind& kind);

/// What is wrong with a workflow's messages or options, if anything.
std::optional<std::string> check_workflow(const entity_kind& kind);

/// The number of a message whose reply is the workflow's status; 0 if there is none. The status is
/// stored as such a reply, so that erasures and `inspect` know its type.
uint32_t status_message_of(const workflow_definition& definition);

/// False for a read whose `sender` options leave out the workflow's context. Such a read is never
/// stored in a journal, so it needs no `personal` options.
bool may_workflow_call(const entity_kind& kind, uint32_t number);

} // namespace touchline::actors
