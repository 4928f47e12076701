// rerun, send, delete.
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/message_json.hpp"
#include "messages/runtime/queries.hpp"
#include "messages/runtime/redact.hpp"
#include "messages/runtime/workflows.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/records/message_fields.hpp"
#include "nodes/shell/batches/audited_message.hpp"
#include "nodes/shell/batches/workflow_commands.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/shell_extension.hpp"
#include "text/program_name.hpp"

namespace touchline::shell {

namespace {

using nlohmann::json;
using result = tl::expected<report, std::string>;

/// A message that people may send; one sentence for another one.
tl::expected<const message_info*, std::string> find_sendable(const std::string& name) {
  const auto* info = catalogue_data::find(name);
  if (!info)
    return tl::unexpected{nodes::unknown_message(name, "help messages")};
  // Its type can hold a journal, and so counts as one with secrets.
  if (info->number == number_of<WorkflowRerun>)
    return tl::unexpected{"Use the command `rerun` to send " + name + '.'};
  if (is_for_built_in(*info) && may_hold_secrets(*info->descriptor))
    return tl::unexpected{name + " contains secrets that should not appear on screen. Use `"
                          + program_name() + " account`, which prompts for them."};
  if (!info->is_sent_by("outside"))
    return tl::unexpected{name + " is an internal message, sent only by "
                          + (info->senders.empty() ? "entities" : info->senders.front())
                          + ". `help messages` lists the messages that you can send."};
  return info;
}

result send(session& with, const invocation& how) {
  auto info = find_sendable(how.argument(0));
  if (!info)
    return tl::unexpected{info.error()};
  std::vector<std::string> fields(how.arguments.begin() + 1, how.arguments.end());
  std::vector<std::string> warnings;
  auto message = nodes::make_message(**info, fields, &warnings);
  if (!message)
    return tl::unexpected{
      message.error() + (fields.empty() ? " `help " + (*info)->name + "` lists its fields." : "")};
  auto is_read = (*info)->mode == message_mode::read;
  auto id = how.has("--id") ? how.value("--id") : new_command_id();
  auto to = is_query(**info) ? "front" : catalogue_data::addresses_of(**info, **message).front();
  auto what = "send " + (*info)->name + " to " + to + ", id " + id;
  const std::shared_ptr<const google::protobuf::Message> sent = std::move(*message);
  auto reply = is_read ? with.send(id, sent, **info, how.has("--linearizable"))
                       : with.send_audited(what, id, sent, **info);
  if (!reply.ok())
    return tl::unexpected{with.explain({reply.code, reply.text})
                          + (is_read ? "" : " The command ID is " + id + '.')};
  if (is_query(**info) && !reply.text.empty())
    warnings.push_back(reply.text.text());
  application_shell().review_answer(with.access(), **info, *sent, reply.body);
  auto body = body_of(reply, **info);
  json data{{"message", (*info)->name}, {"to", to}, {"answer", body}};
  if (!is_read) {
    data["id"] = id;
    data["position"] = reply.position;
    data["repeated"] = reply.repeated;
  }
  if (!warnings.empty())
    data["warnings"] = warnings;
  report out{std::move(data)};
  for (const auto& warning : warnings)
    out.after += "Warning: " + warning + '\n';
  constexpr int indent = 2;
  if (!body.is_null())
    out.before = body.dump(indent) + '\n';
  else if (is_read)
    out.before = "{}\n";
  if (!is_read)
    out.before += (reply.repeated ? "Already handled as record " : "Handled as record ")
                  + std::to_string(reply.position) + " of " + to + ". `flow " + id
                  + "` shows its effects.\n";
  with.remember(word_kind::flow, {id});
  return out;
}

result delete_entity(session& with, const invocation& how) {
  const auto& address = how.argument(0);
  const std::string kind{kind_of(address)};
  if (kind.size() + 1 >= address.size())
    return tl::unexpected{'"' + address + "\" is not an address. Write it as KIND/KEY."};
  auto out
    = send(with, {{"entity.delete", "kind=" + kind, "key=" + address.substr(kind.size() + 1)}, {}});
  if (out)
    out->before = "Deleted " + address + ".\n";
  return out;
}

std::string ask_delete_entity(const invocation& how) {
  return "Permanently delete " + how.argument(0) + " and all of its records?";
}

/// The application's first message that can be typed, with the fields that name its receiver.
std::string send_example() {
  for (const auto& info : catalogue_data::messages()) {
    if (!nodes::may_be_typed(info) || is_for_built_in(info))
      continue;
    auto out = "send " + info.name;
    for (const auto& name : nodes::receiver_fields(info))
      out.append(" ").append(name).append("=KEY");
    return out;
  }
  return "send MESSAGE FIELD=VALUE";
}

} // namespace

std::vector<command> action_family() {
  return {
    rerun_command(),
    {"send",
     {{"MESSAGE", word_kind::message}, {"FIELD=VALUE", word_kind::field, false, true}},
     {{"--id", "ID", word_kind::text, "command ID (default: generated)"},
      {"--linearizable", "", word_kind::text, "have a majority of replicas confirm a read"}},
     "Send a command or a query and show the reply",
     "Write nested fields with dots, list elements by index and enum values by name:\n"
     "  address.city=Leeds items.0.count=2 colour=RED\n"
     "A nested field can also be JSON: address='{\"city\":\"Leeds\"}'. Repeating a command with "
     "the\n"
     "same --id has no further effect. `help MESSAGE` lists a message's fields.",
     send_example(),
     nullptr,
     send},
    {"delete",
     {{"ADDRESS", word_kind::address}},
     {},
     "Permanently delete an entity",
     "Its records are erased on every node, and its address cannot be used again. Other entities\n"
     "may still refer to it.",
     "delete identity/KEY",
     ask_delete_entity,
     delete_entity},
  };
}

} // namespace touchline::shell
