#include "nodes/command_line/commands/upgrade_command.hpp"

#include "nodes/access/connect_access.hpp"
#include "nodes/access/local_cluster.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/command_line/application_commands.hpp"
#include "nodes/command_line/commands/membership_commands.hpp"
#include "nodes/command_line/setup/config_check.hpp"
#include "nodes/command_line/setup/installed_file.hpp"
#include "nodes/records/directory_copy.hpp"
#include "nodes/records/reading_check.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/security/storage_keys.hpp"
#include "nodes/telemetry/program_version.hpp"
#include "text/counted.hpp"

#include <algorithm>
#include <iostream>

namespace touchline::nodes {

namespace {

namespace fs = std::filesystem;

/// Prints what is not understood of what is stored; nothing when it cannot be read at all.
/// `running` is where to ask when the data directory is in use.
std::optional<bool> check_records(common_options options, std::optional<connection> running) {
  std::unique_ptr<directory_copy> copy;
  std::string why_not_copied;
  auto failed = [](const std::string& why) {
    fail(why);
    return std::nullopt;
  };
  if (!options.connect) {
    if (auto there = check_stored(options.config); !there)
      return failed(there.error());
    // A process that works on the directory, and lets others in, is asked instead.
    auto beside = options.config.data_directory;
    beside += ".upgrade-check";
    auto made
      = load_storage_keys(options.config.encryption)
          .map_error([](const key_error& why) { return why.text; })
          .and_then([&](const storage::store_keys& keys) {
            return directory_copy::make(options.config.data_directory, beside, keys,
                                        ". To check a running cluster, use --connect HOST:PORT.");
          });
    if (!made && running) {
      options.connect = std::move(running);
      why_not_copied = ' ' + made.error();
    } else if (!made && !find_door(options.config)) {
      return failed(made.error());
    }
    if (made) {
      copy = std::move(*made);
      options.config.data_directory = copy->path();
    }
  }
  auto store = open_records(options, expected_reads::all_records);
  if (!store)
    return failed(store.error() + why_not_copied);
  auto found = check_reading(**store);
  if (!found)
    return failed(found.error());
  std::cout << "Records: " << found->records << " in "
            << counted(found->entities, "entity", "entities") << ", "
            << (found->unreadable == 0 ? "all readable"
                                       : std::to_string(found->unreadable) + " unreadable")
            << ".\n";
  for (auto& problem : found->problems)
    std::cout << "  " << problem << '\n';
  return found->unreadable == 0;
}

/// The data directory of the node that a cluster's configuration calls its own.
void choose_directory(common_options& options) {
  if (const auto& cluster = options.config.cluster)
    for (auto& node : cluster->nodes)
      if (node.name() == options.config.node)
        options.config.data_directory = node.data_directory;
}

int check_upgrade(arguments args) {
  if (args.config_file.empty() && args.data_directory.empty() && args.connect.empty()
      && fs::exists(installed_configuration()))
    args.config_file = installed_configuration().string();
  auto is_fine = true;
  if (!args.config_file.empty()) {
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
  auto understood = check_records(*options, std::move(running));
  if (!understood)
    return 1;
  is_fine &= *understood;
  std::cout << this_program().title << ' ' << program_version()
            << (is_fine ? " can use this configuration and data.\n"
                        : " cannot use this configuration and data.\n")
            << std::flush;
  return is_fine ? 0 : 1;
}

} // namespace

void add_upgrade_command(CLI::App& app, arguments& args, chosen_command& chosen) {
  auto* upgrade = app.add_subcommand("upgrade", "Check or finish an upgrade to this version");
  upgrade->require_subcommand(1);
  auto* check
    = upgrade->add_subcommand("check", "Check that this version can read the existing data");
  check->footer("Checks the configuration, the certificates and every event of every entity, "
                "without changing them. The exit status is 1 if this version cannot use them.");
  add_common(*check, args);
  check->callback([&args, &chosen] { chosen = [&args] { return check_upgrade(args); }; });
  auto* finish
    = upgrade->add_subcommand("finish", "Enable this version's features once all nodes run it");
  finish->footer(
    "This cannot be undone: nodes with an older version can no longer join the cluster. With "
    "--data-dir, it switches a standalone data directory to the new store format, which older "
    "versions cannot read.");
  on_chosen(*finish, args, chosen, finish_upgrade, cluster_file::connect_by_default);
}

} // namespace touchline::nodes
