// export.
#include "server/commands/event_export.hpp"
#include "server/commands/league_command_line.hpp"

#include <memory>

namespace touchline::nodes {

void add_export_command(CLI::App& app, arguments& args, chosen_command& chosen) {
  auto what = std::make_shared<export_request>();
  auto* command = app.add_subcommand("export", "Write the events of all seasons to a file");
  command->add_option("FILE", what->file, "Where to; - for standard output")->required();
  command->add_flag("--force", what->force, "Replace a file that is there");
  command->add_option("--league", what->league, "Only what names this league");
  command->add_option("--team", what->team, "Only what names this team");
  command
    ->add_option("--message", what->messages,
                 "Only of these messages, as in result.create,team.update")
    ->delimiter(',');
  command->add_flag("--public", what->is_public,
                    "Only what everybody sees: no wages, and no people whom a league hides");
  command
    ->add_option("--format", what->format, "jsonl, a JSON object a line, or csv (default: jsonl)")
    ->check(CLI::IsMember({"jsonl", "csv"}));
  on_chosen(*command, args, chosen,
            [what](const common_options& options) { return export_events(options, *what); });
}

} // namespace touchline::nodes
