#include "nodes/command_line/command_line.hpp"

#include "nodes/access/connect_access.hpp"
#include "nodes/access/local_cluster.hpp"
#include "nodes/command_line/chosen_cluster.hpp"
#include "nodes/command_line/setup/installed_file.hpp"
#include "nodes/security/readable_file.hpp"

#include <algorithm>

namespace touchline::nodes {

namespace {

/// In CLI11's terms: what is wrong, or nothing.
std::string wrong_addresses(const std::string& text) {
  auto parsed = parse_host_ports(text);
  return parsed ? std::string{} : parsed.error();
}

/// What the command line leaves open the cluster's configuration may say. A certificate with the
/// id of a node in its name is a node's, not a command's.
tl::expected<tls_files, std::string> complete(tls_files tls, const configuration& config) {
  const auto* known = config.cluster && config.cluster->tls ? &*config.cluster->tls : nullptr;
  auto of_a_node = [](const std::filesystem::path& file) {
    return file.string().find("{id}") != std::string::npos;
  };
  if (known && tls.ca.empty())
    tls.ca = known->ca;
  if (known && tls.certificate.empty() && !of_a_node(known->certificate)
      && !of_a_node(known->key)) {
    tls.certificate = known->certificate;
    tls.key = known->key;
  }
  if (known && tls.certificate.empty())
    if (auto found = find_operator_certificate(*known)) {
      tls.certificate = found->certificate;
      tls.key = found->key;
    }
  if (tls.ca.empty() != tls.certificate.empty())
    return tl::unexpected<std::string>{
      tls.ca.empty()
        ? "The CA certificate is missing. Use --tls-ca to name the CA that signed the nodes' "
          "certificates."
        : "The cluster requires a client certificate. Use --tls-certificate and --tls-key."};
  return tls;
}

/// A league that was played alone and then became a node is still opened as a data directory.
bool is_directory_of_a_node(const configuration& config) {
  return config.cluster && std::ranges::any_of(config.cluster->nodes, [&config](auto& x) {
           return x.data_directory == config.data_directory;
         });
}

/// Why a command must not make new, empty data that a cluster would never read; empty if it may.
std::string why_not_local(const configuration& config) {
  std::error_code ignored;
  const auto& directory = config.data_directory;
  // The default directory is beside the configuration file, if there is one.
  if (directory.filename() != configuration{}.data_directory
      || std::filesystem::exists(directory / "data.mdb", ignored))
    return {};
  if (config.cluster)
    return no_local_node;
  if (std::filesystem::exists(directory / node_name(1) / "data.mdb", ignored))
    return directory.string()
           + " holds a cluster's data. Use --config FILE with the cluster's configuration, or "
             "choose another directory with --data-dir DIR.";
  return {};
}

/// The configuration to read; empty for none.
tl::expected<std::filesystem::path, std::string> configuration_for(const arguments& args,
                                                                   cluster_file use) {
  if (use != cluster_file::settings_only && !says_where_to_work(args))
    if (auto launched = choose_launched_cluster(); !launched || !launched->empty())
      return launched;
  if (use == cluster_file::connect_by_default && args.config_file.empty() && args.connect.empty()
      && args.data_directory.empty() && !find_door({}))
    return fallback_configuration();
  return std::filesystem::path{args.config_file};
}

} // namespace

void add_common(CLI::App& command, arguments& args) {
  command.add_option("--config", args.config_file,
                     "Configuration file. If it describes a cluster with a node on this machine, "
                     "the command connects to that cluster");
  auto* data
    = command.add_option("--data-dir", args.data_directory,
                         "Data directory (default: the one in the configuration, or "
                           + configuration{}.data_directory.string()
                           + "). If a server is using it, the command goes through that server");
  auto* connect
    = command.add_option("--connect", args.connect,
                         "Connect to a running cluster at HOST:PORT[,HOST:PORT...]. One address is "
                         "enough; others are tried if that node is down");
  auto* accept = command.add_flag("--accept-loss", args.accept_loss, accept_loss_help);
  connect->excludes(data)->excludes(accept)->check(CLI::Validator{wrong_addresses, ""});
  auto* ca = command.add_option(
    "--tls-ca", args.tls.ca, "CA certificate of the cluster (default: cluster.tls.ca in --config)");
  auto* certificate = command.add_option("--tls-certificate", args.tls.certificate,
                                         "Client certificate for --connect");
  auto* key
    = command.add_option("--tls-key", args.tls.key, "Private key of the client certificate");
  for (auto* file : {ca, certificate, key})
    file->needs(connect)->check(CLI::ExistingFile);
  certificate->needs(key);
  key->needs(certificate);
}

void add_output(CLI::App& command, arguments& args) {
  command.add_option("--format", args.format, "Output format (default: text)")
    ->check(CLI::IsMember({"text", "json", "csv"}));
}

void add_report_output(CLI::App& command, arguments& args) {
  command.add_option("--format", args.format, "Output format (default: text)")
    ->check(CLI::IsMember({"text", "json"}));
}

void add_token(CLI::App& command, arguments& args) {
  command.add_option("--token-file", args.token_file,
                     "Act as the account whose access token is in this file (default: the token in "
                     "TOUCHLINE_TOKEN, otherwise the local operator or the client certificate)");
}

bool says_where_to_work(const arguments& args) {
  return !args.config_file.empty() || !args.connect.empty() || !args.data_directory.empty()
         || args.accept_loss;
}

std::optional<common_options> resolve(const arguments& args, cluster_file use) {
  common_options result;
  const auto file = configuration_for(args, use);
  if (!file) {
    fail(file.error());
    return std::nullopt;
  }
  if (!file->empty() || is_configured_by_environment()) {
    auto config = read_configuration(*file);
    if (!config) {
      fail(config.error());
      return std::nullopt;
    }
    result.config = std::move(*config);
    // What describes a cluster is not about the commands that work against it.
    if (!result.config.cluster && args.connect.empty())
      if (auto wrong = use_log(result.config.log, result.config.node); !wrong.empty()) {
        fail(wrong);
        return std::nullopt;
      }
  }
  if (!args.data_directory.empty())
    result.config.data_directory = args.data_directory;
  result.config.accept_loss = args.accept_loss;
  // The options of a command and of its subcommand do not exclude each other.
  if (!args.connect.empty() && !args.data_directory.empty()) {
    fail("Use either --connect or --data-dir, not both.");
    return std::nullopt;
  }
  if (!args.connect.empty()) {
    auto tls = complete(args.tls, result.config);
    if (!tls) {
      fail(tls.error());
      return std::nullopt;
    }
    result.connect = connection{parse_host_ports(args.connect).value(), std::move(*tls), {}};
  } else if (use != cluster_file::settings_only && args.data_directory.empty() && !args.accept_loss
             && !is_directory_of_a_node(result.config)) {
    result.connect = find_local_cluster(result.config);
    if (!result.connect)
      result.why_not_local = why_not_local(result.config);
  }
  if (result.connect && !result.connect->tls.empty()) {
    const auto& tls = result.connect->tls;
    for (const auto& pem : {tls.ca, tls.certificate, tls.key})
      if (auto why = why_unreadable(pem)) {
        fail(*why + (is_access_denied(pem) ? ", or run the command with sudo." : "."));
        return std::nullopt;
      }
  }
  result.format = *format_named(args.format);
  return result;
}

void on_chosen(CLI::App& command, arguments& args, chosen_command& chosen,
               std::function<int(const common_options&)> run, cluster_file use) {
  add_common(command, args);
  command.callback([&args, &chosen, run = std::move(run), use] {
    chosen = [&args, run, use] {
      auto options = resolve(args, use);
      return options ? run(*options) : 1;
    };
  });
}

} // namespace touchline::nodes
