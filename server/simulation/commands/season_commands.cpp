#include "server/simulation/commands/season_commands.hpp"

#include "league/files/formats/currency.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/values.hpp"
#include "nodes/access/compaction.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/cluster/membership/directory_owner.hpp"
#include "nodes/command_line/standard_output.hpp"
#include "nodes/security/storage_keys.hpp"
#include "server/imports/reports/interpretation_report.hpp"
#include "server/imports/reports/played_output.hpp"
#include "server/imports/requests/import_commands.hpp"
#include "server/seasons/season_messages.hpp"
#include "server/shared/formats/table_format.hpp"
#include "server/shared/terminal/progress.hpp"
#include "server/simulation/commands/season_guest.hpp"
#include "server/simulation/simulated_seasons.hpp"
#include "storage/data_directory.hpp"
#include "text/counted.hpp"

#include <algorithm>
#include <cstdio>
#include <functional>
#include <iostream>
#include <memory>
#include <utility>

namespace touchline::server {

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
    out += x.name() + " paid " + league::currency_text(paid) + " of "
           + league::currency_text(promised) + " to " + counted(teams, "team") + '\n';
  }
  return out;
}

tl::expected<void, std::string> forget(const nodes::configuration& config) {
  const auto& directory = config.data_directory;
  if (!std::filesystem::exists(directory / "data.mdb"))
    return {};
  const auto keys = nodes::load_storage_keys(config.encryption);
  if (!keys)
    return tl::unexpected{keys.error().text};
  // Damaged data may be deleted, but not another application's.
  if (auto own = cluster::check_directory_owner(directory, *keys); !own)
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
tl::expected<std::vector<played_season>, refusal> play_file(nodes::league_access& access,
                                                            const season_options& options,
                                                            import_job& job,
                                                            std::function<bool()> stop = {}) {
  progress display{stderr};
  season_importer importer{access, options.pace, display, std::move(stop)};
  review_and_ask(job, access, importer);
  if (job.refused() || job.has_questions())
    return tl::unexpected{refusal{INVALID_ARGUMENT, obstacle_text(job)}};
  const auto& settings = league_settings_of(options.config);
  return job.replay(importer, sponsor_messages(settings.sponsors), settings.rules);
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
    return nodes::fail("The configuration does not name a season file. Set touchline.season.");
  // What was corrected since stays.
  import_choice choice;
  choice.keep_recorded = true;
  auto job = read_job(path, {.choice = choice, .is_replay = true});
  if (!job || job->refused())
    return nodes::fail(job ? obstacle_text(*job) : job.error());
  if (fresh)
    if (auto done = forget(options.config); !done)
      return nodes::fail(done.error());
  auto access = nodes::open_access(options, static_cast<bool>(let_in));
  if (!access)
    return nodes::fail(access.error().text);
  auto guest = let_in ? let_in(**access) : nullptr;
  auto season
    = play_file(**access, options, *job, [&guest] { return guest && guest->wants_end(); });
  if (!season && guest && guest->wants_end()) {
    constexpr int interrupted = 130;
    nodes::fail(season.error().text);
    return interrupted;
  }
  if (!season)
    return nodes::fail(season.error().text);
  const auto& last = season->back();
  auto found = last.played_now == 0
                 ? "All " + std::to_string(last.recorded_before)
                     + " results were already recorded. Use --fresh to play the season again.\n"
                 : "";
  auto status = nodes::print_result(format_played({last}, output_format::text) + '\n'
                                    + sponsor_lines(last) + '\n' + (*access)->summary() + found);
  if (status != 0 || !guest)
    return status;
  auto stayed = guest->stay();
  return stayed ? 0 : nodes::fail(stayed.error().text);
}

int replay_season(const season_options& options, const std::filesystem::path& file,
                  const import_choice& choice) {
  auto job = read_job(file, {.choice = choice, .is_replay = true});
  if (!job || is_hopeless(*job, options))
    return nodes::fail(job ? obstacle_text(*job) : job.error());
  auto access = nodes::open_access(options);
  if (!access)
    return nodes::fail(access.error().text);
  auto played = play_file(**access, options, *job);
  if (!played)
    return nodes::fail(played.error().text);
  for (auto& season : *played) {
    tell_oddities(season.report);
    std::cerr << sponsor_lines(season);
  }
  std::cerr << (*access)->summary();
  return nodes::print_result(format_played(*played, options.format));
}

int simulate_seasons(const season_options& options, const simulation& what) {
  auto bulk = options;
  bulk.config.writes_in_bulk = what.seasons > 1;
  auto access = nodes::open_access(bulk);
  if (!access)
    return nodes::fail(access.error().text);
  progress display{stderr};
  auto seasons = play_simulation(**access, options.config, what, options.pace, display);
  if (!seasons)
    return nodes::fail(seasons.error().text);
  std::vector<LeagueTable> tables;
  for (auto& season : *seasons) {
    std::cerr << sponsor_lines(season);
    tables.push_back(std::move(season.table));
  }
  std::cerr << (*access)->summary();
  std::cerr << nodes::compact_after_bulk_writes(**access);
  return nodes::print_result(format_tables(tables, options.format));
}

} // namespace touchline::server
