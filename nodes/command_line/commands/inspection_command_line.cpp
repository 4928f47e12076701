// send, history, dead-letters, flows, flow, catalogue.
#include "nodes/command_line/command_line.hpp"
#include "text/program_name.hpp"

namespace touchline::nodes {

namespace {

void add_message_commands(CLI::App& app, arguments& args, chosen_command& chosen) {
  auto* send = app.add_subcommand("send", "Send a command or a query and print the reply");
  send->footer(
    "Write structured fields as JSON. Messages that contain passwords or other secrets cannot be "
    "sent this way, because other users of the machine can see a command's arguments.");
  send
    ->add_option("MESSAGE", args.name,
                 "Message name, as listed by `" + program_name() + " catalogue`")
    ->required();
  send->add_option("FIELDS", args.fields, "Message fields, each as NAME=VALUE");
  send->add_option("--id", args.id,
                   "Command ID, required except for queries. Repeating a command with the same ID "
                   "returns the first reply and has no further effect");
  send->add_flag("--linearizable", args.is_linearizable,
                 "Have a majority of replicas confirm a query, so that its reply is never stale");
  add_token(*send, args);
  on_chosen(*send, args, chosen, [&args](const common_options& options) {
    auto token = find_token(args.token_file);
    return token
             ? send_message(options, args.name, args.fields, args.id, *token, args.is_linearizable)
             : fail(token.error());
  });
  auto* history = app.add_subcommand("history", "Print an entity's records as JSON lines");
  history->add_option("ADDRESS", args.name, "Entity address, as KIND/KEY")->required();
  on_chosen(*history, args, chosen,
            [&args](const common_options& options) { return print_history(options, args.name); });
}

void add_dead_letter_commands(CLI::App& app, arguments& args, chosen_command& chosen) {
  auto* letters
    = app.add_subcommand("dead-letters", "List, retry or drop messages that could not be handled");
  letters->require_subcommand(0, 1);
  auto add = [&](const char* name, const char* description,
                 int (*run)(const common_options&, const std::string&)) {
    auto* command = letters->add_subcommand(name, description);
    command->add_option("ID", args.name, "Dead letter ID, as KIND/KEY@NUMBER")->required();
    on_chosen(*command, args, chosen,
              [&args, run](const common_options& options) { return run(options, args.name); });
  };
  auto* list = letters->add_subcommand("list", "List all dead letters as JSON lines");
  on_chosen(*list, args, chosen, print_dead_letters);
  add("show", "Show a dead letter, including its message", show_dead_letter);
  add("retry", "Resend a dead letter, and remove it if it is handled", retry_dead_letter);
  add("drop", "Delete a dead letter permanently", drop_dead_letter);
  // Without a subcommand: the list.
  add_common(*letters, args);
  letters->callback([letters, &args, &chosen] {
    if (letters->get_subcommands().empty())
      chosen = [&args] {
        auto options = resolve(args);
        return options ? print_dead_letters(*options) : 1;
      };
  });
}

void add_flow_commands(CLI::App& app, arguments& args, chosen_command& chosen) {
  auto* flows = app.add_subcommand("flows", "Count flows by state and list the unfinished ones");
  flows
    ->add_option("--state", args.state,
                 "List only flows in this state; lost means that a dead letter of the flow was "
                 "dropped (default: all except those that completed normally)")
    ->check(CLI::IsMember({"completed", "running", "overdue", "lost"}));
  flows
    ->add_option("--limit", args.limit,
                 "Maximum number of flows to list, newest first (default: 100)")
    ->check(CLI::Range(1, 1'000'000));
  flows->add_option("--after", args.id, "Continue the list from where its previous page ended");
  add_report_output(*flows, args);
  on_chosen(*flows, args, chosen, [&args](const common_options& options) {
    return print_flows(options, args.state, args.limit, args.id);
  });
  auto* flow
    = app.add_subcommand("flow", "Trace the messages that a command caused, with times and nodes");
  flow->add_option("ID", args.name, "ID of the command that started the flow")->required();
  add_report_output(*flow, args);
  on_chosen(*flow, args, chosen,
            [&args](const common_options& options) { return print_flow(options, args.name); });
}

} // namespace

void add_inspection_commands(CLI::App& app, arguments& args, chosen_command& chosen) {
  add_message_commands(app, args, chosen);
  add_dead_letter_commands(app, args, chosen);
  add_flow_commands(app, args, chosen);
  auto* catalogue
    = app.add_subcommand("catalogue", "Print all messages, flows, contexts and roles as Markdown");
  catalogue->callback([&chosen] { chosen = print_catalogue; });
}

} // namespace touchline::nodes
