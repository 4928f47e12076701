#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/catalogue_document.hpp"
#include "messages/runtime/message_json.hpp"
#include "messages/runtime/queries.hpp"
#include "messages/runtime/redact.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/access/league_session.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/command_line/commands.hpp"
#include "nodes/records/message_fields.hpp"
#include "nodes/reports/history_report.hpp"
#include "nodes/shell/shell_extension.hpp"
#include "text/program_name.hpp"

#include <iostream>

#include <nlohmann/json.hpp>

namespace touchline::nodes {

using nlohmann::json;

int send_message(const common_options& options, const std::string& name,
                 const std::vector<std::string>& fields, const std::string& id,
                 const std::string& token, bool is_linearizable) {
  const auto* info = catalogue_data::find(name);
  if (!info)
    return fail(unknown_message(name, program_name() + " catalogue"));
  if (is_for_built_in(*info) && may_hold_secrets(*info->descriptor))
    return fail(name + " contains secrets, and other users can see a command's arguments. Use `"
                + program_name() + " account`, which reads passwords from the terminal.");
  std::vector<std::string> warnings;
  auto message = make_message(*info, fields, &warnings);
  if (!message)
    return fail(message.error());
  if (redacted(**message).had_secrets)
    return fail(
      "Other users of this machine can see a command's arguments. Send secret fields with `"
      + program_name() + " shell`, or over HTTP.");
  if (info->mode != message_mode::read && id.empty())
    return fail("A command needs a unique ID, so that it is safe to retry. Add --id ID.");
  auto session = league_session::start(options, token);
  if (!session)
    return fail(session.error().text);
  const std::shared_ptr<const google::protobuf::Message> sent = std::move(*message);
  auto reply
    = (*session)->ask(info->mode == message_mode::read ? "read" : id, sent, *info, is_linearizable);
  if (!reply.ok())
    return fail(reply.text);
  if (is_query(*info) && !reply.text.empty())
    warnings.push_back(reply.text.text());
  // What follows is done before a node of this process ends. A cluster goes on with it by itself:
  // a moment is enough to find it done, as a rule.
  constexpr int64_t moment_ms = 500;
  (*session)->access().settle(options.connect ? moment_ms : actors::client_options{}.deadline_ms);
  shell::application_shell().review_answer((*session)->access(), *info, *sent, reply.body);
  auto body = body_of(reply, *info);
  if (body.is_null())
    body = {{"id", id}, {"position", reply.position}, {"repeated", reply.repeated}};
  if (!warnings.empty())
    body["warnings"] = warnings;
  std::cout << body.dump(2) << '\n';
  return 0;
}

int print_catalogue() {
  std::cout << catalogue_document() << std::flush;
  return std::cout ? 0 : fail("Cannot write to standard output.");
}

int print_history(const common_options& options, const std::string& address) {
  auto store = open_records(options);
  if (!store)
    return fail(store.error());
  const auto print_line = [](const json& record, size_t) {
    std::cout << record.dump() << '\n';
    return true;
  };
  const auto read = reports::read_history(
    {**store}, {.address = address, .from = 1, .limit = UINT64_MAX}, print_line);
  return read ? 0 : fail(read.error().text);
}

} // namespace touchline::nodes
