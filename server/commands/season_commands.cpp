#include "server/commands/season_commands.hpp"

#include "messages/amount_text.hpp"
#include "messages/tables.hpp"
#include "messages/values.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/cluster/membership/directory_owner.hpp"
#include "nodes/command_line/standard_output.hpp"
#include "server/imports/import_clashes.hpp"
#include "server/imports/played_output.hpp"
#include "server/imports/season_importer.hpp"
#include "server/imports/season_player.hpp"
#include "server/imports/single_target.hpp"
#include "server/imports/update_text.hpp"
#include "server/seasons/progress.hpp"
#include "server/seasons/season_guest.hpp"
#include "server/seasons/season_messages.hpp"
#include "server/seasons/table_format.hpp"
#include "storage/data_directory.hpp"
#include "text/counted.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdio>
#include <functional>
#include <iostream>
#include <memory>
#include <utility>

namespace touchline::nodes {

namespace {

/// What the sponsors paid for a season, and whether the payments add up to what they promised.
std::string sponsor_lines(const played_season& season) {
  std::string out;
  for (auto& x : season.sponsors.sponsors()) {
    const auto& promised = x.amount_per_season();
    Money paid;
    paid.set_currency(promised.currency());
    size_t teams = 0;
    for (auto& payment : x.payments())
      if (payment.season() == season.table.season()) {
        paid.set_minor_units(paid.minor_units() + payment.minor_units());
        ++teams;
      }
    out += x.name() + " paid " + amount_text(paid) + " of " + amount_text(promised) + " to "
           + counted(teams, "team") + '\n';
  }
  return out;
}

tl::expected<void, std::string> forget(const std::filesystem::path& directory) {
  if (!std::filesystem::exists(directory / "data.mdb"))
    return {};
  // Damaged data may be deleted, but not another application's.
  if (auto own = cluster::check_directory_owner(directory); !own)
    return tl::unexpected{own.error().text + '.'};
  // Not below a process that works on it.
  auto taken = storage::data_directory::take(directory);
  if (!taken)
    return tl::unexpected{taken.error().text + '.'};
  for (auto* name : {"journal", "data.mdb", "lock.mdb"}) {
    std::error_code failed;
    std::filesystem::remove(directory / name, failed);
    if (failed)
      return tl::unexpected{"Cannot delete " + (directory / name).string() + ": " + failed.message()
                            + "."};
  }
  return {};
}

/// Plays the seasons of a file, one after the other.
tl::expected<std::vector<played_season>, refusal> play_file(
  league_access& access, const season_options& options, const league::file_contents& file,
  const import_choice& choice, const std::string& name, std::function<bool()> stop = {}) {
  progress display{stderr};
  season_importer importer{access, options.pace, display, std::move(stop)};
  // None is played when a later one would be refused.
  if (file.seasons.size() > 1 && !choice.keep_recorded)
    for (auto& season : file.seasons) {
      auto plan = importer.preview(season, choice, name);
      if (!plan || plan->other_result)
        return tl::unexpected{plan ? *plan->other_result : plan.error()};
    }
  const auto& settings = league_settings_of(options.config);
  std::vector<played_season> seasons;
  for (auto& season : file.seasons) {
    auto played
      = importer.replay(season, choice, name, sponsor_messages(settings.sponsors), settings.rules);
    if (!played)
      return tl::unexpected{played.error()};
    seasons.push_back(std::move(*played));
  }
  return seasons;
}

/// What was odd in a file, or stays as the league has it.
void tell_oddities(const update_report& report) {
  for (auto& note : report.notes)
    std::cerr << note << '\n';
  for (auto& fault : report.left_out)
    std::cerr << fault.message << '\n';
  for (auto& x : report.kept)
    std::cerr << x.match << ": kept " << x.before << ", although the file has " << x.after << ".\n";
}

} // namespace

int run_default_node(const season_options& options, bool fresh) {
  return run_default_node(options, fresh, {});
}

int run_default_node(const season_options& options, bool fresh, const season_guest_start& let_in) {
  const auto& path = league_settings_of(options.config).season;
  if (path.empty())
    return fail("The configuration does not name a season file. Set touchline.season.");
  auto file = read_season_file(path, {});
  if (!file)
    return fail(file.error());
  if (fresh)
    if (auto done = forget(options.config.data_directory); !done)
      return fail(done.error());
  auto access = open_access(options, static_cast<bool>(let_in));
  if (!access)
    return fail(access.error().text);
  auto guest = let_in ? let_in(**access) : nullptr;
  // What was corrected since stays.
  import_choice choice;
  choice.keep_recorded = true;
  auto season = play_file(**access, options, *file, choice, path,
                          [&guest] { return guest && guest->wants_end(); });
  if (!season && guest && guest->wants_end()) {
    constexpr int interrupted = 130;
    fail(season.error().text);
    return interrupted;
  }
  if (!season)
    return fail(season.error().text);
  const auto& last = season->back();
  auto found = last.played_now == 0
                 ? "All " + std::to_string(last.recorded_before)
                     + " results were already recorded. Use --fresh to play the season again.\n"
                 : "";
  auto status = print_result(format_played({last}, output_format::text) + '\n' + sponsor_lines(last)
                             + '\n' + (*access)->summary() + found);
  if (status != 0 || !guest)
    return status;
  auto stayed = guest->stay();
  return stayed ? 0 : fail(stayed.error().text);
}

int replay_season(const season_options& options, const std::filesystem::path& file,
                  const import_choice& choice) {
  auto contents = read_season_file(file, choice.reading);
  if (!contents)
    return fail(contents.error());
  for (auto& season : contents->seasons)
    if (auto target = target_of(season, choice); !target)
      return fail(target.error());
  auto access = open_access(options);
  if (!access)
    return fail(access.error().text);
  auto played = play_file(**access, options, *contents, choice, file.filename().string());
  if (!played)
    return fail(played.error().text);
  for (auto& season : *played) {
    tell_oddities(season.report);
    std::cerr << sponsor_lines(season);
  }
  std::cerr << (*access)->summary();
  return print_result(format_played(*played, options.format));
}

int import_season(const season_options& options, const std::filesystem::path& file,
                  const import_choice& choice, bool is_preview) {
  auto reading = choice.reading;
  reading.season = choice.season;
  auto contents = read_import_file(file, reading);
  if (!contents)
    return fail(contents.error());
  auto access = open_access(options);
  if (!access)
    return fail(access.error().text);
  auto taken = choice;
  taken.points = contents->points;
  progress display{is_preview ? nullptr : stderr};
  season_importer importer{**access, options.pace, display};
  if (auto why
      = check_single_target(*contents, choice.league, importer.goes_into_cup(*contents, choice)))
    return fail(*why);
  auto reports = nlohmann::json::array();
  std::string text;
  auto has_questions = false;
  for (auto& season : contents->seasons) {
    const auto name = file.filename().string();
    auto update
      = is_preview ? importer.preview(season, taken, name) : importer.import(season, taken, name);
    if (!update)
      return fail(update.error().text);
    add_clash_notes(**access, *update, is_preview);
    has_questions = has_questions || !update->report.questions.empty();
    text += (text.empty() ? "" : "\n") + update_text(*update, is_preview);
    reports.push_back(update_json(*update));
  }
  constexpr int indent = 2;
  const auto status
    = print_result(options.format == output_format::json ? reports.dump(indent) + '\n' : text);
  return has_questions && !is_preview ? 1 : status;
}

int undo_import(const common_options& options, const std::string& league, const std::string& season,
                const std::string& import) {
  auto access = open_access(options);
  if (!access)
    return fail(access.error().text);
  progress display{nullptr};
  auto undone = season_importer{**access, 0, display}.undo(league, season, import);
  if (!undone)
    return fail(undone.error().text);
  return print_result(undo_text(*undone));
}

int simulate_seasons(const season_options& options, const simulation& what) {
  auto access = open_access(options);
  if (!access)
    return fail(access.error().text);
  progress display{stderr};
  auto seasons = play_simulation(**access, options.config, what, options.pace, display);
  if (!seasons)
    return fail(seasons.error().text);
  std::vector<LeagueTable> tables;
  for (auto& season : *seasons) {
    std::cerr << sponsor_lines(season);
    tables.push_back(std::move(season.table));
  }
  std::cerr << (*access)->summary();
  return print_result(format_tables(tables, options.format));
}

} // namespace touchline::nodes
