#include "nodes/command_line/commands/tenant_commands.hpp"

#include "messages/runtime/access_policy.hpp"
#include "nodes/access/league_session.hpp"
#include "nodes/access/remote_store.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/backup/restore/tenant_rules.hpp"
#include "nodes/command_line/commands/copy_source.hpp"
#include "nodes/configuration/whole_file.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/security/password_input.hpp"
#include "nodes/tenants/tenant_download.hpp"
#include "nodes/tenants/tenant_load.hpp"
#include "storage/private_files.hpp"
#include "text/counted.hpp"
#include "text/program_name.hpp"

#include <fstream>
#include <iostream>
#include <memory>

namespace touchline::nodes {

namespace {

struct tenant_arguments {
  std::string key;
  std::string file;
  bool overwrite = false;
  load_choices load;
};

/// "the league en (with north, south)".
std::string tenants_text(const std::vector<std::string>& tenants) {
  auto text = "the " + extension<tenant_rules>().name() + ' ' + tenants.front();
  for (size_t i = 1; i < tenants.size(); ++i)
    text.append(i == 1 ? " (with " : ", ").append(tenants[i]);
  return tenants.size() > 1 ? text + ')' : text;
}

int download_tenant(const common_options& options, const tenant_arguments& args) {
  const auto tenant = extension<tenant_rules>().tenant_of(args.key);
  if (const auto wrong = policy().check_tenant(tenant))
    return fail(*wrong);
  if (const auto stored = check_stored(options.config); !options.connect && !stored)
    return fail(stored.error());
  auto out = whole_file::create(args.file, args.overwrite, storage::private_file_mode);
  if (!out)
    return fail(out.error());
  // Only a node can accept a loss.
  if (options.config.accept_loss)
    if (const auto node = open_access(options); !node)
      return fail(node.error().text);
  const auto from = open_copy_source(options);
  if (!from)
    return fail(from.error());
  if (from->access)
    settle_for_download(*from->access);
  const auto partitions = from->source.partitions;
  const remote_store store{*from->source.reads, partitions};
  const auto tenants = extension<tenant_rules>().joined_tenants(store, tenant);
  const auto file = tenants.and_then(
    [&](const auto& x) { return download_stored_tenants(store, partitions, x); });
  if (!file)
    return fail(file.error().text);
  if (const auto written = out->write(*file).and_then([&] { return out->finish(); }); !written)
    return fail(written.error());
  constexpr size_t kibibyte = 1'024;
  std::cerr << "Downloaded " << tenants_text(*tenants) << ": " << file->size() / kibibyte
            << " KiB. The file contains personal data and password hashes, so keep it private.\n";
  return 0;
}

bool is_replacement_confirmed(const tenant_file& file) {
  const auto& key = file.tenants().front();
  std::cerr << "This permanently replaces all present data of " << tenants_text(file.tenants())
            << " with its data as of " << time_text(file.head().time_ms())
            << " UTC.\nTo keep the present data, first run `" << program_name() << " download "
            << key << " FILE`.\n";
  if (!input_is_terminal())
    return false;
  std::cerr << "Type " << key << " to continue: " << std::flush;
  std::string typed;
  std::getline(std::cin, typed);
  return typed == key;
}

int load_named_file(const common_options& options, const tenant_arguments& args) {
  std::error_code failed;
  const auto size = std::filesystem::file_size(args.file, failed);
  if (failed)
    return fail("Cannot read " + args.file + ": " + failed.message() + '.');
  if (size > max_tenant_file_bytes)
    return fail(tenant_too_large().value().text);
  std::string bytes(size, '\0');
  if (!std::ifstream{args.file, std::ios::binary}.read(bytes.data(), std::ssize(bytes)))
    return fail("Cannot read " + args.file + ". Check its permissions.");
  return load_tenant(options, bytes, args.load);
}

} // namespace

int load_tenant(const common_options& options, std::string_view bytes,
                const load_choices& choices) {
  const auto file = tenant_file::open(bytes, choices.source);
  if (!file)
    return fail(file.error().text);
  const auto checked = check_tenant_file(*file, choices.source);
  if (!checked)
    return fail(checked.error().text);
  if (choices.replace && !choices.is_confirmed && !is_replacement_confirmed(*file))
    return fail("Nothing was changed. Use --yes to replace the data without being asked.");
  const auto access = open_access(options);
  if (!access)
    return fail(access.error().text);
  load_request request{.replace = choices.replace, .webhooks = choices.webhooks};
  request.tell = [](const std::string& sentence) { std::cout << sentence << '\n'; };
  request.by.from = command_line_origin;
  const auto loaded = load_tenant_file(**access, *file, *checked, request);
  if (!loaded)
    return fail(loaded.error().text
                + (loaded.error().code == ALREADY_EXISTS ? " Use --replace to do that." : ""));
  std::cout << "Loaded " << counted(file->records(), "record") << " of "
            << tenants_text(file->tenants()) << ", as of " << time_text(file->head().time_ms())
            << " UTC. Its users must sign in again.\n";
  if (*loaded > 0)
    std::cout << "Applied " << counted(*loaded, "later erasure") << " from this server.\n";
  return std::cout.flush() ? 0 : fail("Cannot write to standard output.");
}

void add_tenant_commands(CLI::App& app, arguments& args, chosen_command& chosen) {
  const auto name = extension<tenant_rules>().name();
  if (name.empty())
    return;
  const auto own = std::make_shared<tenant_arguments>();
  auto* download = app.add_subcommand("download", "Save all data of one " + name + " as one file");
  download->add_option("KEY", own->key, "Key of the " + name)->required();
  download->add_option("FILE", own->file, "File to write, or - for standard output")->required();
  download->add_flag("--force", own->overwrite, "Overwrite FILE if it exists");
  on_chosen(*download, args, chosen,
            [own](const common_options& options) { return download_tenant(options, *own); });
  auto* load = app.add_subcommand("load", "Load one " + name + " from a downloaded file");
  load->footer("The whole file is checked before anything changes. If a load is interrupted, the "
               + name + " stays locked until you run the same command again.");
  load->add_option("FILE", own->file, "File to load")->required();
  load->add_flag("--replace", own->load.replace, "Replace the " + name + " that has the same key");
  load->add_flag("--yes", own->load.is_confirmed, "Do not ask for confirmation");
  on_chosen(*load, args, chosen,
            [own](const common_options& options) { return load_named_file(options, *own); });
}

} // namespace touchline::nodes
