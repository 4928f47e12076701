#include "nodes/command_line/setup/setup_command.hpp"

#include "messages/runtime/text.hpp"
#include "nodes/access/common_options.hpp"
#include "nodes/access/local_cluster.hpp"
#include "nodes/command_line/command_line.hpp"
#include "nodes/command_line/setup/installed_file.hpp"
#include "nodes/command_line/setup/page_setup.hpp"
#include "nodes/command_line/setup/server_setup.hpp"
#include "nodes/configuration/program_extension.hpp"
#include "nodes/security/certificates.hpp"
#include "nodes/security/password_input.hpp"

#include <iostream>
#include <memory>

#include <sys/stat.h>

namespace touchline::nodes {

namespace {

struct setup_arguments {
  server_request request;
  page_request page;
  bool alone = false;
  /// HOST:PORT of a member, for a server that joins.
  std::string join;
  /// Only say how others join.
  bool invite = false;
};

/// What somebody types at the terminal; `usual` when that is nothing.
std::string ask(const std::string& question, const std::string& usual) {
  std::cerr << question << (usual.empty() ? "" : " [" + usual + ']') << ": " << std::flush;
  std::string answer;
  std::getline(std::cin, answer);
  const auto begin = answer.find_first_not_of(" \t\r");
  return begin == std::string::npos
           ? usual
           : answer.substr(begin, answer.find_last_not_of(" \t\r") + 1 - begin);
}

void ask_for_rest(setup_arguments& args) {
  auto& request = args.request;
  request.address
    = ask("Host name or IP address of this server, as browsers and other servers see it", "");
  if (request.cluster.empty())
    request.cluster = ask("Cluster name (leave empty for the current name, or \""
                            + this_program().cluster_name + "\" if there is none)",
                          "");
  if (!args.alone)
    args.alone = ask("Will other servers join, now or later?", "yes").starts_with('n');
}

/// The command that starts this server's node.
std::string start_command(const std::filesystem::path& config_file) {
  return this_program().is_packaged ? "sudo systemctl restart " + program_name()
                                    : program_name() + " node --config " + config_file.string();
}

/// The line for another server. The code is no argument, as others could see it there.
tl::expected<std::string, std::string> joining_line(const std::filesystem::path& certificates,
                                                    const host_port& member) {
  auto code = authority_code(certificates);
  if (!code)
    return tl::unexpected{code.error()};
  const auto join = program_name() + " setup --join " + to_string(member);
  if (this_program().is_packaged)
    return "echo " + *code + " | sudo " + join + " && " + start_command({});
  const auto file = program_name() + ".conf";
  return "echo " + *code + " | " + join + " --config " + file + " && " + start_command(file);
}

int print_invitation(const std::filesystem::path& config_file) {
  auto config = read_configuration(config_file);
  if (!config)
    return fail(config.error());
  if (!config->cluster || !config->cluster->tls)
    return fail(config_file.string() + " describes a server that others cannot join. Run `"
                + program_name() + " setup` without --alone to allow that.");
  for (auto& node : config->cluster->nodes)
    if (node.name() == config->node) {
      auto line = joining_line(certificates_beside(config_file), {node.host, node.port});
      if (!line)
        return fail(line.error());
      std::cout << *line << std::endl;
      return 0;
    }
  return fail(config_file.string()
              + " does not say which node runs on this server. Set touchline.node.");
}

void print_changed_settings(const std::vector<std::string>& changes) {
  if (!changes.empty())
    std::cout << "\nChanged settings:\n\n";
  for (auto& change : changes)
    std::cout << "  " << change << '\n';
}

/// `--page-port` alone changes the port of a server that is set up, and sets up one that is not.
bool is_only_about_the_page(const setup_arguments& args) {
  const auto& x = args.request;
  return !args.page.certificate.empty()
         || (x.page_port != 0 && x.node_port == 0 && x.address.empty() && x.cluster.empty()
             && x.data_directory.empty() && !args.alone && args.join.empty()
             && https_port_of(x.config_file) != 0);
}

int set_up_page(const std::filesystem::path& config_file, const page_request& page) {
  auto changes = change_page(config_file, page);
  if (!changes)
    return fail(changes.error());
  if (!page.certificate.empty())
    std::cout << "The certificate and its key were copied to "
              << certificates_beside(config_file).string() << ".\n";
  else
    std::cout << "The web page is served on port " << page.port << ".\n";
  print_changed_settings(*changes);
  if (!changes->empty())
    std::cout << "\nRestart the service to apply them:\n\n  " << start_command(config_file) << '\n';
  return 0;
}

void print_made(const server_request& request, const made_server& server) {
  std::cout << "This server is node " << server.node << " of the cluster " << server.cluster
            << ".\n\n  Configuration  " << request.config_file.string();
  if (!server.before.empty())
    std::cout << " (previous version: " << server.before.string() << ')';
  std::cout << "\n  Certificates   " << server.certificates.string() << "\n  Data           "
            << server.data_directory.string() << "\n  Web page       https://"
            << to_string(server.page) << "/\n";
  print_changed_settings(server.changes);
  std::cout << "\nStart the server:\n\n  " << start_command(request.config_file) << '\n';
  if (!server.first_account.empty())
    std::cout << "\nIf there is no account yet, create the first one here:\n\n  "
              << server.first_account << '\n';
}

int set_up(setup_arguments args) {
  auto& request = args.request;
  // The service reads what is made here, whatever root usually lets others read.
  ::umask(S_IWGRP | S_IWOTH);
  if (request.config_file.empty())
    request.config_file = installed_configuration();
  if (args.invite)
    return print_invitation(request.config_file);
  args.page.port = request.page_port;
  if (is_only_about_the_page(args))
    return set_up_page(request.config_file, args.page);
  if (!args.join.empty()) {
    auto member = parse_host_port(args.join);
    auto code = member ? read_password("Join code from the first server: ").map(without_file_marks)
                       : tl::expected<std::string, std::string>{tl::unexpect, member.error()};
    auto made = code ? join_server(request, *member, *code)
                     : tl::expected<made_server, std::string>{tl::unexpect, code.error()};
    if (!made)
      return fail(made.error());
    print_made(request, *made);
    return 0;
  }
  if (request.address.empty() && input_is_terminal())
    ask_for_rest(args);
  request.is_open = !args.alone;
  auto made = found_server(request);
  if (!made)
    return fail(made.error());
  print_made(request, *made);
  if (args.alone)
    return 0;
  auto line = joining_line(made->certificates, made->address);
  if (!line)
    return fail(line.error());
  std::cout << "\nTo add another server, start this one, install " << this_program().title
            << " on the other and run this command there.\nKeep it secret: anyone who has it can "
               "read and change all data.\n\n  "
            << *line << '\n';
  return 0;
}

} // namespace

void add_setup_command(CLI::App& app, std::function<int()>& chosen) {
  auto args = std::make_shared<setup_arguments>();
  auto& request = args->request;
  const auto program = this_program();
  auto* setup = app.add_subcommand("setup", "Set up this machine as a server");
  setup->footer("Writes the configuration file and TLS certificates, then prints how to start the "
                "server and create the first account. On a server that is already set up, "
                "--page-port on its own changes only that port.");
  setup->add_option("--address", request.address,
                    "Host name or IP address that browsers and other servers use to reach this "
                    "server (default: ask)");
  setup->add_option("--name", request.cluster,
                    "Cluster name (default: " + program.cluster_name + ')');
  auto* alone
    = setup->add_flag("--alone", args->alone, "Set up a single server that no others will join");
  auto* join = setup->add_option("--join", args->join,
                                 "Join the cluster of the running server at HOST:PORT. Its join "
                                 "code is read from standard input");
  setup
    ->add_flag("--invite", args->invite,
               "Print the command that joins another server to this cluster, and change nothing")
    ->excludes(join)
    ->excludes(alone);
  join->excludes(alone)->excludes(setup->get_option("--name"));
  setup
    ->add_option("--page-port", request.page_port,
                 "HTTPS port for browsers (default: the current port, or 8443)")
    ->check(CLI::Range(1, 65'535));
  setup
    ->add_option("--node-port", request.node_port,
                 "Port for traffic between nodes (default: the current port, or 7401)")
    ->check(CLI::Range(1, 65'535));
  setup
    ->add_option(
      "--zone", request.zone,
      "Zone of this server, such as its data centre (default: the current zone, or none)")
    ->check([](const std::string& zone) {
      const auto wrong = check_key("The zone", zone);
      return wrong ? std::string{wrong->text()} : std::string{};
    });
  setup
    ->add_option("--config", request.config_file,
                 program.is_packaged ? "Configuration file to write (default: the service's)"
                                     : "Configuration file to write")
    ->required(!program.is_packaged);
  setup->add_option("--data-dir", request.data_directory,
                    "Data directory (default: the one in the existing configuration)");
  auto* certificate = setup->add_option(
    "--page-certificate", args->page.certificate,
    "Install a copy of this PEM certificate chain for HTTPS, on a server that is already set up");
  auto* key
    = setup->add_option("--page-key", args->page.key, "Private key of the HTTPS certificate");
  certificate->needs(key);
  key->needs(certificate);
  for (const auto* other : {"--address", "--name", "--alone", "--join", "--invite", "--node-port",
                            "--zone", "--data-dir"})
    certificate->excludes(setup->get_option(other));
  setup->callback([args, &chosen] { chosen = [args] { return set_up(*args); }; });
}

} // namespace touchline::nodes
