// shell.
#include "nodes/access/connect_access.hpp"
#include "nodes/command_line/chosen_cluster.hpp"
#include "nodes/command_line/command_line.hpp"
#include "nodes/shell/shell.hpp"
#include "text/program_name.hpp"

#include <memory>

namespace touchline::nodes {

void add_shell_command(CLI::App& app, arguments& args, chosen_command& chosen) {
  auto request = std::make_shared<shell::shell_request>();
  auto* command = app.add_subcommand("shell", "Open an admin shell on a running server or cluster");
  command->footer("Type help in the shell to list its commands. If standard input is not a "
                  "terminal, the shell runs it as a script.");
  command
    ->add_option(
      "-c,--command", request->commands,
      "Run this command and exit (repeatable; default: read commands from standard input)")
    ->take_all()
    ->expected(1)
    ->allow_extra_args(false);
  command->add_option("--user", request->user,
                      "Sign in as this account. The password is read from the terminal, or from "
                      "the first line of standard input");
  command->add_flag("--yes", request->yes, "Do not ask for confirmation");
  command->add_flag(
    "--keep-going", request->keep_going,
    "Continue after a command fails (default: a script stops at the first failure)");
  add_token(*command, args);
  add_output(*command, args);
  on_chosen(
    *command, args, chosen,
    [&args, request](common_options options) {
      if (!options.connect)
        options.connect = find_door(options.config);
      if (!options.connect)
        return fail(no_cluster_found()
                    + " For a single server, use --data-dir with the directory that `"
                    + program_name() + " front` is serving.");
      if (request->user.empty()) {
        auto token = find_token(args.token_file);
        if (!token)
          return fail(token.error());
        request->token = *token;
      }
      return shell::run_shell(options, *request);
    },
    cluster_file::connect_by_default);
}

} // namespace touchline::nodes
