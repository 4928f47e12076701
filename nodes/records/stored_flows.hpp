// Flows as the records of all entities tell them: what was handled when and where, and what still
// waits. Reads the store and changes nothing.
#pragma once

#include "messages/runtime/record.pb.h"
#include "nodes/records/open_steps.hpp"
#include "storage/store.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// The most steps that a flow can have and still be looked up.
inline constexpr size_t max_flow_steps = 65'536;

/// A message that was set aside as a dead letter and then dropped: it was never handled.
struct lost_step {
  std::string message;
  std::string to;
  std::string dead_letter;
};

/// How far a flow is: whether anything of it waits, and whether its deadline has passed meanwhile.
enum class flow_state { completed, running, overdue };

/// The name of a state: "overdue".
std::string_view name_of(flow_state state);

/// One flow. Its id is the id of the command that began it.
struct flow_summary {
  std::string id;
  /// What began it, by its name in the catalogue.
  std::string message;
  int64_t began_ms = 0;
  /// When its last message was handled.
  int64_t ended_ms = 0;
  int64_t deadline_ms = 0;
  /// Messages that were handled; those that were set aside are not.
  uint64_t handled = 0;
  /// Flows of the catalogue that are a part of it, by name; see message_rules.
  std::vector<std::string> parts;
  std::vector<open_step> open;
  /// A flow that lost a step does not wait for it any more.
  std::vector<lost_step> lost;

  flow_state state_at(int64_t now_ms) const;
};

/// A message that was handled, or set aside.
struct flow_step {
  std::string id;
  std::string causation;
  std::string message;
  /// Empty for outside.
  std::string from;
  std::string at;
  /// Of the record in the receiver's stream.
  uint64_t position = 0;
  int64_t handled_ms = 0;
  std::string node;
  /// Index in the flow's steps of the one that caused it; that is itself when nothing in the flow
  /// did.
  size_t cause = 0;
  /// Steps between it and the beginning of the flow.
  unsigned depth = 0;
  /// Id of the dead letter that it was set aside as.
  std::string dead_letter;
};

/// One flow with its steps.
struct flow_story {
  flow_summary summary;
  /// What the beginning caused, then what that caused, and so on: what one message caused stands
  /// together, in the order in which it was sent.
  std::vector<flow_step> steps;
};

/// All flows of a store, by id. One pass over all records.
storage::result<std::map<std::string, flow_summary>> read_flows(const storage::store& from);

/// One flow, read through the index; without steps if there is no such flow or its id has expired.
/// Fails with `too_large` beyond `max_flow_steps`.
storage::result<flow_story> read_flow(const storage::store& from, const std::string& id);

/// The same without the steps, for a caller that knows the flow's `open` steps.
storage::result<flow_summary> read_flow_summary(const storage::store& from, const std::string& id,
                                                std::vector<open_step> open);

/// The start of the error for an id that `read_flow` did not find.
std::string no_such_flow(const std::string& id);

/// The name of a flow of the mission that a message begins ("Result Added" of result.create); the
/// message's own name when it begins none.
std::string flow_name(const std::string& message);

} // namespace touchline::nodes
