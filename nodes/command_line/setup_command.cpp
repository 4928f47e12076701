#include "nodes/command_line/setup_command.hpp"

#include "nodes/access/common_options.hpp"
#include "nodes/access/local_cluster.hpp"
#include "nodes/command_line/application_commands.hpp"
#include "nodes/command_line/installed_file.hpp"
#include "nodes/command_line/page_setup.hpp"
#include "nodes/command_line/server_setup.hpp"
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
  request.address = ask("Name or address at which browsers and other servers reach this one", "");
  if (request.cluster.empty())
    request.cluster
      = ask("Name of the cluster, the one that there is or " + this_program().cluster_name, "");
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
    return fail(config_file.string() + " describes a server that others cannot join; "
                + program_name() + " setup makes one that they can.");
  for (auto& node : config->cluster->nodes)
    if (node.name() == config->node) {
      auto line = joining_line(certificates_beside(config_file), {node.host, node.port});
      if (!line)
        return fail(line.error());
      std::cout << *line << std::endl;
      return 0;
    }
  return fail(config_file.string() + " does not say which node this server is: touchline.node.");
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
    std::cout << "The page is at port " << page.port << ".\n";
  print_changed_settings(*changes);
  if (!changes->empty())
    std::cout << "\nRestart the service to apply them:\n\n  " << start_command(config_file) << '\n';
  return 0;
}

void print_made(const server_request& request, const made_server& server) {
  std::cout << "This server is node " << server.node << " of the cluster " << server.cluster
            << ".\n\n  Configuration  " << request.config_file.string();
  if (!server.before.empty())
    std::cout << " (before: " << server.before.string() << ')';
  std::cout << "\n  Certificates   " << server.certificates.string() << "\n  Data           "
            << server.data_directory.string() << "\n  Page           https://"
            << to_string(server.page) << "/\n";
  print_changed_settings(server.changes);
  std::cout << "\nStart it:\n\n  " << start_command(request.config_file) << '\n';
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
    auto code = member ? read_password("Code of the first server: ")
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
  std::cout << "\nFurther servers join with this line, once " << this_program().title
            << " is installed there and this "
               "one runs. Whoever has it\ncan read and change everything:\n\n  "
            << *line << '\n';
  return 0;
}

} // namespace

void add_setup_command(CLI::App& app, std::function<int()>& chosen) {
  auto args = std::make_shared<setup_arguments>();
  auto& request = args->request;
  const auto program = this_program();
  auto* setup = app.add_subcommand(
    "setup", "Make a server of this machine: configuration, certificates, first account");
  setup->add_option("--address", request.address,
                    "Name or address at which browsers and other servers reach this one");
  setup->add_option("--name", request.cluster,
                    "Name of the cluster (default: " + program.cluster_name + ')');
  auto* alone = setup->add_flag("--alone", args->alone, "No other server will join");
  auto* join
    = setup->add_option("--join", args->join,
                        "HOST:PORT of a server that runs: join its cluster, with the code on "
                        "standard input");
  setup->add_flag("--invite", args->invite, "Only print the line with which other servers join")
    ->excludes(join)
    ->excludes(alone);
  join->excludes(alone)->excludes(setup->get_option("--name"));
  setup
    ->add_option("--page-port", request.page_port, "Port of the page (default: as it is, or 8443)")
    ->check(CLI::Range(1, 65'535));
  setup
    ->add_option("--node-port", request.node_port,
                 "Port for other nodes (default: as it is, or 7401)")
    ->check(CLI::Range(1, 65'535));
  setup
    ->add_option("--config", request.config_file,
                 program.is_packaged ? "The configuration to write (default: the service's)"
                                     : "The configuration to write")
    ->required(!program.is_packaged);
  setup->add_option("--data-dir", request.data_directory,
                    "Where the data is kept (default: as in the configuration that is there)");
  auto* certificate = setup->add_option(
    "--page-certificate", args->page.certificate,
    "On a server that is set up: install a copy of this PEM certificate chain for the page");
  auto* key = setup->add_option("--page-key", args->page.key, "Its private key");
  certificate->needs(key);
  key->needs(certificate);
  for (const auto* other :
       {"--address", "--name", "--alone", "--join", "--invite", "--node-port", "--data-dir"})
    certificate->excludes(setup->get_option(other));
  setup->callback([args, &chosen] { chosen = [args] { return set_up(*args); }; });
}

} // namespace touchline::nodes
