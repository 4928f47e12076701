// Records and dead letters as JSON: what was handled, who caused it, what followed.
#pragma once

#include "messages/runtime/record.pb.h"

#include <nlohmann/json.hpp>

#include <functional>
#include <string>

namespace google::protobuf {
class Message;
} // namespace google::protobuf

namespace touchline::nodes {

/// Changes a fact before it is shown: empties what its reader does not see.
using fact_filter = std::function<void(google::protobuf::Message&)>;

/// What a record says: who caused it, when, in which flow, how many `events` it holds, what they
/// are (`facts`, without secrets), what it `sent`, and the `timers` that it started or removed.
nlohmann::json record_json(const std::string& address, const Record& record,
                           const fact_filter& filter = {});

/// A dead letter without the message itself.
nlohmann::json dead_letter_json(const DeadLetter& letter);

/// A dead letter with the message itself, less its secrets.
nlohmann::json dead_letter_details(const DeadLetter& letter);

} // namespace touchline::nodes
