#include "server/forecasts/forecast_command.hpp"
#include "server/imports/season_files.hpp"

#include "league/files/season_label.hpp"
#include "league/forecast/evaluation.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/command_line/standard_output.hpp"
#include "server/forecasts/cup_forecast.hpp"
#include "server/forecasts/forecast_answer.hpp"
#include "server/forecasts/forecast_format.hpp"
#include "server/forecasts/league_material.hpp"
#include "server/imports/requests/reading_options.hpp"
#include "server/seasons/season_messages.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <memory>
#include <utility>

namespace touchline::server {

namespace {

/// The seasons of some files; what is not taken of them is told on standard error.
tl::expected<std::vector<league::season_file>, std::string> read_all(
  const std::vector<std::string>& files, league::reading_choice choice) {
  // One name is good for several files, and one season is not.
  if (files.size() > 1)
    choice.name = std::string{league::split_league_name(choice.name).first};
  std::vector<league::season_file> seasons;
  for (auto& file : files) {
    auto contents = read_season_file(file, choice);
    if (!contents)
      return tl::unexpected{contents.error()};
    for (auto& season : contents->seasons) {
      for (auto& fault : season.left_out)
        std::cerr << fault.message << '\n';
      if (!season.cup)
        seasons.push_back(std::move(season));
      else if (contents->seasons.front().cup)
        return tl::unexpected{file
                              + " contains a cup. Import it, then ask for the cup's forecast."};
    }
  }
  return seasons;
}

// -- how a season will end ------------------------------------------------------------------------

/// What `forecast` and `forecast matches` are asked.
struct outlook_request {
  std::vector<std::string> what; ///< files, or the keys of a league and a season
  std::string after;
  std::vector<std::string> assumed;
  forecast::outlook_options options;
  bool has_runs = false;
  bool each_match = false;
  int days = usual_forecast_days;
};

/// The newest season of the files; of several the first one that is named. The others are what was
/// before, or other tiers.
tl::expected<forecast_material, std::string> read_files(const outlook_request& request,
                                                        const import_choice& choice) {
  auto seasons = read_all(request.what, choice.reading);
  if (!seasons)
    return tl::unexpected{seasons.error()};
  const auto asked
    = std::ranges::max_element(*seasons, {}, &league::season_file::start_year) - seasons->begin();
  auto material = to_forecast_material((*seasons)[static_cast<size_t>(asked)], choice.rules);
  if (!material)
    return material;
  for (size_t i = 0; i < seasons->size(); ++i)
    if (i != static_cast<size_t>(asked))
      material->seasons.push_back(forecast::to_dated_season((*seasons)[i]));
  return material;
}

tl::expected<forecast_material, std::string> read_league(const nodes::common_options& options,
                                                         const std::string& league,
                                                         const std::string& season) {
  auto access = nodes::open_access(options);
  if (!access)
    return tl::unexpected{access.error().text};
  auto& reached = **access;
  actors::client client{reached.system(), reached.routes(), actors::system_clock(),
                        reached.sending()};
  const league_source from{client, reached.store(), [&] { return reached.failure().has_value(); }};
  return read_forecast_material(from, league, season).map_error([](const refusal& why) {
    return why.text;
  });
}

int print_cup_outlook(const outlook_request& request, const forecast_material& material,
                      output_format format) {
  if (request.each_match || !request.after.empty() || !request.assumed.empty())
    return nodes::fail(material.cup->league_name()
                       + " is a cup. Forecast it without `matches`, --after and --if.");
  CupForecastGet asked;
  asked.set_runs(request.options.runs);
  asked.set_seed(request.options.seed);
  const auto count = request.has_runs ? run_count::as_asked : run_count::bounded_by_size;
  return nodes::print_result(
    format_cup_forecast(forecast_stored_cup(asked, material, count), format));
}

int print_outlook(const outlook_request& request, const reading_arguments& args) {
  std::error_code failed;
  const auto is_league = request.what.size() == 2
                         && !std::filesystem::exists(request.what.front(), failed)
                         && !std::filesystem::exists(request.what.back(), failed);
  auto options = nodes::resolve(args, is_league ? nodes::cluster_file::connect
                                                : nodes::cluster_file::settings_only);
  if (!options)
    return 1;
  auto material = is_league ? read_league(*options, request.what[0], request.what[1])
                            : read_files(request, args.choice);
  if (!material)
    return nodes::fail(material.error());
  if (material->cup)
    return print_cup_outlook(request, *material, options->format);
  ForecastGet asked;
  asked.set_after(request.after);
  asked.mutable_if_()->Assign(request.assumed.begin(), request.assumed.end());
  asked.set_days(request.each_match ? static_cast<uint32_t>(request.days) : 0);
  asked.set_runs(request.options.runs);
  asked.set_seed(request.options.seed);
  auto question = read_question(asked, *material, "--");
  if (!question)
    return nodes::fail(question.error());
  auto found = forecast::forecast_season(*question);
  if (!found)
    return nodes::fail(found.error());
  const forecast_heading about{*question};
  return nodes::print_result(request.each_match ? format_matches(about, *found, options->format)
                                                : format_forecast(about, *found, options->format));
}

std::shared_ptr<outlook_request> add_outlook(CLI::App& command, reading_arguments& args) {
  auto request = std::make_shared<outlook_request>();
  command.add_option("WHAT", request->what,
                     "Season files (the newest season is forecast), or the keys of a stored "
                     "division or cup and its season");
  command.add_option("--after", request->after,
                     "Use only the results up to this round, or up to a date such as 2026-03-01");
  command
    .add_option("--if", request->assumed,
                "Assume a result for an unplayed match, as HOME-AWAY=2-1 (repeatable)")
    ->take_all()
    ->expected(1)
    ->allow_extra_args(false);
  command
    .add_option("--runs", request->options.runs,
                "Number of times to simulate the rest of the season (default: 10000)")
    ->check(CLI::Range(uint32_t{1}, forecast::max_outlook_runs))
    ->each([request](const std::string&) { request->has_runs = true; });
  command.add_option("--seed", request->options.seed,
                     "Random seed; the same seed gives the same forecast (default: 1)");
  add_reading(command, args);
  add_deductions(command, args);
  nodes::add_common(command, args);
  nodes::add_output(command, args);
  return request;
}

int run_outlook(const outlook_request& request, reading_arguments& args) {
  if (request.what.empty()) {
    constexpr int wrong_usage = 2;
    nodes::fail("Give a season file, or the keys of a division and a season.");
    return wrong_usage;
  }
  return parse_deductions(args) ? print_outlook(request, args) : 1;
}

void add_matches(CLI::App& forecast, reading_arguments& args, nodes::chosen_command& chosen) {
  auto* matches
    = forecast.add_subcommand("matches", "Forecast upcoming matches and show what is at stake");
  auto request = add_outlook(*matches, args);
  request->each_match = true;
  matches
    ->add_option("--days", request->days,
                 "Number of days to cover, starting with the next match (default: 7)")
    ->check(CLI::Range(1, 400));
  matches->callback([request, &args, &chosen] {
    chosen = [request, &args] { return run_outlook(*request, args); };
  });
}

// -- how good forecasts were ----------------------------------------------------------------------

int evaluate_files(const std::vector<std::string>& files, const reading_arguments& args) {
  auto read = read_all(files, args.choice.reading);
  if (!read)
    return nodes::fail(read.error());
  std::vector<forecast::dated_season> seasons;
  for (auto& season : *read)
    seasons.push_back(forecast::to_dated_season(season));
  auto found = forecast::evaluate(seasons);
  if (found.matches == 0)
    return nodes::fail(
      "There are no results to compare the forecasts with. Use files of seasons that "
      "have been played.");
  for (auto& note : found.notes)
    std::cerr << note << '\n';
  return nodes::print_result(
    format_evaluation(found, args.format == "json" ? output_format::json : output_format::text));
}

void add_evaluate(CLI::App& forecast, reading_arguments& args, nodes::chosen_command& chosen) {
  auto files = std::make_shared<std::vector<std::string>>();
  auto* evaluate
    = forecast.add_subcommand("evaluate", "Measure the accuracy of forecasts against past seasons");
  evaluate->footer("Forecasts each match using only earlier results, then compares the forecast "
                   "with the actual result.");
  evaluate->add_option("FILE", *files, "Season files: football.json, CSV, XLSX or Football.TXT")
    ->required();
  add_reading(*evaluate, args);
  nodes::add_report_output(*evaluate, args);
  evaluate->callback(
    [files, &args, &chosen] { chosen = [files, &args] { return evaluate_files(*files, args); }; });
}

} // namespace

void add_forecast_commands(CLI::App& app, reading_arguments& args, nodes::chosen_command& chosen) {
  auto* forecast = app.add_subcommand(
    "forecast", "Forecast a division's final positions, or who will win a cup");
  auto request = add_outlook(*forecast, args);
  add_matches(*forecast, args, chosen);
  add_evaluate(*forecast, args, chosen);
  forecast->callback([forecast, request, &args, &chosen] {
    // It runs after those of its subcommands as well.
    if (forecast->get_subcommands().empty())
      chosen = [request, &args] { return run_outlook(*request, args); };
  });
}

} // namespace touchline::server
