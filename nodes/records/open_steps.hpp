// Messages that were committed and have not been handled yet.
#pragma once

#include "messages/runtime/record.pb.h"
#include "storage/store.hpp"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace touchline::nodes {

/// A message that a committed record sent and that its receiver has not handled, or a dead letter.
struct open_step {
  /// Number and name in the catalogue, and the message's Protobuf bytes.
  uint32_t number = 0;
  std::string message;
  std::string body;
  std::string from;
  std::string to;
  /// `from#sequence`, or the command's id when it came from outside.
  std::string id;
  /// The id of the message that caused it.
  std::string causation;
  std::string correlation;
  /// When its flow must have ended, in milliseconds since 1970; 0 for never.
  int64_t deadline_ms = 0;
  /// Id of the dead letter that it is; empty when it waits for its receiver.
  std::string dead_letter;
  /// It is a command that was handled, and whose answer was deferred and has not come.
  bool is_unanswered = false;
  /// It is a pending call of an effect. `to` is "effect", and `id` is as `effects` lists it.
  bool is_effect = false;
  /// It started the workflow `to`, or ran it again, and that workflow is still open.
  bool is_workflow = false;
};

/// The name of a message in the catalogue, or "message NUMBER".
std::string name_of_message(uint32_t number);

/// Everything that is committed and not handled: messages on their way, and dead letters. A message
/// to a deleted entity is not open.
storage::result<std::vector<open_step>> read_open_steps(const storage::store& from);

/// The messages of one flow that are on their way from `senders`. `handled` has the ids of messages
/// that are known to have arrived.
storage::result<std::vector<open_step>> read_undelivered(const storage::store& from,
                                                         const std::string& flow,
                                                         const std::set<std::string>& senders,
                                                         const std::set<std::string>& handled);

/// A deferred command as a step that waits for its answer.
open_step unanswered_step(const std::string& address, const Record& record);

/// The message that began an open workflow's run, as a step. It has no deadline, because a workflow
/// may run for longer than its flow's client waits.
open_step step_of_workflow(const std::string& address, const Record& beginning);

/// The pending effects of all entities.
storage::result<std::vector<open_step>> read_pending_effects(const storage::store& from);

/// The pending effects of one entity.
storage::result<std::vector<open_step>> read_pending_effects(const storage::store& from,
                                                             const std::string& address);

/// The dead letter with this id, if it still exists.
storage::result<std::optional<open_step>> read_letter_step(const storage::store& from,
                                                           const std::string& id);

} // namespace touchline::nodes
