// account.
#include "nodes/command_line/command_line.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace touchline::nodes {

namespace {

void add_rights(CLI::App& command, account_request& request) {
  const auto roles = account_roles();
  const auto listed
    = roles.size() == 1
        ? roles.back()
        : fmt::format("{} or {}", fmt::join(roles.begin(), roles.end() - 1, ", "), roles.back());
  command.add_option("--role", request.role, "The account's role: " + listed)
    ->check(CLI::IsMember(roles));
  command.add_option("--name", request.name, "Name of the account holder");
}

using account_command = int (*)(const common_options&, const account_request&);

/// A command that is sent on behalf of the local operator or of a token's account.
CLI::App* add_account_command(CLI::App& account, const char* name, const char* description,
                              account_command run, arguments& args, chosen_command& chosen) {
  auto* command = account.add_subcommand(name, description);
  command->add_option("ACCOUNT", args.account.account, "Name of the account")->required();
  add_common(*command, args);
  command->callback([&args, &chosen, run] {
    chosen = [&args, run] {
      auto options = resolve(args);
      if (!options)
        return 1;
      auto token = find_token(args.token_file);
      if (!token)
        return fail(token.error());
      args.account.token = *token;
      return run(*options, args.account);
    };
  });
  return command;
}

void add_administration(CLI::App& account, arguments& args, chosen_command& chosen) {
  auto add = [&](const char* name, const char* description, account_command run) {
    auto* command = add_account_command(account, name, description, run, args, chosen);
    add_token(*command, args);
    return command;
  };
  auto with_id = [&args](CLI::App* command) {
    command->add_option("--id", args.account.id,
                        "Command ID (default: generated). Repeating a command with the same ID has "
                        "no further effect");
    return command;
  };
  auto* create
    = with_id(add("create", "Create an account and print its invitation code", create_account));
  add_rights(*create, args.account);
  create->get_option("--role")->required();
  with_id(add("invite", "Issue a new invitation code; the old password and tokens stop working",
              invite_account));
  auto* update = with_id(
    add("update", "Change an account's name or permissions, or suspend it", update_account));
  add_rights(*update, args.account);
  auto* suspend = update->add_flag("--suspend", args.account.suspend, "Suspend the account");
  update->add_flag("--restore", args.account.restore, "Lift the account's suspension")
    ->excludes(suspend);
  add("show", "Show an account's details", show_account);
  with_id(add("unlock", "Clear the delay caused by failed sign-in attempts", unlock_account));
  with_id(
    add("reset-factor", "Remove an account's lost second sign-in factor", reset_second_factor));
  with_id(add("delete", "Permanently delete an account", delete_account))
    ->add_flag("--yes", args.account.yes, "Confirm the deletion, which cannot be undone");
  auto* revoke = with_id(add("revoke", "Revoke an account's access tokens", revoke_tokens));
  revoke->add_option("--token-id", args.account.token_id, "Revoke only the token with this ID");
}

} // namespace

void add_account_commands(CLI::App& app, arguments& args, chosen_command& chosen) {
  auto* account = app.add_subcommand("account", "Manage accounts, passwords and access tokens");
  account->require_subcommand(1);
  add_administration(*account, args, chosen);
  auto* activate
    = account->add_subcommand("activate", "Activate an account with its invitation code");
  activate->footer(
    "Sets the account's first password, which is read from the terminal or from standard input.");
  activate->add_option("CODE", args.name, "The invitation code")->required();
  add_common(*activate, args);
  activate->callback([&args, &chosen] {
    chosen = [&args] {
      auto options = resolve(args);
      return options ? activate_account(*options, args.name) : 1;
    };
  });
  auto* login = add_account_command(*account, "login", "Sign in and print an access token", log_in,
                                    args, chosen);
  login->footer("The password is read from the terminal or from standard input, followed by a code "
                "if the account has a second sign-in factor.");
  login->add_option("--minutes", args.account.minutes, "How long the token is valid (default: 15)")
    ->check(CLI::Range(1, 60));
  login->add_option("--token-file", args.account.token_file,
                    "Write the token to this file, which only its owner can read");
  add_account_command(*account, "password", "Change an account's password", change_password, args,
                      chosen)
    ->footer(
      "The current password and the new one are read from the terminal or from standard input.");
  account->footer(
    "A new account has an invitation code, which can be used once to set its password. `"
    + program_name() + " catalogue` lists the messages that each role may send.");
}

} // namespace touchline::nodes
