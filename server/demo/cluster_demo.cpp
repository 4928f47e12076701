#include "server/demo/cluster_demo.hpp"

#include "nodes/access/connect_access.hpp"
#include "nodes/access/embedded_access.hpp"
#include "nodes/access/local_cluster.hpp"
#include "nodes/command_line/serving/end_signals.hpp"
#include "nodes/configuration/launched_cluster.hpp"
#include "nodes/records/temporary_folder.hpp"
#include "server/demo/demo_cluster.hpp"
#include "server/demo/demo_visitors.hpp"
#include "server/demo/english_leagues.hpp"
#include "server/simulation/pyramid_player.hpp"

#include <fmt/format.h>
#include <sodium.h>
#include <spdlog/spdlog.h>

#include <csignal>
#include <fstream>
#include <iostream>
#include <optional>
#include <sstream>

#include <unistd.h>

namespace touchline::demo {

namespace {

constexpr int exit_interrupted = 130;
constexpr int poll_ms = 100;
constexpr std::chrono::seconds start_timeout{60};

/// Killing nodes can take the quorum away again and again, and the season must outlast that.
constexpr std::chrono::hours longest_outage{24};

constexpr const char* operator_account = "operator";

constexpr const char* instructions
  = R"(Three nodes are playing a season of the four English divisions.
Simulated visitors are reading the teams.

Open the shell in another terminal, in this folder:

  {program} shell

Then try:

  top                            find the busiest actor and watch its messages
  pin team/england/{team} 2  move an actor to node 2
  fail team/england/{team}   make it fail and restart from its snapshot
  supervisors                    see what has restarted, and why
  kill 2                         kill node 2 for {downtime} seconds

Each node serves the operator's page.
Sign in as "{account}" with the password "{password}":

{pages}
In any other folder, add --config {config}
Press Ctrl-C to stop. The cluster and its data are then deleted.

)";

/// The program's name as it was typed, which works in this folder.
std::string typed_program() {
  return program_invocation_name;
}

/// Other users of this machine can reach the page, so the password is not a fixed one.
std::string draw_password() {
  return fmt::format("demo-{:08x}", randombytes_random());
}

tl::expected<server::pyramid_configuration, std::string> read_english_leagues(
  const std::filesystem::path& folder) {
  const auto path = folder / "england.conf";
  std::ofstream{path} << english_leagues();
  auto file = nodes::settings_file::read_without_environment(path);
  if (!file)
    return tl::unexpected{nodes::located(path, file.error())};
  auto leagues = server::read_pyramid(*file);
  if (const auto wrong = file->first_problem())
    return tl::unexpected{*wrong};
  return leagues;
}

tl::expected<void, refusal> create_operator(nodes::league_access& access,
                                            const std::string& password) {
  actors::client client{access.system(), access.routes(), actors::system_clock()};
  client.speak_for({{}, 0, "demo"});
  AccountCreate account;
  account.set_account(operator_account);
  account.set_name("Demo operator");
  account.set_role(OPERATOR);
  const auto reply = client.ask_until("demo/operator", account,
                                      [&access] { return access.failure().has_value(); });
  if (!reply)
    return tl::unexpected{*access.failure()};
  const auto signer = access.signer(client);
  if (!signer)
    return tl::unexpected{signer.error()};
  return server::parse_reply<AccountDetails>(*reply)
    .and_then([&](const AccountDetails& details) { return (*signer)->invitation(details); })
    .and_then([&](const std::string& code) {
      return nodes::authentication{client, **signer}.activate(code, password);
    })
    .map([](const std::string&) {});
}

/// Prints each division's champions and whether its table is the expected one.
bool compare_tables(const server::season_report& played, const server::season_report& expected) {
  const auto text_of = [&played](const server::league_report& division) {
    return server::format_seasons({{played.season, {division}}}, output_format::json);
  };
  bool are_equal = true;
  for (size_t i = 0; i < expected.leagues.size(); ++i) {
    const auto& table = played.leagues.at(i).table;
    const auto is_equal = text_of(played.leagues.at(i)) == text_of(expected.leagues[i]);
    std::cout << fmt::format("{:<16} won by {:<26} {}\n", table.league_name(), table.rows(0).name(),
                             is_equal ? "identical" : "DIFFERENT");
    are_equal = are_equal && is_equal;
  }
  std::cout << (are_equal ? "\nAll tables are identical to those of an undisturbed run.\n"
                          : "\nThe tables differ from those of an undisturbed run. That is a bug, "
                            "unless you changed the league's data.\n")
            << std::flush;
  return are_equal;
}

/// One run of the demo on a cluster that has been started.
class cluster_demo {
public:
  cluster_demo(const demo_cluster& cluster, const server::pyramid_configuration& leagues,
               const nodes::end_signals& signals)
    : cluster_{cluster},
      leagues_{leagues},
      signals_{signals} {}

  int run(double pace) {
    if (const auto started = connect(); !started)
      return fail_to_start(started.error());
    const auto played = play_on_cluster(pace);
    if (!played)
      return fail_to_play(played.error());
    const auto expected = play_undisturbed();
    if (!expected)
      return fail_to_play(expected.error());
    const auto are_equal = compare_tables(*played, *expected);
    stay_in_terminal();
    return are_equal ? 0 : 1;
  }

private:
  using season_result = tl::expected<server::season_report, refusal>;

