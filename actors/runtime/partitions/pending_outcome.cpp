#include "actors/runtime/partitions/pending_outcome.hpp"

#include "messages/runtime/codec.hpp"
#include "messages/runtime/deletion.hpp"
#include "messages/runtime/log_context.hpp"
#include "messages/runtime/revision.hpp"
#include "messages/runtime/trace_context.hpp"

#include <spdlog/spdlog.h>

namespace touchline::actors {

namespace {

void note_dead_letter(const header& head, const std::string& letter, pending_outcome& entry) {
  if (letter.empty()) {
    entry.settled_letter = head.dead_letter;
    return;
  }
  entry.set_aside = overdue_flow{head.correlation, entry.number, head.to, letter};
  const log_context flow{head};
  spdlog::warn("{} from {} failed: {}", catalogue_data::find(entry.number)->name,
               entry.from_outside ? "outside" : head.from, entry.reply.text);
}

} // namespace

bool pending_outcome::is_read_at_once() const {
  return set_aside || !settled_letter.empty() || number == number_of<TenantMark>;
}

pending_outcome make_pending_outcome(const std::string& address, waiting_message& message,
                                     entity_outcome& outcome, const router& routes) {
  const auto& head = message.head();
  pending_outcome entry;
  entry.slot = outcome.slot;
  entry.address = address;
  entry.flow_deadline_ms = head.deadline_ms;
  entry.position = outcome.position;
  entry.number = number_of_message(message.content);
  entry.is_record = outcome.kind == outcome_kind::recorded;
  entry.ends_entity = entry.is_record && outcome.is_deleted;
  entry.from_outside = message.from_outside;
  entry.from = std::move(message.from);
  entry.reply = std::move(outcome.reply);
  entry.reply.id = head.id;
  entry.deferred = outcome.deferred;
  entry.late_answers = std::move(outcome.late_answers);
  entry.deadline_ms = outcome.deadline_ms;
  entry.hold = outcome.hold;
  entry.effects = std::move(outcome.effects);
  entry.dropped_call = std::move(message.dropped_call);
  const auto is_dropped = outcome.kind == outcome_kind::dropped
                          && (head.call != 0 || has_runtime_0_4(routes.revisions()));
  entry.is_dropped_call = is_dropped && head.call != 0;
  if (!entry.from_outside)
    entry.acknowledge = acknowledgement{
      head.from, address, head.sequence | (is_dropped ? acknowledgement::dropped_bit : 0)};
  entry.arrived = message.arrived;
  if (entry.reply.ok() && catalogue_data::find(entry.number)->aside)
    entry.side_read = message.content;
  if (entry.is_record)
    note_dead_letter(head, outcome.dead_letter, entry);
  return entry;
}

void begin_trace(pending_outcome& entry, const header& head, uint32_t partition) {
  if (!is_sampled(head.traceparent) || entry.reply.repeated)
    return;
  auto from = read_traceparent(head.traceparent);
  if (!from)
    return;
  auto& out = entry.traced.emplace();
  auto id = head.message_id();
  out.trace_id = std::move(from->trace_id);
  out.parent_id = std::move(from->span_id);
  out.span_id = span_of(head.traceparent, id, head.to);
  out.name = catalogue_data::find(entry.number)->name;
  out.is_request = entry.from_outside;
  out.attributes = {{"messaging.system", "touchline"},
                    {"messaging.message.id", std::move(id)},
                    {"messaging.message.conversation_id", head.correlation},
                    {"messaging.destination.name", head.to},
                    {"touchline.partition", std::to_string(partition)}};
}

void record_duration(pending_outcome& entry, runtime_metrics& metrics, span_sink* spans) {
  if (entry.number == 0 || entry.reply.repeated)
    return;
  const auto elapsed = std::chrono::steady_clock::now() - entry.arrived;
  metrics.observe(entry.number, std::chrono::duration<double>{elapsed}.count());
  if (!entry.traced)
    return;
  entry.traced->end_ns = span_clock_ns();
  entry.traced->begin_ns
    = entry.traced->end_ns - std::chrono::duration_cast<std::chrono::nanoseconds>(elapsed).count();
  if (!entry.reply.ok())
    entry.traced->failure = entry.reply.text.text();
  spans->take(std::move(*entry.traced));
}

} // namespace touchline::actors
