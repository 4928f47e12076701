#include "nodes/command_line/commands/token_commands.hpp"

#include "actors/runtime/identity/service_tokens.hpp"
#include "messages/runtime/message_json.hpp"
#include "nodes/access/league_session.hpp"
#include "nodes/command_line/standard_output.hpp"
#include "nodes/records/flow_text.hpp"
#include "text/text_table.hpp"
#include "touchline/signing.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <chrono>
#include <iostream>

namespace touchline::nodes {

namespace {

struct token_arguments {
  std::string service;
  std::vector<std::string> messages;
  int64_t days = 0;
  std::string id;
};

/// Sends a message, and returns the exit status that `show` gives for its reply.
template <class Message, class Show>
int send_token_message(const common_options& options, const arguments& args, const Message& message,
                       const Show& show) {
  const auto token = find_token(args.token_file);
  if (!token)
    return fail(token.error());
  const auto session = league_session::start(options, *token);
  if (!session)
    return fail(session.error().text);
  const auto answered = (*session)->ask(random_hex(16), message);
  if (!answered.ok())
    return fail(answered.text);
  touchline::reply_of<Message> reply;
  return reply.ParseFromString(answered.body) ? show(reply) : fail("The reply cannot be decoded.");
}

int create_service_token(const common_options& options, const arguments& args,
                         const token_arguments& own) {
  const auto token = draw_service_token();
  ServiceTokenCreate message;
  message.set_service(own.service);
  message.set_hash(service_token_hash(token));
  for (const auto& name : own.messages)
    message.add_messages(name);
  message.set_lifetime_ms(std::chrono::milliseconds{std::chrono::days{own.days}}.count());
  return send_token_message(options, args, message, [&token](const ServiceTokenDetails& created) {
    std::cerr << "Created the token " << created.id() << " for " << created.service()
              << ". Store it now, because it cannot be shown again.\n";
    return print_result(token + '\n');
  });
}

std::string service_token_listing(const ServiceTokens& list, output_format format) {
  if (format == output_format::json)
    return to_json(list).dump(2) + '\n';
  const auto minute = [](int64_t ms) {
    const auto text = time_text(ms);
    return ms == 0 ? "never" : text.substr(0, text.rfind(':')) + " UTC";
  };
  reports::text_table table{{{"Service"}, {"ID"}, {"Created"}, {"Expires"}, {"Messages"}}, {}};
  for (const auto& x : list.tokens())
    table.rows.push_back({x.service(), x.id(), minute(x.issued_ms()), minute(x.expires_ms()),
                          fmt::format("{}", fmt::join(x.messages(), " "))});
  if (format == output_format::csv)
    return reports::to_csv(table);
  return table.rows.empty() ? "There are no service tokens.\n" : reports::to_text(table, {});
}

int list_service_tokens(const common_options& options, const arguments& args,
                        const token_arguments&) {
  return send_token_message(options, args, ServiceTokenList{}, [&options](const ServiceTokens& x) {
    return print_result(service_token_listing(x, options.format));
  });
}

int revoke_service_tokens(const common_options& options, const arguments& args,
                          const token_arguments& own) {
  ServiceTokenRevoke message;
  message.set_service(own.service);
  message.set_id(own.id);
  return send_token_message(options, args, message, [](const ServiceTokens& revoked) {
    std::string text;
    for (const auto& x : revoked.tokens())
      text += fmt::format("Revoked the token {} of {}.\n", x.id(), x.service());
    return print_result(text);
  });
}

} // namespace

void add_token_commands(CLI::App& app, arguments& args, chosen_command& chosen) {
  const auto own = std::make_shared<token_arguments>();
  auto* family = app.add_subcommand("token", "Manage service tokens for other programs");
  family->require_subcommand(1);
  family->footer("A service token can send the messages that it was created for, over HTTP or with "
                 "the C++ client, and nothing else.");
  const auto finish = [&](CLI::App* command, auto* action) {
    on_chosen(*command, args, chosen, [own, &args, action](const common_options& options) {
      return action(options, args, *own);
    });
    add_token(*command, args);
  };

  auto* create = family->add_subcommand("create", "Create a service token and print it");
  create->add_option("SERVICE", own->service, "Name of the program that will use it")->required();
  create->add_option("--allow", own->messages, "The messages that it may send, separated by commas")
    ->required()
    ->delimiter(',')
    ->allow_extra_args(false);
  create->add_option("--days", own->days, "How long it is valid (default: until it is revoked)")
    ->check(CLI::Range(int64_t{1}, actors::max_service_token_days));
  finish(create, create_service_token);

  auto* list = family->add_subcommand("list", "List the service tokens");
  add_output(*list, args);
  finish(list, list_service_tokens);

  auto* revoke = family->add_subcommand("revoke", "Revoke a service's tokens");
  revoke->add_option("SERVICE", own->service, "Name of the service")->required();
  revoke->add_option("--token-id", own->id, "Revoke only the token with this ID");
  finish(revoke, revoke_service_tokens);
}

} // namespace touchline::nodes
