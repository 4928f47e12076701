// The program of an application other than the league (examples/bank), run as a user would.
#include "tests/support/eventually.hpp"
#include "tests/support/free_port.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/process.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <regex>
#include <sstream>

using namespace touchline::testing;

namespace {

using words = std::vector<std::string>;

const std::string bank_program = std::string{touchline::paths::build} + "/bank";

finished bank(words arguments, const std::optional<std::string>& input = {}) {
  const work_folder output;
  arguments.insert(arguments.begin(), bank_program);
  return process{output, arguments, input}.wait();
}

bool contains(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

/// The first word of the league's in a text; empty if there is none.
std::string football_in(const std::string& text) {
  static const std::regex league_words{
    R"(league|football|season|pyramid|team|sponsor|fixture|forecast|touchline[ :/-]|config/)",
    std::regex::icase};
  std::smatch found;
  return std::regex_search(text, found, league_words) ? found.str() : std::string{};
}

words subcommands_in(const std::string& help) {
  words names;
  const auto list = help.find("Subcommands:");
  std::istringstream lines{list == std::string::npos ? "" : help.substr(list)};
  for (std::string line; std::getline(lines, line);)
    if (line.starts_with("  ") && line.size() > 2 && line[2] != ' ')
      names.push_back(line.substr(2, line.find(' ', 2) - 2));
  return names;
}

finished check_settings(const std::string& text) {
  const work_folder folder;
  write_file(folder / "bank.conf", text);
  return bank({"config", "check", folder / "bank.conf"});
}

std::string one_node(const std::string& roles) {
  return "cluster {\n name = \"bank\"\n nodes = [{id = 1, host = \"127.0.0.1\", port = 7401, roles "
         "= ["
         + roles + "]}]\n}\n";
}

} // namespace

BOOST_AUTO_TEST_CASE(no_help_mentions_the_league) {
  size_t commands = 0;
  for (std::vector<words> open{{}}; !open.empty(); ++commands) {
    const auto command = open.back();
    open.pop_back();
    auto arguments = command;
    arguments.emplace_back("--help");
    const auto help = bank(arguments);
    BOOST_TEST(help.status == 0);
    BOOST_TEST(contains(help.out, "Usage: bank"), help.out);
    // The default path of the configuration depends on where the program was built.
    const auto text = std::regex_replace(help.out, std::regex{R"(/\S+/bank\.conf)"}, "");
    BOOST_TEST(football_in(text) == "", help.out);
    for (auto& name : subcommands_in(help.out))
      open.emplace_back(command).push_back(name);
  }
  BOOST_TEST(commands > 30u);
}

BOOST_AUTO_TEST_CASE(help_has_only_the_groups_that_have_commands) {
  const auto help = bank({"--help"}).out;
  BOOST_TEST(contains(help, "Subcommands:\n\nRun a server or cluster:\n  setup "), help);
  BOOST_TEST(contains(help, "\nInspect and troubleshoot:\n  shell "), help);
  BOOST_TEST(contains(help, "\nBack up and upgrade:\n  backup "), help);
  BOOST_TEST(!contains(help, "Try it:"), help);
}

BOOST_AUTO_TEST_CASE(errors_begin_with_the_name_of_the_program) {
  const auto usage = bank({"season", "simulate"});
  BOOST_TEST(usage.status == 2);
  BOOST_TEST(usage.err.starts_with("bank: "), usage.err);
  const auto unknown = bank({"send", "team.get"});
  BOOST_TEST(unknown.status == 1);
  BOOST_TEST(unknown.err.starts_with("bank: "), unknown.err);
  BOOST_TEST(bank({"account", "create", "ann", "--role", "team-owner"}).status == 2);
  BOOST_TEST(bank({"account", "create", "ann", "--role", "member", "--team", "x"}).status == 2);
}

BOOST_AUTO_TEST_CASE(the_settings_of_the_league_are_unknown) {
  const auto checked = check_settings("touchline {\n season = \"x\"\n league-rules {\n }\n "
                                      "partition = 3\n}\npyramid {\n}\nmail {\n}\n");
  BOOST_TEST(checked.status == 1);
  for (const auto* expected :
       {"touchline.season is not a known setting", "touchline.league-rules is not a known setting",
        "the closest match is partitions", "mail is not a known section",
        ("pyramid is not a known section; the sections are touchline, cluster, front, backup and "
         "caf.")})
    BOOST_TEST(contains(checked.out, expected), checked.out);
}

BOOST_AUTO_TEST_CASE(nodes_with_partitions_have_the_role_data) {
  const auto checked = check_settings(one_node(R"("data")"));
  BOOST_TEST(checked.status == 0, checked.out);
  BOOST_TEST(contains(checked.out, "  data  "), checked.out);
  BOOST_TEST(contains(checked.out, "/bank-data/node-1"), checked.out);
  BOOST_TEST(contains(check_settings(one_node(R"("league")")).out, R"(are "data" and "front")"));
}

BOOST_AUTO_TEST_CASE(messages_and_accounts_work_on_a_data_directory) {
  const work_folder folder;
  auto on_data = [&folder](words arguments, const std::optional<std::string>& input = {}) {
    arguments.insert(arguments.end(), {"--data-dir", folder / "data"});
    auto ended = bank(arguments, input);
    BOOST_TEST_REQUIRE(ended.status == 0, ended.err);
    BOOST_TEST(football_in(ended.out) == "", ended.out);
    return ended.out.substr(0, ended.out.find_last_not_of('\n') + 1);
  };
  const std::string password = "correct horse battery staple\n";
  const std::string token = folder / "token";
  on_data({"account", "activate", on_data({"account", "create", "ann", "--role", "member"})},
          password);
  on_data({"account", "login", "ann", "--token-file", token}, password);
  on_data({"send", "bank.open", "account=ann", "--id", "1"});
  on_data({"send", "bank.deposit", "account=ann", "cents=500", "--id", "2"});
  const auto balance = on_data({"send", "bank.balance", "account=ann", "--token-file", token});
  BOOST_TEST(contains(nlohmann::json::parse(balance).at("cents").dump(), "500"), balance);
  BOOST_TEST(contains(on_data({"history", "account/ann"}), "bank.deposit"));
  BOOST_TEST(bank({"send", "bank.deposit", "account=ann", "cents=1", "--id", "3", "--token-file",
                   token, "--data-dir", folder / "data"})
               .status
             == 1);
}

BOOST_AUTO_TEST_CASE(a_customer_can_be_erased) {
  const work_folder folder;
  const auto on_data = [&folder](std::vector<std::string> words) {
    words.insert(words.end(), {"--data-dir", folder / "data"});
    return bank(words);
  };
  on_data({"account", "create", "ann", "--role", "member", "--name", "Ann Example"});
  on_data({"send", "bank.open", "account=ann", "--id", "1"});
  const auto preview = on_data({"erasure", "start", "--id", "ann"});
  BOOST_TEST(preview.status == 1);
  BOOST_TEST(contains(preview.out, "Ann Example"), preview.out + preview.err);
  BOOST_TEST(on_data({"erasure", "list"}).out == "Nobody has been erased.\n");
  const auto erased = on_data({"erasure", "start", "--id", "ann", "--yes"});
  BOOST_TEST(erased.status == 0, erased.err);
  BOOST_TEST(contains(on_data({"erasure", "list"}).out, "complete"));
  BOOST_TEST(!contains(on_data({"erasure", "start", "--id", "ann"}).out, "Example"));
  BOOST_TEST(on_data({"send", "bank.balance", "account=ann"}).status == 0);
}

BOOST_AUTO_TEST_CASE(a_command_without_options_creates_no_data_beside_a_cluster) {
  const work_folder folder;
  const std::filesystem::path data = folder / "bank-data";
  BOOST_TEST_REQUIRE(
    bank({"send", "bank.open", "account=ann", "--id", "1", "--data-dir", data / "node-1"}).status
    == 0);
  const auto ended = process{
    folder,
    {"/usr/bin/env", "--chdir", data.parent_path(), bank_program, "send", "bank.balance",
     "account=ann"}}.wait();
  BOOST_TEST(ended.status == 1);
  BOOST_TEST(contains(ended.err, "--config FILE"), ended.err);
  BOOST_TEST(!std::filesystem::exists(data / "data.mdb"));
}

BOOST_AUTO_TEST_CASE(setup_writes_a_configuration_that_a_node_starts_with) {
  const work_folder folder;
  const std::string file = folder / "bank.conf";
  BOOST_TEST(bank({"setup", "--address", "127.0.0.1"}).status == 2);
  const auto made = bank({"setup", "--config", file, "--address", "127.0.0.1", "--node-port",
                          std::to_string(free_port()), "--page-port", std::to_string(free_port())});
  BOOST_TEST_REQUIRE(made.status == 0, made.err);
  BOOST_TEST(contains(made.out, "of the cluster bank."), made.out);
  BOOST_TEST(contains(made.out, "bank node --config " + file), made.out);
  BOOST_TEST(!contains(made.out, "systemctl"), made.out);
  const process node{folder, {bank_program, "node", "--config", file}};
  BOOST_TEST(
    eventually([&file] {
      return bank({"send", "bank.open", "account=ann", "--id", "1", "--config", file}).status == 0;
    }),
    node.error_so_far());
}
