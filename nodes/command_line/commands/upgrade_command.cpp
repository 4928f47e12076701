#include "nodes/command_line/commands/upgrade_command.hpp"

#include "nodes/access/local_cluster.hpp"
#include "nodes/command_line/chosen_cluster.hpp"
#include "nodes/command_line/commands/membership_commands.hpp"
#include "nodes/command_line/commands/upgrade_rehearsal.hpp"
#include "nodes/command_line/setup/config_check.hpp"
#include "nodes/command_line/setup/installed_file.hpp"

#include <memory>

namespace touchline::nodes {

namespace {

namespace fs = std::filesystem;

/// The data directory of the node that a cluster's configuration calls its own.
void choose_directory(common_options& options) {
  if (const auto& cluster = options.config.cluster)
    for (auto& node : cluster->nodes)
      if (node.name() == options.config.node)
        options.config.data_directory = node.data_directory;
}

int check_upgrade(arguments args, const rehearsal_options& how) {
  if (args.config_file.empty() && args.data_directory.empty() && args.connect.empty()
      && how.backups.empty()) {
    const auto launched = says_where_to_work(args) ? fs::path{} : choose_launched_cluster();
    if (!launched)
      return fail(launched.error());
    args.config_file = (launched->empty() ? fallback_configuration() : *launched).string();
  }
  auto is_fine = true;
  if (!args.config_file.empty() || is_configured_by_environment()) {
    auto config = read_configuration(fs::path{args.config_file});
    std::vector<uint32_t> own;
    if (config && config->cluster)
      for (auto& node : config->cluster->nodes)
        if (node.name() == config->node)
          own.push_back(node.id);
    is_fine = print_configuration_check(args.config_file, own, output_format::text) == 0;
    if (!config)
      return 1;
  }
  auto options = resolve(args, cluster_file::settings_only);
  if (!options)
    return 1;
  std::optional<connection> running;
  if (args.data_directory.empty()) {
    choose_directory(*options);
    running = find_local_cluster(options->config);
  }
  const auto understood = rehearse_upgrade(*options, std::move(running), how);
  return understood ? print_upgrade_verdict(is_fine && *understood) : 1;
}

} // namespace

void add_upgrade_command(CLI::App& app, arguments& args, chosen_command& chosen) {
  auto* upgrade = app.add_subcommand("upgrade", "Check or finish an upgrade to this version");
  upgrade->require_subcommand(1);
  auto* check
    = upgrade->add_subcommand("check", "Check that this version can read the existing data");
  check->footer(
    "Checks the configuration, the certificates and the fields of the .proto files, and "
    "replays every event of every entity, without changing them. It lists the entities "
    "whose state would change, and what is refused until the upgrade is finished. The exit "
    "status is 1 if this version cannot use the data, or would refuse something that works now; "
    "changed states alone do not count.");
  add_common(*check, args);
  const auto how = std::make_shared<rehearsal_options>();
  auto* backups = check->add_option("--backup", how->backups,
                                    "Check the backups in this folder or bucket instead");
  backups->excludes("--data-dir")->excludes("--connect");
  check->add_option("--key", how->key_file, "File containing the backup encryption key")
    ->needs(backups);
  check
    ->add_option("--previous", how->previous,
                 "Compare the states with those that this program computes from the backups")
    ->needs(backups);
  check->add_flag("--all", how->lists_all, "List every affected entity and every addition");
  check->callback(
    [&args, &chosen, how] { chosen = [&args, how] { return check_upgrade(args, *how); }; });
  auto* finish
    = upgrade->add_subcommand("finish", "Enable this version's features once all nodes run it");
  finish->footer(
    "This cannot be undone: nodes with an older version can no longer join the cluster. With "
    "--data-dir, it switches a standalone data directory to the new store format, which older "
    "versions cannot read.");
  on_chosen(*finish, args, chosen, finish_upgrade, cluster_file::connect_by_default);
}

} // namespace touchline::nodes
