#include "nodes/front/api/field_texts.hpp"

#include "messages/runtime/accounts.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/front/api/gateway_extension.hpp"

#include <google/protobuf/descriptor.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace touchline::front {

namespace {

/// Sorted by name.
constexpr written_text usual_texts[] = {
  {"account", "The name of the account."},
  {"accounts", "The accounts, sorted by name."},
  {"active", "Whether the account has been activated."},
  {"actors", "The entities, sorted by address."},
  {"address", "The address of the node or entity."},
  {"applied_index", "The index of the last log entry applied to the replica's state."},
  {"at", "The address of the entity that handled the message."},
  {"attempts", "The number of attempts to handle the message."},
  {"began_ms", "The start time, in milliseconds since the Unix epoch."},
  {"causation", "The ID of the message that caused this one."},
  {"cause", "The cause of the failure."},
  {"code", "The error code, which the shell and the logs also use."},
  {"command", "The ID of the command."},
  {"commit_index", "The index of the last log entry that a quorum has stored."},
  {"completed", "The number of completed flows."},
  {"connected", "The IDs of the nodes that this node is connected to."},
  {"counters", "The node's metrics, by name."},
  {"counts", "The number of flows in each state."},
  {"cron", "The cron expression."},
  {"dead_letter", "The ID of the dead letter, or empty if there is none."},
  {"dead_letters", "Messages that could not be handled and were set aside."},
  {"deadline_ms", "The deadline, in milliseconds since the Unix epoch."},
  {"detail", "An English explanation of what is wrong and what to do about it."},
  {"disk_bytes", "Disk space used, in bytes."},
  {"effect", "The name of the effect's message."},
  {"effects", "A summary of each effect."},
  {"ended_ms", "The end time, in milliseconds since the Unix epoch."},
  {"entity_restarts", "The number of entity restarts."},
  {"error", "Why the message could not be handled."},
  {"expires_ms", "The expiry time, in milliseconds since the Unix epoch."},
  {"failure", "Why the replica is out of service."},
  {"failures", "The number of failures."},
  {"field", "The field, parameter or header that caused the error."},
  {"first_index", "The index of the oldest entry still in the log."},
  {"flow", "The URL at which to check the command's progress."},
  {"flows", "The flows, newest first."},
  {"from", "The sender of the message."},
  {"handled", "The number of messages handled."},
  {"handled_ms", "When the message was handled, in milliseconds since the Unix epoch."},
  {"id", "The unique ID."},
  {"idempotency_key", "The key that all attempts of the call share."},
  {"idle_ms", "The time since the last message, in milliseconds."},
  {"installing", "Whether the replica is installing a snapshot."},
  {"issued_ms", "When the token was issued, in milliseconds since the Unix epoch."},
  {"kind", "The kind of item."},
  {"kinds", "Figures for each kind of entity."},
  {"known", "The IDs of all nodes in the cluster."},
  {"last_failures", "The most recent failures."},
  {"last_index", "The index of the last log entry."},
  {"last_snapshot", "The index of the last log entry in the latest snapshot."},
  {"load_permille", "CPU load, in thousandths."},
  {"log_bytes", "The size of the log, in bytes."},
  {"lost", "The flow's messages that were dropped."},
  {"lost_a_step", "The number of flows in which a message was dropped."},
  {"mailbox", "The number of messages waiting in the entity's mailbox."},
  {"memory_bytes", "Memory used, in bytes."},
  {"message", "The name of a message in the catalogue."},
  {"missing_partitions", "The partitions for which no node responded."},
  {"name", "The display name."},
  {"next_run_ms", "When the next run is due, in milliseconds since the Unix epoch."},
  {"node", "The node's ID."},
  {"nodes", "The nodes, sorted by ID."},
  {"not_reached",
   "The nodes that did not respond, with the problems that other nodes report about them."},
  {"open", "Whether the first account can still be created."},
  {"operations", "The number of passes that the password hash makes over its memory."},
  {"overdue", "The number of flows that have missed their deadline."},
  {"parameters", "The parameters used to hash the password."},
  {"partition", "The partition number."},
  {"partitions", "The partitions, sorted by number."},
  {"parts", "The IDs of the flows that are part of this one."},
  {"passive", "Whether the entity has been unloaded from memory."},
  {"paused", "Whether the effect is paused, or the effects that are."},
  {"paused_by_restore", "Whether a restore paused the effect."},
  {"position", "The position of the entity's last record."},
  {"proof", "The value derived from the password."},
  {"relayed", "The IDs of the connected nodes that this node reaches through a third node."},
  {"replicas", "The state of each replica."},
  {"restarts", "The number of restarts."},
  {"retry_in_ms", "Milliseconds until the next attempt."},
  {"role", "The account's role."},
  {"roles", "The node's roles."},
  {"running", "The number of running flows."},
  {"runs", "The number of runs."},
  {"silent", "The IDs of the nodes that have a replica but did not respond."},
  {"skips_missed", "Whether missed runs are skipped, instead of being made up once."},
  {"standbys", "The IDs of the nodes that hold a non-voting replica."},
  {"state", "The current state."},
  {"status", "The HTTP status code."},
  {"steps", "The messages handled so far, in order."},
  {"suspended", "Whether the account is suspended."},
  {"term", "The current Raft term."},
  {"text", "A human-readable description."},
  {"time_ms", "The time, in milliseconds since the Unix epoch."},
  {"title", "A short name for the type of error."},
  {"to", "The address of the entity that the message was sent to."},
  {"token", "The ID of the token."},
  {"token_type", "Always `Bearer`."},
  {"troubles", "The problems detected on the node."},
  {"type", "A URN that identifies the type of error."},
  {"unreached", "The IDs of the nodes that did not respond."},
  {"up_ms", "The time since the partition started, in milliseconds."},
  {"uptime_ms", "The time since the node started, in milliseconds."},
  {"version", "The version of the program."},
  {"voters", "The IDs of the nodes that hold a voting replica."},
  {"waits_for", "The flow's messages that have not been handled or answered yet."},
  {"zone_warnings", "The zones whose loss would stop partitions. Absent if no node names a zone."},
};

std::string_view usual_text_of(std::string_view name) {
  const auto own = installed_gateway_extension().text_of_name(name);
  return own.empty() ? runtime_text_of_name(name) : own;
}

} // namespace

std::string_view text_in(std::span<const written_text> table, std::string_view name) {
  const auto at = std::ranges::lower_bound(table, name, {}, &written_text::field);
  return at == table.end() || at->field != name ? std::string_view{} : at->text;
}

std::string_view runtime_text_of_name(std::string_view name) {
  return text_in(usual_texts, name);
}

std::string_view text_of_field(const google::protobuf::FieldDescriptor& field) {
  if (auto written = catalogue_data::comment_on(field); !written.empty())
    return written;
  return field.file() == AccountDetails::descriptor()->file()
           ? usual_text_of(field.name())
           : installed_gateway_extension().text_of_name(field.name());
}

void describe_properties(nlohmann::json& schema) {
  if (auto at = schema.find("properties"); schema.is_object() && at != schema.end())
    for (auto& [name, property] : at->items())
      if (property.is_object() && !property.contains("description"))
        if (auto text = usual_text_of(name); !text.empty())
          property["description"] = text;
  for (auto& part : schema)
    if (part.is_structured())
      describe_properties(part);
}

} // namespace touchline::front
