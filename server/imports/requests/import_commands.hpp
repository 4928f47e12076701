// touchline season import and season undo-import, and the steps that season replay shares with
// them.
#pragma once

#include "server/imports/import_job.hpp"
#include "server/imports/requests/reading_options.hpp"
#include "server/shared/terminal/command_setup.hpp"

#include <filesystem>
#include <string>

namespace touchline::server {

/// Adds both commands to the command `season`.
void add_import_commands(CLI::App& season, reading_arguments& args, command_action& chosen);

/// Starts an import of a file. The error is a sentence.
tl::expected<import_job, std::string> read_job(const std::filesystem::path& file,
                                               import_request request);

/// Whether the file is refused whatever the league has, so that no data directory is made for it.
bool is_hopeless(const import_job& job, const nodes::common_options& options);

/// Reviews the job and, in a terminal, asks its questions.
void review_and_ask(import_job& job, nodes::league_access& access, season_importer& importer);

} // namespace touchline::server
