#include "server/demo/demo_command.hpp"

#include "nodes/access/embedded_access.hpp"
#include "nodes/command_line/command_line.hpp"
#include "nodes/command_line/serving/end_signals.hpp"
#include "nodes/command_line/serving/node_tasks.hpp"
#include "nodes/front/front.hpp"
#include "nodes/records/temporary_folder.hpp"
#include "server/demo/cluster_demo.hpp"
#include "server/demo/demo_league.hpp"
#include "server/demo/demo_teams.hpp"
#include "server/shared/terminal/pace.hpp"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <csignal>
#include <filesystem>
#include <iostream>

namespace touchline::server {

namespace {

void print_demo_address(const std::string& address) {
  std::cout << fmt::format("The demo league is at http://{}/league/{}\n\n"
                           "Sign in with the password \"{}\" as:\n",
                           address, demo::top_division, demo::password);
  for (const auto& x : demo::accounts)
    std::cout << fmt::format("  {:<22}{}\n", x.account, x.part);
  std::cout << "\nPress Ctrl-C to stop. The league and your changes are then deleted.\n"
            << std::flush;
}

int serve_demo(const std::filesystem::path& directory, front::front_configuration page) {
  const nodes::end_signals signals;
  std::signal(SIGPIPE, SIG_IGN);
  spdlog::set_level(spdlog::level::warn);
  nodes::configuration config;
  config.data_directory = directory;
  const auto league = nodes::embedded_access::start(config, true);
  if (!league)
    return nodes::fail(league.error().text);
  const auto key = (*league)->key();
  if (!key)
    return nodes::fail(key.error().text);
  const auto today = std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now());
  if (const auto created = demo::create_league(**league, *key, today); !created)
    return nodes::fail("The demo league could not be created. " + created.error().text);
  auto& node = (*league)->node().host();
  const auto served = front::front::start(
    **league, *key, page,
    {.jobs = &node.jobs(), .time = &node.runtime().time(), .link = &node.gateway()});
  if (!served)
    return nodes::fail(served.error().text + " Choose another address with --listen HOST:PORT.");
  const nodes::node_tasks tasks{node, config, 0, std::nullopt};
  page.server.listen.port = (*served)->port();
  print_demo_address(nodes::to_string(page.server.listen));
  constexpr int step_ms = 200;
  while (!signals.wait(step_ms))
    if (const auto why = (*league)->failure())
      return nodes::fail(why->text);
  (*served)->drain();
  return 0;
}

int run_demo(const std::string& listen) {
  front::front_configuration page;
  page.public_reads = true;
  const auto address = nodes::parse_host_port(listen);
  if (!address)
    return nodes::fail(address.error());
  page.server.listen = *address;
  if (front::check_exposure(page))
    return nodes::fail(
      "The demo's password is public, so the demo listens only on this machine. Use an address "
      "such as 127.0.0.1:8080.");
  const nodes::temporary_folder directory{"touchline-demo"};
  if (directory.path().empty())
    return nodes::fail(demo::no_temporary_folder);
  return serve_demo(directory.path(), page);
}

struct demo_arguments {
  std::string listen = "127.0.0.1:8080";
  bool is_cluster = false;
  double pace = demo::default_pace;
};

} // namespace

void add_demo_command(CLI::App& app, nodes::chosen_command& chosen) {
  const auto args = std::make_shared<demo_arguments>();
  auto* command
    = app.add_subcommand("demo", "Start a sample league or a sample cluster to explore");
  command->footer(
    "The league is made up: three divisions in the middle of their season, with accounts for a "
    "secretary, a club and a referee. It is kept in a temporary directory, which is deleted when "
    "you stop the command.\n"
    "With --cluster, three nodes on this machine simulate a season of the four English divisions. "
    "The shell and the operator's page can make actors fail and kill nodes. The final tables are "
    "compared with those of an undisturbed run, and the exit status is 1 if they differ.");
  auto* listen = command->add_option("--listen", args->listen,
                                     "HOST:PORT on this machine (default: 127.0.0.1:8080)");
  auto* cluster
    = command->add_flag("--cluster", args->is_cluster, "Play a season on a cluster of three nodes")
        ->excludes(listen);
  command
    ->add_option("--pace", args->pace,
                 fmt::format("Matches to play per second (default: {})", demo::default_pace))
    ->check(CLI::Range(slowest_pace, fastest_pace))
    ->needs(cluster);
  command->callback([args, &chosen] {
    chosen = [args] {
      return args->is_cluster ? demo::run_cluster_demo(args->pace) : run_demo(args->listen);
    };
  });
}

} // namespace touchline::server
