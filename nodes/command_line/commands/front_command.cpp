#include "nodes/command_line/commands/front_command.hpp"

#include "nodes/command_line/command_line.hpp"
#include "nodes/command_line/serving/process_host.hpp"
#include "nodes/command_line/serving/single_server.hpp"
#include "nodes/configuration/effect_settings.hpp"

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

using nodes::single_server_settings;

/// What the file says, and over it what the command line says.
tl::expected<single_server_settings, std::string> read_for(const front_arguments& args,
                                                           const std::string& config_file) {
  front_configuration out;
  std::optional<nodes::backup_configuration> backups;
  if (!config_file.empty() || nodes::is_configured_by_environment()) {
    auto file = nodes::settings_file::read(config_file);
    if (!file)
      return tl::unexpected{"Cannot read the configuration file " + config_file + "."};
    out = read_front_or(*file, {});
    backups = nodes::read_backup(*file);
    file->print_ignored_variables();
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
  if (options.connect)
    return nodes::fail("The front command cannot serve a cluster, because only the nodes have the "
                       "token signing key. Add a front section to the cluster's configuration and "
                       "give some nodes the front role.");
  if (const auto wrong = nodes::load_effect_settings(options.config).mistakes; !wrong.empty())
    return nodes::fail(wrong.front().text);
  nodes::process_host host{options.config, 0};
  nodes::serve_single(options.config, settings, host);
  return host.outcome() == OK ? 0 : 1;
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
