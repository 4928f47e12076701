#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/catalogue_document.hpp"
#include "messages/runtime/redact.hpp"
#include "nodes/access/answer_review.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/access/league_session.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/command_line/commands.hpp"
#include "nodes/records/message_fields.hpp"
#include "nodes/records/message_json.hpp"
#include "nodes/records/record_json.hpp"
#include "nodes/records/state_replay.hpp"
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
  // What follows is done before a node of this process ends. A cluster goes on with it by itself:
  // a moment is enough to find it done, as a rule.
  constexpr int64_t moment_ms = 500;
  (*session)->access().settle(options.connect ? moment_ms : actors::client_options{}.deadline_ms);
  extension<answer_review>().review((*session)->access(), *info, *sent, reply.body);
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
  uint64_t next = 1;
  for (;;) {
    auto progress
      = (*store)->read_stream(address, next, {}, [&address](uint64_t, std::string_view bytes) {
          Record record;
          if (record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
            std::cout << record_json(address, record).dump() << '\n';
          return true;
        });
    if (!progress)
      return fail(progress.error().text + '.');
    if (progress->at_end)
      break;
    next = progress->next_position;
  }
  return next == 1 && (*store)->last_position(address).value_or(0) == 0
           ? fail(no_entity_text(**store, address))
           : 0;
}

} // namespace touchline::nodes
