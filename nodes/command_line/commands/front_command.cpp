#include "nodes/command_line/commands/front_command.hpp"

#include "messages/runtime/revision.hpp"
#include "nodes/access/embedded_access.hpp"
#include "nodes/command_line/command_line.hpp"
#include "nodes/command_line/serving/end_signals.hpp"
#include "nodes/command_line/serving/key_wait.hpp"
#include "nodes/command_line/serving/node_tasks.hpp"
#include "nodes/configuration/log_settings.hpp"
#include "nodes/front/front.hpp"
#include "nodes/telemetry/log_exporter.hpp"
#include "nodes/telemetry/span_exporter.hpp"
#include "text/program_name.hpp"

#include <spdlog/spdlog.h>

#include <csignal>
#include <iostream>
#include <memory>

namespace touchline::front {

namespace {

/// What the command line says; empty for what it leaves open.
struct front_arguments {
  std::string listen;
  std::filesystem::path certificate;
  std::filesystem::path key;
  bool unsafe_plain_http = false;
  bool public_reads = false;
};

/// The sections of the configuration that only a server reads.
struct single_server_settings {
  front_configuration gateway;
  std::optional<nodes::backup_configuration> backups;
};

/// What the file says, and over it what the command line says.
tl::expected<single_server_settings, std::string> read_for(const front_arguments& args,
                                                           const std::string& config_file) {
  front_configuration out;
  std::optional<nodes::backup_configuration> backups;
  if (!config_file.empty()) {
    auto file = nodes::settings_file::read(config_file);
    if (!file)
      return tl::unexpected{"Cannot read the configuration file " + config_file + "."};
    out = read_front_or(*file, {});
    backups = nodes::read_backup(*file);
    if (auto wrong = file->first_problem())
      return tl::unexpected{*wrong};
  }
  if (!args.listen.empty()) {
    auto where = nodes::parse_host_port(args.listen);
    if (!where)
      return tl::unexpected{where.error()};
    out.server.listen = *where;
  }
  if (!args.certificate.empty()) {
    out.server.certificate = args.certificate;
    out.server.key = args.key;
  }
  out.unsafe_plain_http_beyond_loopback |= args.unsafe_plain_http;
  out.public_reads |= args.public_reads;
  if (auto wrong = check_exposure(out))
    return tl::unexpected{*wrong};
  return single_server_settings{std::move(out), std::move(backups)};
}

int serve(const nodes::common_options& options, const single_server_settings& settings) {
  const auto& config = settings.gateway;
  front* served = nullptr;
  const nodes::end_signals signals{[&served] {
    if (auto wrong = nodes::reopen_log(); !wrong.empty())
      spdlog::error("{}", wrong);
    if (served)
      served->reload();
    spdlog::info("reopened the log file and reloaded the certificate");
  }};
  // A client that has gone is no reason to end.
  std::signal(SIGPIPE, SIG_IGN);
  if (options.connect)
    return nodes::fail("The front command cannot serve a cluster, because only the nodes have the "
                       "token signing key. Add a front section to the cluster's configuration and "
                       "give some nodes the front role.");
  const nodes::log_exporter logs{options.config.tracing, options.config.node};
  auto with_keys = options.config;
  if (!nodes::wait_for_key_commands(with_keys.encryption, signals, nullptr))
    return 0;
  auto league = nodes::embedded_access::start(with_keys, true);
  if (!league)
    return nodes::fail(league.error().text);
  auto key = (*league)->key();
  if (!key)
    return nodes::fail(key.error().text);
  auto& node = (*league)->node().host();
  auto running = front::start(**league, *key, config,
                              {.traces = {node.spans(), options.config.tracing.ratio},
                               .jobs = &node.jobs(),
                               .time = &node.runtime().time()});
  if (!running)
    return nodes::fail(running.error().text);
  std::optional<nodes::node_tasks> tasks{std::in_place, node, options.config, 0, settings.backups};
  served = running->get();
  spdlog::info("serving http{}://{}", config.server.certificate.empty() ? "" : "s",
               to_string(config.server.listen));
  if (!(*league)->routes().uses_archive())
    spdlog::warn("this data directory keeps the previous store format, so records are not archived "
                 "and nothing can be deleted; once you no longer need to roll back, run \"{} "
                 "upgrade finish --data-dir {}\"",
                 program_name(), options.config.data_directory.string());
  else if (const auto revision = (*league)->routes().revision(); revision < current_revision())
    spdlog::warn("the features of version {} are not enabled yet; once you no longer need to roll "
                 "back, run \"{} upgrade finish --data-dir {}\"",
                 version_of_revision(revision + 1), program_name(),
                 options.config.data_directory.string());
  if (auto first = (*running)->first_steps())
    std::cerr << *first << std::endl;
  constexpr int step_ms = 200;
  while (!signals.wait(step_ms)) {
    logs.show_metrics((*league)->system());
    if (auto why = (*league)->failure())
      return nodes::fail(why->text);
  }
  spdlog::info("shutting down after the requests in progress");
  tasks.reset();
  if (!(*running)->drain())
    spdlog::warn("exiting before some clients have received their responses");
  return 0;
}

} // namespace

void add_front_command(CLI::App& app, nodes::arguments& args, std::function<int()>& chosen) {
  auto own = std::make_shared<front_arguments>();
  auto* command = app.add_subcommand("front", "Run a single-node server with its HTTP gateway");
  command->footer("Serves a data directory until SIGINT or SIGTERM. It never connects to a "
                  "cluster, even with --config: a cluster's own nodes serve HTTP.");
  command->add_option("--listen", own->listen, "HOST:PORT to listen on (default: 127.0.0.1:8080)");
  auto* certificate = command->add_option("--https-certificate", own->certificate,
                                          "HTTPS certificate chain in PEM format");
  auto* key = command->add_option("--https-key", own->key, "Private key of the HTTPS certificate");
  certificate->needs(key)->check(CLI::ExistingFile);
  key->needs(certificate)->check(CLI::ExistingFile);
  command->add_flag("--public-reads", own->public_reads,
                    "Give everyone a viewer's read access without signing in");
  command->add_flag("--unsafe-plain-http-beyond-loopback", own->unsafe_plain_http,
                    "Allow a non-loopback address without HTTPS. Anyone on the network can then "
                    "read passwords and tokens");
  nodes::on_chosen(
    *command, args, chosen,
    [own, &args](const nodes::common_options& options) {
      auto config = read_for(*own, args.config_file);
      return config ? serve(options, *config) : nodes::fail(config.error());
    },
    nodes::cluster_file::settings_only);
  // Not offered, and still read: the refusal says what to do instead.
  for (const auto* name : {"--connect", "--tls-ca", "--tls-certificate", "--tls-key"})
    command->get_option(name)->group("");
}

} // namespace touchline::front
