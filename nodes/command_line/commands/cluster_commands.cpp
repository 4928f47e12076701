#include "nodes/command_line/commands/cluster_commands.hpp"

#include "nodes/command_line/command_line.hpp"
#include "nodes/command_line/commands.hpp"
#include "nodes/command_line/serving/described_cluster.hpp"
#include "nodes/command_line/serving/launcher.hpp"
#include "nodes/command_line/serving/process_host.hpp"
#include "nodes/command_line/serving/run_node.hpp"
#include "nodes/command_line/serving/service_notice.hpp"
#include "nodes/command_line/setup/config_check.hpp"
#include "nodes/command_line/setup/installed_file.hpp"
#include "nodes/configuration/launched_cluster.hpp"
#include "nodes/configuration/program_extension.hpp"
#include "nodes/security/certificates.hpp"
#include "text/program_name.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <optional>

#include <unistd.h>

namespace touchline::nodes {

namespace {

/// What the commands of this file can be told; each uses a part of it.
struct cluster_arguments {
  std::string config_file;
  bool unsafe_plain_text = false;
  bool accept_loss = false;
  uint32_t id = 0;
  std::string join;
  std::vector<uint32_t> only;
  std::string format = "text";
  certificate_request certificates;
};

using shared_arguments = std::shared_ptr<cluster_arguments>;

constexpr const char* unsafe_option = "--unsafe-plain-text-beyond-loopback";

void add_config(CLI::App& command, const shared_arguments& args) {
  command.add_option("--config", args->config_file,
                     "The cluster's configuration file (default: the file in "
                       + variable_of_setting("config") + ", or only the environment)");
  command.add_flag(unsafe_option, args->unsafe_plain_text,
                   "Allow non-loopback addresses without TLS. Anyone on the network can then read "
                   "and change all data");
}

void add_accept_loss(CLI::App& command, const shared_arguments& args) {
  command.add_flag("--accept-loss", args->accept_loss, accept_loss_help);
}

/// The configuration of a cluster that has these nodes and can run them here; a sentence if not. A
/// node 0 is the file's own.
tl::expected<described_cluster, std::string> read_for(const cluster_arguments& args,
                                                      std::vector<uint32_t> nodes) {
  auto file = settings_file::read(args.config_file);
  if (!file)
    return tl::unexpected{problem_in(args.config_file, file.error())};
  auto config = read_configuration(*file, args.unsafe_plain_text);
  config.accept_loss = args.accept_loss;
  auto described = describe_cluster(*file, std::move(config), std::move(nodes));
  file->print_ignored_variables();
  return described;
}

/// Empty if the environment holds all the settings.
std::filesystem::path named_config_file(const cluster_arguments& args) {
  return args.config_file.empty() ? file_in_environment() : std::filesystem::path{args.config_file};
}

void add_only(CLI::App& command, const shared_arguments& args, const char* description) {
  command.add_option("--only", args->only, description)
    ->take_all()
    ->expected(1)
    ->allow_extra_args(false)
    ->check(CLI::Range(uint32_t{1}, max_node_id));
}

// -- node -----------------------------------------------------------------------------------------

int start_node(const cluster_arguments& args) {
  auto described = read_for(args, {args.id});
  if (!described) {
    fail(described.error());
    return exit_refused;
  }
  const auto id = described->nodes.front();
  // A service must not look healthy without its page.
  if (auto wrong = runs_as_service() ? try_gateway_port(*described) : std::nullopt) {
    process_host{described->config, id}.on_failure({UNAVAILABLE, *wrong});
    return 1;
  }
  auto log = described->config.log;
  log.file = with_node_id(log.file.string(), id);
  if (auto wrong = use_log(log, node_name(id)); !wrong.empty()) {
    fail(wrong);
    return exit_refused;
  }
  return run_node(options_for_node(std::move(*described), named_config_file(args), args.join));
}

/// HOST:PORT, as far as a look at the text can tell.
std::string check_join(const std::string& text) {
  auto colon = text.rfind(':');
  auto port = colon == std::string::npos ? "" : text.substr(colon + 1);
  auto digits = !port.empty() && port.size() <= 5
                && std::ranges::all_of(port, [](char c) { return c >= '0' && c <= '9'; });
  auto number = digits ? std::stoi(port) : 0;
  return colon == 0 || number < 1 || number > 65'535
           ? "expected HOST:PORT, such as 127.0.0.1:7401, not " + text
           : std::string{};
}

void add_node(CLI::App& app, std::function<int()>& chosen) {
  auto args = std::make_shared<cluster_arguments>();
  auto* node = app.add_subcommand("node", "Run one node of a cluster");
  node->footer("Runs until SIGINT or SIGTERM, then transfers leadership of its partitions to other "
               "nodes and exits. SIGHUP reopens the log file and reloads the certificates. The "
               "exit status is 2 if the node rejects its configuration or its data.");
  add_config(*node, args);
  node
    ->add_option("--id", args->id,
                 "ID of the node to run (default: the setting touchline.node, else from the host "
                 "name with cluster.peers, else 1)")
    ->check(CLI::Range(uint32_t{1}, max_node_id));
  node
    ->add_option("--join", args->join,
                 "HOST:PORT of a running node, through which this new node joins the cluster")
    ->check(CLI::Validator{check_join, ""});
  add_accept_loss(*node, args);
  node->callback([args, &chosen] { chosen = [args] { return start_node(*args); }; });
}

// -- cluster --------------------------------------------------------------------------------------

std::vector<std::string> command_of(const cluster_arguments& args, uint32_t id) {
  std::vector<std::string> result{own_program(),    "node", "--config",
                                  args.config_file, "--id", std::to_string(id)};
  if (args.unsafe_plain_text)
    result.emplace_back(unsafe_option);
  return result;
}

int launch_cluster(const cluster_arguments& args) {
  auto described = read_for(args, args.only);
  if (!described)
    return fail(described.error());
  const auto& cluster = *described->config.cluster;
  launch_options options;
  // A node that is restarted much later must not accept a loss that nobody has seen.
  std::vector<std::string> once;
  if (args.accept_loss)
    once.emplace_back("--accept-loss");
  for (auto& node : cluster.nodes)
    if (args.only.empty() || std::ranges::find(args.only, node.id) != args.only.end())
      options.nodes.push_back({node.name(), command_of(args, node.id), once});
  options.drain_ms = cluster.drain_timeout_ms;
  options.colours = ::isatty(STDOUT_FILENO) == 1
                    && !std::getenv("NO_COLOR"); // NOLINT(concurrency-mt-unsafe): one thread
  std::optional<launched_cluster_record> record;
  if (const auto file = named_config_file(args); !file.empty())
    record.emplace(file);
  return launch(options);
}

void add_cluster(CLI::App& app, std::function<int()>& chosen) {
  auto args = std::make_shared<cluster_arguments>();
  auto* cluster = app.add_subcommand("cluster", "Run all nodes of a cluster on this machine");
  cluster->footer(
    "Runs each node as a separate process and restarts any that fail. Ctrl-C stops them all. "
    "While it runs, your commands in this folder use the cluster without --config.");
  add_config(*cluster, args);
  add_only(*cluster, args, "Run only the node with this ID (repeatable)");
  add_accept_loss(*cluster, args);
  cluster->callback([args, &chosen] { chosen = [args] { return launch_cluster(*args); }; });
}

// -- config ---------------------------------------------------------------------------------------

void add_config_check(CLI::App& app, std::function<int()>& chosen) {
  auto args = std::make_shared<cluster_arguments>();
  auto* config = app.add_subcommand("config", "Check configuration files");
  config->require_subcommand(1);
  auto* check = config->add_subcommand("check", "Check a configuration file for errors");
  check->footer(
    "Reports each error with its line number, or summarises the configuration if it is valid. When "
    "run as root, it also reports files that the owner of the data directory cannot read.");
  check->add_option("FILE", args->config_file,
                    "Configuration file to check, together with the settings in the environment");
  add_only(*check, args, "Check only this node's certificates, as on its own host (repeatable)");
  check->add_option("--format", args->format, "Output format (default: text)")
    ->check(CLI::IsMember({"text", "json"}));
  check->callback([args, &chosen] {
    chosen = [args] {
      if (args->config_file.empty())
        args->config_file = file_in_environment().string();
      if (std::error_code ignored;
          args->config_file.empty() && this_program().is_packaged
          && (!is_configured_by_environment()
              || std::filesystem::exists(installed_configuration(), ignored)))
        args->config_file = installed_configuration().string();
      return print_configuration_check(args->config_file, args->only, *format_named(args->format));
    };
  });
}

// -- certs ----------------------------------------------------------------------------------------

int make_and_list(const certificate_request& request) {
  auto files = make_certificates(request);
  if (!files)
    return fail(files.error());
  for (auto& file : *files)
    std::cout << file.string() << '\n';
  return 0;
}

void add_certs(CLI::App& app, std::function<int()>& chosen) {
  auto args = std::make_shared<cluster_arguments>();
  auto& request = args->certificates;
  auto* certs = app.add_subcommand("certs", "Create a CA and TLS certificates for a test cluster");
  certs
    ->add_option(
      "--out", request.folder,
      "Output directory. If it already contains a CA, that CA signs the new certificates")
    ->required();
  certs
    ->add_option("--nodes", request.nodes,
                 "IDs of the nodes that need a certificate, such as 1,2,3")
    ->delimiter(',');
  certs
    ->add_option("--hosts", request.hosts,
                 "Host names and IP addresses of the nodes (default: localhost,127.0.0.1,::1)")
    ->delimiter(',');
  certs
    ->add_option("--client", request.clients,
                 "Name of a client that needs a certificate (repeatable)")
    ->take_all()
    ->expected(1)
    ->allow_extra_args(false);
  certs
    ->add_option("--role", request.role,
                 "Role that the client certificates grant in `" + program_name()
                   + " shell`, such as operator (default: none)")
    ->check(CLI::IsMember(account_roles()));
  certs->add_option("--cluster", request.cluster,
                    "Cluster name (default: the name in the existing CA, otherwise \"trial\")");
  certs
    ->add_option("--days", request.days,
                 "Number of days that the certificates are valid (default: 365)")
    ->check(CLI::Range(1, max_certificate_days));
  certs->add_flag("--force", request.force,
                  "Overwrite existing certificates of these nodes and clients");
  certs->callback(
    [args, &chosen] { chosen = [args] { return make_and_list(args->certificates); }; });
}

} // namespace

void add_cluster_commands(CLI::App& app, std::function<int()>& chosen) {
  add_node(app, chosen);
  add_cluster(app, chosen);
  add_config_check(app, chosen);
  add_certs(app, chosen);
}

} // namespace touchline::nodes
