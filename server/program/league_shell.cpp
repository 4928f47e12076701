#include "server/program/league_shell.hpp"

#include "nodes/shell/shell_extension.hpp"
#include "server/history/minute_command.hpp"
#include "server/program/message_examples.hpp"
#include "server/seasons/clash_warnings.hpp"
#include "server/seasons/cup_family.hpp"
#include "server/seasons/league_family.hpp"
#include "server/shared/terminal/league_names.hpp"
#include "server/simulation/commands/season_family.hpp"

#include <algorithm>
#include <iterator>
#include <map>

namespace touchline::server {

namespace {

/// Gives a command of the runtime an example with a league's names.
void use_league_example(shell::command& x) {
  static const std::map<std::string_view, std::string_view> arguments{
    {"actors", "team/en/*"},
    {"at", "team/en/arsenal-fc 12"},
    {"dead-letters drop", "team/en/arsenal-fc@7"},
    {"dead-letters retry", "team/en/arsenal-fc@7"},
    {"dead-letters show", "team/en/arsenal-fc@7"},
    {"inspect", "team/en/arsenal-fc"},
    {"login", "en/arsenal-fc"},
    {"passivate", "team/en/arsenal-fc"},
    {"restart", "team/en/arsenal-fc"},
    {"send", "team.update league=en.1 team=fulham-fc stadium=\"Craven Cottage\""},
    {"tail", "fixture-manager/*"}};
  if (const auto at = arguments.find(x.name); at != arguments.end())
    x.example = x.name + ' ' + std::string{at->second};
  if (x.name == "send")
    x.help
      = "Write nested fields with dots, list elements by index and enum values by name:\n"
        "  send result.create league=en.1 season=2022-23 home=arsenal-fc away=fulham-fc "
        "score.home=2\n"
        "       score.away=1 goals.0.team=arsenal-fc goals.0.minute=12\n"
        "  send fixture.update league=en.1 season=2022-23 number=17 date=2022-12-20 time=20:00\n"
        "A nested field can also be JSON: player='{\"name\":\"Ada\"}'. Repeating a command with "
        "the\n"
        "same --id has no further effect. `help MESSAGE` lists a message's fields.";
}

class league_shell final : public shell::shell_extension {
public:
  void change_commands(std::vector<shell::command>& all) const override {
    for (auto& x : all) {
      use_league_example(x);
      if (x.name == "history")
        add_minute_book(x);
    }
    std::ranges::move(league_family(), std::back_inserter(all));
    std::ranges::move(cup_family(), std::back_inserter(all));
    std::ranges::move(season_family(), std::back_inserter(all));
    std::ranges::move(cup_action_family(), std::back_inserter(all));
  }

  void change_help(shell::help_contents& help) const override {
    const auto acting = std::ranges::find_if(
      help.groups, [](const shell::command_group& x) { return x.names.front() == "send"; });
    auto behind = acting->names.begin();
    for (const auto& family : {season_family(), cup_action_family()})
      for (const auto& x : family)
        behind = acting->names.insert(behind + 1, x.name);
    shell::command_group leagues{"View leagues", {}};
    for (const auto& family : {league_family(), cup_family()})
      for (const auto& x : family)
        leagues.names.push_back(x.name);
    help.groups.insert(acting, std::move(leagues));
    help.about_messages
      = "`help messages` lists the messages for running a league, such as entering results and\n"
        "rearranging matches. `help MESSAGE` shows a message's fields and an example.\n";
  }

  std::string example_kind() const override { return "team"; }

  std::string_view message_example(std::string_view message) const override {
    return example_of(message);
  }

  void review_answer(nodes::league_access& access, const message_info& info,
                     const google::protobuf::Message& sent, std::string& reply) const override {
    server::add_clash_warnings(access, info, sent, reply);
  }

  shell::word_kind kind_of_field(std::string_view name) const override {
    if (name == "league")
      return league_word;
    if (name == "to_league")
      return other_league_word;
    if (name == "season")
      return season_word;
    if (name == "team" || name == "from_team" || name == "to_team" || name == "home"
        || name == "away")
      return team_word;
    return shell::word_kind::text;
  }

  std::vector<std::string> names(shell::session& with, shell::word_kind kind,
                                 const std::string& prefix,
                                 const std::string& league) const override {
    return league_names(with, kind, prefix, league);
  }
};

} // namespace

} // namespace touchline::server

namespace touchline {

void add_shell_commands(application& app) {
  app.extend<shell::shell_extension>(std::make_shared<server::league_shell>());
}

} // namespace touchline
