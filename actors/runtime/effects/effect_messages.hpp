// The messages to and from a node's effect dispatcher. They never leave the process.
#pragma once

#include "actors/runtime/effects/effect_changes.hpp"
#include "actors/runtime/effects/effect_executor.hpp"

#include <caf/actor.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/message.hpp>
#include <caf/type_id.hpp>

#include <memory>
#include <string>

namespace touchline::actors {

/// From a partition, once the changes are durable.
struct effects_committed {
  caf::actor partition;
  std::string caller;
  std::shared_ptr<effect_changes> changes;
};

/// To a partition, again and again until it reports that the call has ended.
struct effect_finished {
  caf::message command;
};

/// The command with which a node ends a call of one of its own entities.
caf::message result_command(const std::string& caller, uint64_t call, const FlowHeader& flow,
                            int64_t time_ms, const call_result& result);

/// An operator's cluster.effects.list or cluster.effects.retry, or a node's request for permits.
/// Answered with `answer`.
struct effects_question {
  caf::message content;
  uint32_t partition = 0;
  /// The partition has reported the effects of all its entities.
  bool is_complete = false;
};

struct attempt_ended {
  uint32_t effect = 0;
  uint64_t attempt = 0;
  attempt_result result;
};

/// With null, no more attempts are started.
struct executor_changed {
  std::shared_ptr<effect_executor> executor;
};

struct effects_tick {
  /// It comes between the regular ticks, when a rate has something due.
  bool is_extra = false;
};

} // namespace touchline::actors

CAF_BEGIN_TYPE_ID_BLOCK(touchline_effects, first_custom_type_id + 500)
  CAF_ADD_TYPE_ID(touchline_effects, (touchline::actors::effects_committed))
  CAF_ADD_TYPE_ID(touchline_effects, (touchline::actors::effect_finished))
  CAF_ADD_TYPE_ID(touchline_effects, (touchline::actors::effects_question))
  CAF_ADD_TYPE_ID(touchline_effects, (touchline::actors::attempt_ended))
  CAF_ADD_TYPE_ID(touchline_effects, (touchline::actors::executor_changed))
  CAF_ADD_TYPE_ID(touchline_effects, (touchline::actors::effects_tick))
CAF_END_TYPE_ID_BLOCK(touchline_effects)

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::effects_committed)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::effect_finished)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::effects_question)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::attempt_ended)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::executor_changed)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::effects_tick)
