#include "server/exports/export_command_line.hpp"

#include "nodes/command_line/command_line.hpp"
#include "server/exports/event_export.hpp"

#include <memory>

namespace touchline::server {

void add_export_command(CLI::App& app, nodes::arguments& args, nodes::chosen_command& chosen) {
  auto what = std::make_shared<export_request>();
  auto* command = app.add_subcommand("export", "Export the events of all seasons to a file");
  command->footer(
    "Writes committed events in the order in which they were handled, in the format of the API's "
    "live events but with all fields included. The same data always gives the same file.\n"
    "The file appears only once it is complete. Only its owner can read it, even with --public. To "
    "publish it, change its permissions or redirect standard output.");
  command->add_option("FILE", what->file, "Output file, or - for standard output")->required();
  command->add_flag("--force", what->force, "Overwrite the file if it exists");
  command->add_option("--league", what->league,
                      "Export only events about the division with this key");
  command->add_option("--team", what->team, "Export only events about the team with this key");
  command
    ->add_option("--message", what->messages,
                 "Export only events from these messages, such as result.create,team.update")
    ->delimiter(',');
  command->add_flag(
    "--public", what->is_public,
    "Export only public data, without wages or the people that a league has hidden");
  command
    ->add_option("--format", what->format,
                 "Output format (default: jsonl, one JSON object per line)")
    ->check(CLI::IsMember({"jsonl", "csv"}));
  nodes::on_chosen(*command, args, chosen, [what](const nodes::common_options& options) {
    return export_events(options, *what);
  });
}

} // namespace touchline::server