  bool must_stop(int wait_ms = 0) const { return signals_.wait(wait_ms) || cluster_.has_ended(); }

  tl::expected<void, refusal> try_to_connect() {
    auto config = cluster_.config();
    const auto where = nodes::find_local_cluster(config);
    if (!where || where->owned.empty())
      return tl::unexpected{refusal{UNAVAILABLE, "No node has created its data directory."}};
    config.cluster->request_deadline_ms = std::chrono::milliseconds{longest_outage}.count();
    auto access = nodes::connect_access(*where, config);
    if (!access)
      return tl::unexpected{access.error()};
    access_ = std::move(*access);
    access_->stop_waiting_when([this] { return must_stop() || is_start_overdue(); });
    return nodes::act_as_owner(*access_, where->owned);
  }

  bool is_start_overdue() const {
    return !has_started_ && std::chrono::steady_clock::now() > start_deadline_;
  }

  tl::expected<void, refusal> connect() {
    auto connected = try_to_connect();
    while (!connected && !is_start_overdue() && !must_stop(poll_ms))
      connected = try_to_connect();
    return connected.and_then([this] { return create_operator(*access_, password_); }).map([this] {
      has_started_ = true;
    });
  }

  season_result play_on_cluster(double pace) {
    auto model = server::pyramid_model::make(leagues_, season_.seed);
    if (!model)
      return tl::unexpected{refusal{INVALID_ARGUMENT, model.error()}};
    server::progress display{stderr};
    server::pyramid_player player{*access_,     leagues_, std::move(*model),
                                  season_.seed, pace,     display};
    return player.open().and_then([&] {
      visitors_.emplace(*access_, leagues_.pyramid);
      print_instructions();
      return player.play_season();
    });
  }

  /// Plays the same season within this process, in a data directory of its own.
  season_result play_undisturbed() const {
    nodes::configuration config;
    config.data_directory = cluster_.config_file().parent_path() / "undisturbed";
    config.writes_in_bulk = true;
    server::progress silent{nullptr};
    return nodes::embedded_access::start(config)
      .and_then([&](const auto& node) { return play_pyramid(*node, leagues_, season_, 0, silent); })
      .map([](const server::played_pyramid& played) { return played.seasons.front(); });
  }

  void print_instructions() const {
    std::string pages;
    for (uint32_t id = 1; id <= node_count; ++id)
      pages += fmt::format("  http://127.0.0.1:{}/#/cluster\n", cluster_.ports().of_gateway(id));
    std::cout << fmt::format(fmt::runtime(instructions), fmt::arg("program", typed_program()),
                             fmt::arg("downtime", node_downtime.count()),
                             fmt::arg("account", operator_account), fmt::arg("password", password_),
                             fmt::arg("pages", pages), fmt::arg("team", featured_team),
                             fmt::arg("config", cluster_.config_file().string()))
              << std::flush;
  }

  void stay_in_terminal() const {
    if (::isatty(STDIN_FILENO) != 1 || ::isatty(STDOUT_FILENO) != 1 || must_stop())
      return;
    std::cout << "The cluster is still running for you to explore. Press Ctrl-C to stop.\n"
              << std::flush;
    while (!must_stop(poll_ms)) {
    }
  }

  int fail_to_start(const refusal& why) const {
    if (signals_.wait(0))
      return exit_interrupted;
    // The log is about to be deleted.
    if (const std::ifstream log{cluster_.log_file()})
      std::cerr << (std::ostringstream{} << log.rdbuf()).str();
    return nodes::fail("The demo's cluster did not start; its log is above. " + why.text);
  }

  int fail_to_play(const refusal& why) const {
    if (signals_.wait(0)) {
      server::progress{stderr}.note("The season was stopped, so the tables were not compared.");
      return exit_interrupted;
    }
    return nodes::fail("The season could not be finished. "
                       + (cluster_.has_ended() ? "All nodes have stopped." : why.text));
  }

  const demo_cluster& cluster_;
  const server::pyramid_configuration& leagues_;
  const nodes::end_signals& signals_;
  const server::simulation season_{};
  const std::string password_ = draw_password();
  const std::chrono::steady_clock::time_point start_deadline_
    = std::chrono::steady_clock::now() + start_timeout;
  bool has_started_ = false;
  std::unique_ptr<nodes::cluster_access> access_;
  std::optional<demo_visitors> visitors_;
};

} // namespace

int run_cluster_demo(double pace) {
  const nodes::end_signals signals;
  std::signal(SIGPIPE, SIG_IGN);
  const nodes::temporary_folder folder{"touchline-demo"};
  if (folder.path().empty())
    return nodes::fail(no_temporary_folder);
  const auto leagues = read_english_leagues(folder.path());
  if (!leagues)
    return nodes::fail(leagues.error());
  const auto cluster = demo_cluster::start(std::filesystem::absolute(folder.path()));
  if (!cluster)
    return nodes::fail(cluster.error());
  const nodes::launched_cluster_record record{(*cluster)->config_file()};
  // The launcher reports lost nodes, so this process need not log its lost connections.
  spdlog::set_level(spdlog::level::err);
  return cluster_demo{**cluster, *leagues, signals}.run(pace);
}

} // namespace touchline::demo
