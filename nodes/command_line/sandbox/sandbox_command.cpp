#include "nodes/command_line/sandbox/sandbox_command.hpp"

#include "nodes/command_line/sandbox/backup_restore.hpp"
#include "nodes/command_line/sandbox/sandbox_shell.hpp"
#include "nodes/command_line/sandbox/working_folder.hpp"
#include "nodes/command_line/serving/launcher.hpp"
#include "nodes/security/identity_key.hpp"
#include "nodes/shell/shell.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include <csignal>
#include <iostream>

namespace touchline::sandbox {

namespace {

namespace fs = std::filesystem;

/// More would not hold more replicas.
constexpr uint32_t max_sandbox_nodes = nodes::default_replicas;

struct sandbox_arguments {
  std::string backup;
  std::string key_file;
  std::string moment;
  bool accepts_problems = false;
  std::string config_file;
  std::string program;
  uint32_t node_count = max_sandbox_nodes;
  uint16_t port = 0;
  std::string format = "text";
  shell::shell_request request;
};

std::vector<std::string> restore_words(const sandbox_arguments& args) {
  std::vector<std::string> out;
  if (!args.key_file.empty())
    out.insert(out.end(), {"--key", args.key_file});
  if (!args.moment.empty())
    out.insert(out.end(), {"--at", args.moment});
  if (args.accepts_problems)
    out.emplace_back("--accept-problems");
  out.push_back(args.backup.starts_with('-') ? "./" + args.backup : args.backup);
  return out;
}

/// The shell acts as the owner of the restored key. It has a copy, because node 1 can be emptied.
nodes::common_options shell_options(const sandbox_plan& plan, const fs::path& restored) {
  nodes::common_options out;
  out.config.cluster.emplace().connection_timeout_ms = connection_timeout_ms;
  auto& to = out.connect.emplace();
  for (uint32_t node = 1; node <= plan.nodes.size(); ++node)
    to.nodes.push_back({simulated::host_address(node), plan.nodes.front().port});
  to.owned = plan.folder / "shell";
  fs::create_directory(to.owned);
  fs::copy_file(restored / nodes::identity_key_file, to.owned / nodes::identity_key_file);
  return out;
}

sign_in open_cluster(sandbox_cluster& cluster) {
  if (!cluster.is_confined())
    std::cerr << "Warning: this kernel lacks Landlock, so an application's effects could write "
                 "files outside the sandbox.\n";
  cluster.open();
  return cluster.create_operator();
}

/// Every node needs a journal, and all but the first need a copy of the data.
void check_free_space(const fs::path& restored, uint32_t node_count) {
  constexpr unsigned mib_bits = 20;
  const auto needed = (fs::file_size(restored / "data.mdb") * (node_count - 1))
                      + (nodes::cluster_limits{}.journal_bytes * node_count);
  if (const auto available = fs::space(restored).available; available < needed)
    throw std::runtime_error{fmt::format(
      "The nodes need up to {} MiB more, but the temporary directory has only {} MiB free. "
      "Set TMPDIR to a larger disk{}.",
      needed >> mib_bits, available >> mib_bits, node_count > 1 ? ", or use --nodes 1" : "")};
}

int run_sandbox(sandbox_arguments& args, const fs::path& folder) {
  std::signal(SIGPIPE, SIG_IGN);
  sandbox_plan plan{folder,
                    checked_program(args.program.empty() ? nodes::own_program() : args.program),
                    {},
                    listen_at("127.0.0.1", args.port),
                    listen_for_nodes(args.node_count)};
  const auto page = "http://127.0.0.1:" + std::to_string(plan.page.port);
  auto settings
    = read_sandbox_settings(args.config_file, {page, simulated::mail_host, simulated::mail_port});
  if (!settings)
    return nodes::fail(settings.error());
  plan.settings = std::move(*settings);
  const auto restored = folder / nodes::node_name(1);
  if (const auto status = restore_for_sandbox(plan.program, restore_words(args), restored))
    return status;
  check_free_space(restored, args.node_count);
  auto options = shell_options(plan, restored);
  options.format = format_named(args.format).value_or(options.format);
  cluster_thread cluster{std::move(plan)};
  sandbox_shell attached{cluster, page, cluster.call(open_cluster)};
  std::cerr << '\n'
            << attached.access_text()
            << "Nothing leaves the sandbox, and it is deleted when the shell ends. `help sandbox` "
               "lists its commands.\n\n";
  args.request.simulation = &attached;
  return shell::run_shell(options, args.request);
}

} // namespace

void add_sandbox_command(CLI::App& app, std::function<int()>& chosen) {
  const auto args = std::make_shared<sandbox_arguments>();
  auto* command = app.add_subcommand("sandbox", "Try things on a backup, in a simulated cluster");
  command->footer("Restores the backup into a temporary directory, serves its web page on this "
                  "machine, and opens the shell. Emails and other effects are only listed. In the "
                  "shell, `help sandbox` explains how to move time forward, kill a node and try a "
                  "new release. Everything is deleted when the shell ends.");
  command
    ->add_option("BACKUP", args->backup, "Backup location: a local folder or s3://BUCKET/FOLDER")
    ->required();
  command->add_option("--key", args->key_file, "File containing the backup encryption key");
  command->add_option(
    "--at", args->moment,
    "Restore to this UTC time, such as \"2026-12-23 14:30\" (default: the latest backup)");
  command->add_flag("--accept-problems", args->accepts_problems,
                    "Continue despite a failed consistency check or uncertain dates");
  command->add_option("--config", args->config_file,
                      "Take limits and other harmless settings from this file, but none of its "
                      "paths, servers or credentials");
  command->add_option("--program", args->program,
                      "Restore the backup and start the nodes with this program, such as an "
                      "earlier release (default: this one)");
  command->add_option("--nodes", args->node_count, "Number of nodes (default: 3)")
    ->check(CLI::Range(uint32_t{1}, max_sandbox_nodes));
  command->add_option("--port", args->port,
                      "Port of the web page on 127.0.0.1 (default: a free one)");
  command
    ->add_option("-c,--command", args->request.commands,
                 "Run this shell command and exit (repeatable; default: read commands from "
                 "standard input)")
    ->take_all()
    ->expected(1)
    ->allow_extra_args(false);
  command->add_flag("--yes", args->request.yes, "Do not ask for confirmation");
  command->add_flag(
    "--keep-going", args->request.keep_going,
    "Continue after a command fails (default: a script stops at the first failure)");
  command->add_option("--format", args->format, "Output format (default: text)")
    ->check(CLI::IsMember({"text", "json", "csv"}));
  command->callback([args, &chosen] {
    chosen = [args] {
      return run_in_working_folder([&args](const fs::path& folder) {
        try {
          return run_sandbox(*args, folder);
        } catch (const std::runtime_error& error) {
          return nodes::fail(error.what());
        }
      });
    };
  });
}

} // namespace touchline::sandbox
