// send, history, dead-letters, flows, flow, catalogue.
#include "nodes/command_line/command_line.hpp"
#include "text/program_name.hpp"

namespace touchline::nodes {

namespace {

void add_message_commands(CLI::App& app, arguments& args, chosen_command& chosen) {
  auto* send = app.add_subcommand("send", "Send one message of the catalogue, or read");
  send->add_option("MESSAGE", args.name, "Its name; `" + program_name() + " catalogue` lists them")
    ->required();
  send->add_option("FIELDS", args.fields, "Its fields: NAME=VALUE");
  send->add_option("--id", args.id, "The command's id; the same id has no second effect");
  add_token(*send, args);
  on_chosen(*send, args, chosen, [&args](const common_options& options) {
    auto token = find_token(args.token_file);
    return token ? send_message(options, args.name, args.fields, args.id, *token)
                 : fail(token.error());
  });
  auto* history = app.add_subcommand("history", "Print the records of an entity, a JSON line each");
  history->add_option("ADDRESS", args.name, "The entity, as KIND/KEY")->required();
  on_chosen(*history, args, chosen,
            [&args](const common_options& options) { return print_history(options, args.name); });
}

void add_dead_letter_commands(CLI::App& app, arguments& args, chosen_command& chosen) {
  auto* letters = app.add_subcommand("dead-letters", "The messages that were set aside");
  letters->require_subcommand(0, 1);
  auto add = [&](const char* name, const char* description,
                 int (*run)(const common_options&, const std::string&)) {
    auto* command = letters->add_subcommand(name, description);
    command->add_option("ID", args.name, "As the list prints it: KIND/KEY@NUMBER")->required();
    on_chosen(*command, args, chosen,
              [&args, run](const common_options& options) { return run(options, args.name); });
  };
  auto* list = letters->add_subcommand("list", "Print all of them, a JSON line each");
  on_chosen(*list, args, chosen, print_dead_letters);
  add("show", "Print one, with the message itself", show_dead_letter);
  add("retry", "Send it to its receiver again; it is dropped when it is handled",
      retry_dead_letter);
  add("drop", "Forget it for good", drop_dead_letter);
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
  auto* flows = app.add_subcommand("flows", "Flows that are completed, running and overdue");
  flows
    ->add_option("--state", args.state,
                 "List those that are completed, running or overdue, or that lost a step to a dead "
                 "letter that was dropped (default: all but those that are simply completed)")
    ->check(CLI::IsMember({"completed", "running", "overdue", "lost"}));
  flows->add_option("--limit", args.limit, "List so many at most, the newest (default: 100)")
    ->check(CLI::Range(1, 1'000'000));
  add_report_output(*flows, args);
  on_chosen(*flows, args, chosen, [&args](const common_options& options) {
    return print_flows(options, args.state, args.limit);
  });
  auto* flow = app.add_subcommand("flow", "One flow as a sequence, with times and nodes");
  flow->add_option("ID", args.name, "The id of the command that began it")->required();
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
    = app.add_subcommand("catalogue", "Print messages, flows, contexts and roles in Markdown");
  catalogue->callback([&chosen] { chosen = print_catalogue; });
}

} // namespace touchline::nodes
