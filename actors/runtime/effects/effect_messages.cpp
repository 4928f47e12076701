#include "actors/runtime/effects/effect_messages.hpp"

#include "actors/runtime/entities/inbox.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/payload.hpp"

namespace touchline::actors {

/// It has no deadline, because an effect may take longer than its flow's client waits.
caf::message result_command(const std::string& caller, uint64_t call, const FlowHeader& flow,
                            int64_t time_ms, const call_result& result) {
  header head;
  head.to = caller;
  head.id = std::string{runtime_id_prefix} + "result-" + hex_hash(caller, call);
  head.correlation = flow.correlation();
  head.causation = flow.causation();
  head.time_ms = time_ms;
  head.traceparent = flow.traceparent();
  head.by = to_origin(flow.by());
  return to_caf_message(std::move(head), number_of<EntityReply>,
                        reply_message(caller, call, result));
}

} // namespace touchline::actors
