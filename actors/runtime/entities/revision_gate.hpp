// Keeps what an entity records within the revision that its cluster uses.
#pragma once

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/revision_pair.hpp"

namespace touchline::actors {

/// Calls the entity's handler with a header.
using decider = std::function<tl::expected<encoded_decision, refusal>(const header&)>;

/// Lets an entity decide while the cluster uses a revision older than this program's. Refuses a
/// command that a node of that revision would misread, and a decision with such an event or
/// message. Reads record nothing and always pass.
tl::expected<encoded_decision, refusal> decide_at_revision(const entity& x, revision_pair in_use,
                                                           header head, uint32_t number,
                                                           const google::protobuf::Message& body,
                                                           const decider& decide);

} // namespace touchline::actors
