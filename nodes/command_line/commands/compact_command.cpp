#include "nodes/command_line/commands/compact_command.hpp"

#include "nodes/access/compaction.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/directory_rows.hpp"
#include "nodes/command_line/standard_output.hpp"

#include <nlohmann/json.hpp>

#include <cstdlib>

namespace touchline::nodes {

namespace {

/// Only its cluster can archive the records of a node or cut its logs, so this just drops the free
/// pages. Nothing if the directory is not that of a stopped cluster node.
std::optional<compaction_report> compact_stopped_node(const configuration& config) {
  const auto opened = open_data_directory(config);
  if (!opened)
    return std::nullopt;
  auto& store = **opened;
  const auto row = [&store](std::string_view key) {
    return store.meta(key).value_or(std::nullopt).value_or("");
  };
  cluster::ClusterMap map;
  if (!map.ParseFromString(row(cluster::map_row)) || map.cluster().empty())
    return std::nullopt;
  constexpr int decimal = 10;
  const auto id = std::strtoul(row(cluster::node_row).c_str(), nullptr, decimal);
  compaction_report report;
  auto& node = report.nodes[static_cast<uint32_t>(id)];
  node.bytes_before = store.compaction().statistics().file_bytes;
  if (const auto done = store.compaction().run(); !done)
    node.error = done.error().text + '.';
  node.bytes_after = store.compaction().statistics().file_bytes;
  return report;
}

tl::expected<compaction_report, refusal> compact_anywhere(const common_options& options) {
  auto access = open_existing(options);
  if (access)
    return compact_nodes(**access);
  if (!options.connect && access.error().code == CONFLICT)
    if (auto report = compact_stopped_node(options.config))
      return std::move(*report);
  return tl::unexpected{access.error()};
}

int run_compact(const common_options& options) {
  const auto report = compact_anywhere(options);
  if (!report)
    return fail(report.error().text);
  const auto status = print_result(
    options.format == output_format::json
      ? report->json().dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + '\n'
      : report->text());
  const auto errors = report->errors();
  return errors.empty() ? status : fail(errors);
}

} // namespace

void add_compact_command(CLI::App& app, arguments& args, chosen_command& chosen) {
  auto* command
    = app.add_subcommand("compact", "Archive records and return free space to the disk");
  command->footer(
    "Archives all records, cuts the logs and rewrites the data file of every node, while commands "
    "continue. Each node needs free disk space for a copy of its data. Running nodes also do this "
    "automatically.\nIn the directory of a stopped cluster node, only the data file is rewritten.");
  add_report_output(*command, args);
  on_chosen(*command, args, chosen, run_compact, cluster_file::connect_by_default);
}

} // namespace touchline::nodes
