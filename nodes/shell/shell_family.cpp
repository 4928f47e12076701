// help, login, whoami, exit; and all families put together.
#include "nodes/security/password_input.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/gateway_family.hpp"
#include "nodes/shell/help.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/shell_extension.hpp"

#include <algorithm>
#include <iterator>

namespace touchline::shell {

namespace {

using result = tl::expected<report, std::string>;

result help(session& with, const invocation& how) {
  if (how.arguments.empty())
    return help_overview(with.commands());
  auto topic = how.argument(0);
  for (size_t i = 1; i < how.arguments.size(); ++i)
    topic += ' ' + how.argument(i);
  return help_about(with.commands(), topic);
}

result login(session& with, const invocation& how) {
  auto password = nodes::read_password("Password for " + how.argument(0) + ": ");
  if (!password)
    return tl::unexpected{password.error()};
  const auto log_in = [&](const std::string& text) { return with.log_in(how.argument(0), text); };
  if (auto done = nodes::try_password(*password, log_in); !done)
    return tl::unexpected{done.error()};
  return sentence("Signed in as " + with.account() + " for 15 minutes.",
                  {{"account", with.account()}});
}

result whoami(session& with, const invocation&) {
  auto who = with.questions().who_am_i();
  if (!who)
    return tl::unexpected{with.explain(who.error())};
  const auto& x = who->authority;
  auto name = x.name().empty() ? std::string{"anonymous"} : x.name();
  auto may = x.may_act()    ? "read and write access"
             : x.may_look() ? "read-only access"
                            : "no access";
  return sentence(name + (x.role().empty() ? "" : ", " + x.role()) + ": " + may + '.'
                    + (x.note().empty() ? "" : ' ' + x.note()),
                  {{"name", x.name()},
                   {"role", x.role()},
                   {"may_look", x.may_look()},
                   {"may_act", x.may_act()},
                   {"node", with.node()},
                   {"cluster", with.cluster()}});
}

/// The loop of the shell knows it by its name.
result leave(session&, const invocation&) {
  return report{nlohmann::json::object()};
}

std::vector<command> shell_family() {
  return {
    {"help",
     {{"TOPIC", word_kind::command, false, true}},
     {},
     "List the commands, or explain a command or a message",
     "`help messages` lists the messages that you can send. `help MESSAGE` lists their fields.",
     "help flows",
     nullptr,
     help},
    {"login",
     {{"ACCOUNT"}},
     {},
     "Sign in to an account",
     "Prompts for the password without showing it. You must sign in again after 15 minutes.",
     "login ann",
     nullptr,
     login},
    {"whoami", {}, {}, "Show your identity and permissions", "", "whoami", nullptr, whoami},
    {"exit", {}, {}, "Exit the shell", "Ctrl-D does the same.", "exit", nullptr, leave},
  };
}

} // namespace

command_table all_commands_and(std::vector<command> more) {
  std::vector<command> all;
  for (auto family : {cluster_family, record_family, subscription_family, effect_family,
                      action_family, actor_family, gateway_family, shell_family}) {
    auto some = family();
    std::ranges::move(some, std::back_inserter(all));
  }
  application_shell().change_commands(all);
  std::ranges::move(more, std::back_inserter(all));
  for (auto& x : all)
    if (x.question)
      x.options.push_back({"--yes", "", word_kind::text, "do not ask for confirmation"});
  return command_table{std::move(all)};
}

const command_table& all_commands() {
  static const auto table = all_commands_and({});
  return table;
}

} // namespace touchline::shell
