#include "server/imports/requests/import_commands.hpp"

#include "league/files/checks/plan_check.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/command_line/standard_output.hpp"
#include "server/imports/import_check.hpp"
#include "server/imports/import_options.hpp"
#include "server/imports/reports/interpretation_report.hpp"
#include "server/imports/reports/preview_report.hpp"
#include "server/imports/reports/update_text.hpp"
#include "server/imports/requests/import_questions.hpp"
#include "server/imports/season_files.hpp"
#include "server/shared/terminal/progress.hpp"

#include <nlohmann/json.hpp>

#include <fstream>
#include <iostream>
#include <utility>

namespace touchline::server {

namespace {

std::string import_text(const import_job& job, bool is_preview) {
  std::vector<std::string> questions;
  for (const auto& x : questions_of(job, false))
    questions.push_back(x.text + (x.hint.empty() ? "" : ' ' + x.hint));
  auto out = findings_text(job);
  std::set<std::string> told;
  std::map<std::string, std::string> remedies;
  for (const auto& x : job.interpretation().findings())
    if (!needs_no_action(x))
      told.insert({x.text.text(), league::warning_phrase(x.text).text()});
    else if (!x.remedies.empty())
      remedies[x.text] = "\n    " + how_to_apply(x.remedies, false);
  for (const auto& x : job.seasons()) {
    auto plan = x.plan;
    std::erase_if(plan.report.notes, [&told](const phrase& note) { return told.contains(note); });
    for (auto& note : plan.report.notes)
      if (const auto at = remedies.find(note); at != remedies.end())
        note = phrase{note.text() + at->second};
    out += update_text(plan, is_preview, std::exchange(questions, {}))
           + (is_preview ? outcome_text(x) : "") + '\n';
  }
  return out + interpretation_text(job);
}

/// Writes the grid, if it is asked for and the reading got as far as the rows.
std::optional<std::string> write_grid(const import_job& job, const std::filesystem::path& file) {
  if (file.empty() || job.interpretation().grid().rows.empty())
    return std::nullopt;
  if (!(std::ofstream{file, std::ios::binary} << grid_csv(job) << std::flush))
    return "Cannot write " + file.string() + ". Check the folder and its permissions.";
  std::cerr << "The rows are in " << file.string() << ". Edit that file and import it.\n";
  return std::nullopt;
}

std::string import_json(const import_job& job, bool is_preview) {
  auto reports = nlohmann::json::array();
  for (const auto& x : job.seasons()) {
    reports.push_back(update_json(x.plan));
    if (is_preview)
      reports.back()["outcome"] = outcome_json(x);
  }
  add_interpretation(job, reports.front());
  return reports.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + '\n';
}

int import_season(const nodes::common_options& options, const std::filesystem::path& file,
                  const import_choice& choice, bool is_preview, bool forget,
                  const std::filesystem::path& grid) {
  if (std::error_code none; std::filesystem::exists(grid, none))
    return nodes::fail(grid.string() + " already exists. Give --grid the name of a new file.");
  auto job = read_job(file, {.choice = choice, .forget = forget});
  if (!job || (is_hopeless(*job, options) && grid.empty()))
    return nodes::fail(job ? obstacle_text(*job) : job.error());
  auto access = nodes::open_access(options);
  if (!access)
    return nodes::fail(access.error().text);
  progress display{is_preview ? nullptr : stderr};
  season_importer importer{**access, 0, display};
  review_and_ask(*job, **access, importer);
  if (const auto failed = write_grid(*job, grid))
    return nodes::fail(*failed);
  if (job->refused())
    return nodes::fail(obstacle_text(*job));
  const auto is_open = job->has_questions();
  if (is_preview)
    job->add_preview_clashes(**access);
  else if (!is_open)
    if (auto done = job->import(**access, importer); !done)
      return nodes::fail(done.error().text);
  const auto status = nodes::print_result(options.format == output_format::json
                                            ? import_json(*job, is_preview)
                                            : import_text(*job, is_preview || is_open));
  return is_open && !is_preview ? nodes::fail(obstacle_text(*job)) : status;
}

int undo_import(const nodes::common_options& options, const std::string& league,
                const std::string& season, const std::string& import) {
  auto access = nodes::open_access(options);
  if (!access)
    return nodes::fail(access.error().text);
  progress display{nullptr};
  auto undone = season_importer{**access, 0, display}.undo(league, season, import);
  if (!undone)
    return nodes::fail(undone.error().text);
  return nodes::print_result(undo_text(*undone));
}

void add_import(CLI::App& season, reading_arguments& args, nodes::chosen_command& chosen) {
  // clang-format takes a variable "import" for a keyword.
  auto* command = season.add_subcommand("import", "Create or update a season from a file");
  command->footer(
    "Prints what changed and how the file was read. You can import a file again whenever it is "
    "updated. An existing season keeps its rules. In a terminal, the import asks about anything "
    "that it cannot tell. Otherwise it changes nothing, names the option that answers the "
    "question, and exits with status 1. Options that take SUBJECT=VALUE can be repeated.");
  command->add_option("FILE", args.file, season_file_help)->required();
  command->add_flag("--preview", args.preview, "Show the changes without making them");
  command->add_option("--grid", args.grid,
                      "Preview, and write the rows as they were read to this new CSV file");
  command->add_flag("--corrections", args.choice.corrections,
                    "Replace recorded results that differ from those in the file");
  command->add_flag("--forget", args.forget,
                    "Ignore and replace what is remembered about the league's previous file");
  add_reading(*command, args);
  add_storing(*command, args);
  allow_rules_file(*command);
  nodes::add_common(*command, args);
  nodes::add_report_output(*command, args);
  command->callback([&args, &chosen] {
    chosen = [&args] {
      auto options = nodes::resolve(args);
      return options && parse_rules(args)
               ? import_season(*options, args.file, args.choice, args.preview || !args.grid.empty(),
                               args.forget, args.grid)
               : 1;
    };
  });
}

void add_undo_import(CLI::App& season, reading_arguments& args, nodes::chosen_command& chosen) {
  auto* command = season.add_subcommand("undo-import", "Undo an import");
  command->add_option("LEAGUE", args.choice.league, "Key of the division")->required();
  command->add_option("SEASON", args.choice.season, "Key of the season")->required();
  command->add_option("IMPORT", args.id, "ID of the import (default: the latest)");
  nodes::on_chosen(*command, args, chosen, [&args](const nodes::common_options& options) {
    return undo_import(options, args.choice.league, args.choice.season, args.id);
  });
}

} // namespace

tl::expected<import_job, std::string> read_job(const std::filesystem::path& file,
                                               import_request request) {
  auto bytes = read_season_bytes(file);
  if (!bytes)
    return tl::unexpected{bytes.error()};
  request.bytes = std::move(*bytes);
  request.file_name = file.string();
  return import_job{std::move(request)};
}

bool is_hopeless(const import_job& job, const nodes::common_options& options) {
  std::error_code none;
  const auto& refused = job.refused();
  return refused && !(refused->is_question && can_ask_questions()) && !options.connect
         && !std::filesystem::exists(options.config.data_directory / "data.mdb", none);
}

void review_and_ask(import_job& job, nodes::league_access& access, season_importer& importer) {
  job.review(access, importer);
  while (job.has_questions() && can_ask_questions()) {
    auto answered = ask_first_question(job);
    if (!answered)
      break;
    job.answer(std::move(*answered));
    job.review(access, importer);
  }
}

void add_import_commands(CLI::App& season, reading_arguments& args, command_action& chosen) {
  add_import(season, args, chosen);
  add_undo_import(season, args, chosen);
}

} // namespace touchline::server
