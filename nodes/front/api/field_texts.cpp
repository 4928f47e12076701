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
  {"account", "Name of an account."},
  {"accounts", "Accounts by name."},
  {"active", "Whether it is in use."},
  {"actors", "Entities by address."},
  {"address", "Where it is reached."},
  {"applied_index", "The last log entry that is in the content."},
  {"at", "The entity that handled it."},
  {"attempts", "How often it was tried."},
  {"began_ms", "When it began, in milliseconds since 1970."},
  {"causation", "Id of the message that caused it."},
  {"cause", "What caused it."},
  {"code", "Code of the error, as in shell and logs."},
  {"command", "Id of the command."},
  {"commit_index", "The last log entry that a majority has."},
  {"completed", "Whether it is over."},
  {"connected", "Ids of nodes that it is connected to."},
  {"counters", "Metrics by name."},
  {"counts", "How many there are of each state."},
  {"dead_letter", "Id of the dead letter; empty for none."},
  {"dead_letters", "Messages that were set aside."},
  {"deadline_ms", "When it must be over, in milliseconds since 1970."},
  {"detail", "One sentence: what is wrong, and what would be right."},
  {"disk_bytes", "Bytes on disk."},
  {"ended_ms", "When it ended, in milliseconds since 1970."},
  {"entity_restarts", "Restarts of entities."},
  {"error", "Why it failed."},
  {"expires_ms", "When it ends, in milliseconds since 1970."},
  {"failure", "Why it takes no part."},
  {"failures", "How often it failed."},
  {"field", "The field, parameter or header that is wrong."},
  {"first_index", "The first log entry that is kept."},
  {"flow", "Id or URL of the flow that it belongs to."},
  {"flows", "Flows, the newest first."},
  {"from", "Where it came from."},
  {"handled", "How many messages were handled."},
  {"handled_ms", "When it was handled, in milliseconds since 1970."},
  {"id", "Its id."},
  {"idle_ms", "Milliseconds without a message."},
  {"installing", "Whether it is fetching the content."},
  {"issued_ms", "When it began, in milliseconds since 1970."},
  {"kind", "What it is."},
  {"kinds", "By kind of entity."},
  {"known", "Ids of all nodes."},
  {"last_failures", "The newest failures."},
  {"last_index", "The last log entry."},
  {"last_snapshot", "The last entry of the newest snapshot."},
  {"load_permille", "Load of the processor in thousandths."},
  {"log_bytes", "Bytes of the log."},
  {"lost", "How many or what was lost."},
  {"lost_a_step", "Flows of which a message was dropped."},
  {"mailbox", "Messages that wait."},
  {"memory_bytes", "Bytes of memory."},
  {"message", "Name of a message of the catalogue."},
  {"missing_partitions", "Partitions that no node answered for."},
  {"name", "What people call it."},
  {"node", "Id or name of a node."},
  {"nodes", "Nodes by id."},
  {"not_reached", "Nodes that do not answer, with what others find wrong with them."},
  {"open", "Whether it is open, or what is."},
  {"operations", "Passes over the memory."},
  {"overdue", "Flows that should have ended."},
  {"parameters", "What the password was derived with."},
  {"partition", "Number of the partition."},
  {"partitions", "Partitions by number."},
  {"parts", "Ids of flows that are parts of it."},
  {"passive", "Whether it is out of memory."},
  {"position", "Position of the last record."},
  {"proof", "What was derived from the password."},
  {"replicas", "Replicas by node."},
  {"restarts", "How often it was restarted."},
  {"role", "What the account or the replica is."},
  {"roles", "What the node does."},
  {"running", "Whether it runs, or how many do."},
  {"silent", "Ids of nodes that do not answer."},
  {"standbys", "Ids of nodes that keep a copy and do not vote."},
  {"state", "How it stands."},
  {"status", "The status of the response."},
  {"steps", "What was done, in order."},
  {"suspended", "Whether it has no rights for now."},
  {"term", "Term of the leader."},
  {"text", "One sentence for people."},
  {"time_ms", "Milliseconds since 1970."},
  {"title", "What kind of error it is."},
  {"to", "The entity that it is for."},
  {"token", "Id or text of a token."},
  {"token_type", "Bearer."},
  {"troubles", "What the node finds wrong."},
  {"type", "A URN for the kind of error."},
  {"unreached", "Ids of nodes that did not answer."},
  {"up_ms", "Milliseconds since its start."},
  {"uptime_ms", "Milliseconds since its start."},
  {"version", "Of the program."},
  {"voters", "Ids of nodes that vote."},
  {"waits_for", "Messages that are not handled yet."},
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
