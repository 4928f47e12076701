// Answers of nodes that say why not.
#pragma once

#include "messages/runtime/error.hpp"
#include "messages/runtime/header.hpp"
#include "nodes/cluster/cluster.pb.h"

#include <cstdint>
#include <string>

namespace touchline::cluster {

/// A reply with a code and a sentence, and nothing else; OK without a text for what was done.
Reply failed(ErrorCode code, std::string text);
Reply failed(const refusal& why);

/// The answer to a command or read that is not passed on: its id, and the `request` of its header.
answer refused(const std::string& id, uint64_t request, refusal why);

} // namespace touchline::cluster
