#include "server/simulation/commands/season_family.hpp"

#include "league/timetable/draft_text.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/message_json.hpp"
#include "server/imports/reports/interpretation_report.hpp"
#include "server/imports/reports/played_output.hpp"
#include "server/imports/season_files.hpp"
#include "server/seasons/clash_warnings.hpp"
#include "server/seasons/schedules/league_grounds.hpp"
#include "server/seasons/schedules/planned_league.hpp"
#include "server/seasons/schedules/wished_list.hpp"
#include "server/seasons/season_messages.hpp"
#include "server/shared/formats/table_format.hpp"
#include "server/shared/reads/season_client.hpp"
#include "server/shared/settings/league_settings.hpp"
#include "server/shared/terminal/league_names.hpp"
#include "server/shared/terminal/progress.hpp"
#include "server/simulation/pyramid_player.hpp"
#include "server/simulation/pyramid_report.hpp"
#include "server/simulation/simulated_seasons.hpp"
#include "text/text_encoding.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <fstream>

namespace touchline::server {

namespace {

using result = tl::expected<reports::report, std::string>;

// -- seasons --------------------------------------------------------------------------------------

/// A positive number with a fraction; 0 when it was not given.
tl::expected<double, std::string> pace_of(const shell::invocation& how) {
  const auto& text = how.value("--pace");
  double out = 0;
  if (text.empty())
    return out;
  auto [end, failed] = std::from_chars(text.data(), text.data() + text.size(), out);
  if (failed != std::errc{} || end != text.data() + text.size() || !(out > 0))
    return tl::unexpected{"--pace must be a number of matches per second above 0, not \"" + text
                          + "\"."};
  return out;
}

/// A season that is played is an action like others, recorded before and after.
template <class Play>
auto play_noted(shell::session& with, const std::string& what, Play play) {
  with.questions().note(what, "begun");
  progress display{stderr};
  auto played = play(display);
  display.end();
  with.questions().note(what, played ? "ok" : std::string{error_name(played.error().code)});
  return played;
}

std::string seed_of(const simulation& what) {
  return " --seed " + std::to_string(what.seed) + " --seasons " + std::to_string(what.seasons);
}

/// What was played is kept, whatever stopped it.
tl::unexpected<std::string> stopped_season(const shell::session& with, const refusal& why) {
  return tl::unexpected{
    with.explain(why) + " The matches played so far are saved. Run the same command to continue."};
}

result simulate_pyramid(shell::session& with, const shell::invocation& how, const simulation& what,
                        double pace) {
  auto config = read_pyramid(how.value("--pyramid"));
  if (!config)
    return tl::unexpected{config.error()};
  if (how.has("--cup"))
    if (const auto added = add_default_cup(*config); !added)
      return tl::unexpected{added.error()};
  if (auto wrong = check_seasons(*config, what.seasons))
    return tl::unexpected{*wrong};
  auto played = play_noted(
    with,
    "season simulate --pyramid " + how.value("--pyramid") + (how.has("--cup") ? " --cup" : "")
      + seed_of(what),
    [&](auto& display) { return play_pyramid(with.access(), *config, what, pace, display); });
  if (!played)
    return stopped_season(with, played.error());
  return reports::written_report(played->seasons, format_seasons);
}

result simulate(shell::session& with, const shell::invocation& how) {
  auto pace = pace_of(how);
  if (!pace)
    return tl::unexpected{pace.error()};
  simulation what;
  auto teams = how.number("--teams", what.teams);
  auto seasons = how.number("--seasons", 1);
  if (teams < 2 || teams > 64 || seasons < 1 || seasons > 1'000)
    return tl::unexpected{
      std::string{"--teams must be from 2 to 64, and --seasons from 1 to 1000."}};
  what.teams = static_cast<uint32_t>(teams);
  what.seasons = static_cast<uint32_t>(seasons);
  what.seed = how.number("--seed", what.seed);
  if (how.has("--pyramid"))
    return simulate_pyramid(with, how, what, *pace);
  if (how.has("--cup"))
    return tl::unexpected{std::string{"--cup needs --pyramid."}};
  auto played
    = play_noted(with, "season simulate --teams " + std::to_string(what.teams) + seed_of(what),
                 [&](auto& display) {
                   return play_simulation(with.access(), with.config(), what, *pace, display);
                 });
  if (!played)
    return stopped_season(with, played.error());
  std::vector<LeagueTable> tables;
  for (auto& season : *played)
    tables.push_back(std::move(season.table));
  return reports::written_report(tables, format_tables);
}

result replay(shell::session& with, const shell::invocation& how) {
  auto pace = pace_of(how);
  if (!pace)
    return tl::unexpected{pace.error()};
  auto bytes = read_season_bytes(how.argument(0));
  if (!bytes)
    return tl::unexpected{bytes.error()};
  import_choice choice;
  choice.rules.rule_set = how.value("--rules");
  import_job job{{std::move(*bytes), how.argument(0), std::move(choice), true}};
  progress silent{nullptr};
  season_importer planner{with.access(), 0, silent};
  job.review(with.access(), planner);
  if (job.has_questions())
    return tl::unexpected{obstacle_text(job)
                          + " To answer, run `touchline season replay` outside the shell."};
  if (const auto& refused = job.refused())
    return tl::unexpected{with.explain(refused->why)};
  const auto played = play_noted(with, "season replay " + how.argument(0), [&](auto& display) {
    season_importer importer{with.access(), *pace, display};
    const auto& settings = league_settings_of(with.config());
    return job.replay(importer, sponsor_messages(settings.sponsors), settings.rules);
  });
  if (!played)
    return stopped_season(with, played.error());
  return reports::written_report(*played, format_played);
}

// -- fixture lists --------------------------------------------------------------------------------

tl::expected<std::string, std::string> read_wishes_file(const std::string& file) {
  std::ifstream in{file, std::ios::binary};
  std::string text(timetable::most_wish_bytes + 1, '\0');
  in.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<size_t>(in.gcount()));
  if (text.empty())
    return tl::unexpected{"The file " + file + " does not exist or is empty."};
  if (text.size() > timetable::most_wish_bytes)
    return tl::unexpected{"The file " + file + " is too large. The limit is "
                          + std::to_string(timetable::most_wish_bytes) + " bytes."};
  auto decoded = touchline::read_text(text);
  if (!decoded)
    return tl::unexpected{file + ' ' + decoded.error() + '.'};
  return std::move(decoded->text);
}

/// The list becomes that of the season.
result accept_list(shell::session& with, const FixtureListGenerate& list, reports::report out) {
  const auto& info = *catalogue_data::find(number_of<FixtureListGenerate>);
  const auto id = command_id("draft/" + list.league() + '/' + list.season(),
                             number_of<FixtureListGenerate>, list);
  const auto what = "fixtures draft " + list.league() + ' ' + list.season() + ", id " + id;
  auto reply = with.send_audited(what, id, std::make_shared<const FixtureListGenerate>(list), info);
  if (!reply.ok())
    return tl::unexpected{with.explain({reply.code, reply.text})};
  out.after += "Saved as the season's fixture list.\n";
  add_clash_warnings(with.access(), info, list, reply.body);
  if (Changes changes; changes.ParseFromString(reply.body))
    for (const auto& warning : changes.warnings())
      out.after.append("Warning: ").append(warning.text()).append("\n");
  return out;
}

result draft_fixtures(shell::session& with, const shell::invocation& how) {
  constexpr uint64_t usual_seconds = 2;
  auto text = read_wishes_file(how.argument(2));
  if (!text)
    return tl::unexpected{text.error()};
  auto about = read_wished_season(with.access(), how.argument(0), how.argument(1));
  if (!about)
    return tl::unexpected{with.explain(about.error())};
  timetable::draft_options search;
  search.seed = how.number("--seed", 0);
  search.steps = std::clamp<uint64_t>(how.number("--seconds", usual_seconds), 1, 3600)
                 * timetable::draft_steps_a_second;
  search.report = [&with](const timetable::search_progress&) { return !with.stopped(); };
  const auto today = today_in(about->time_zone);
  auto made = draft_list(*text, *about, today, search);
  if (!made)
    return tl::unexpected{made.error()};
  reports::report out{to_json(made->list)};
  out.before = timetable::list_text(made->wishes, made->draft) + '\n'
               + timetable::calendar_text(made->wishes, made->draft) + '\n'
               + timetable::report_text(made->wishes, made->draft);
  if (how.has("--accept"))
    return accept_list(with, made->list, std::move(out));
  out.after = "This is a draft. Add --accept to save it as the season's fixture list.\n";
  return out;
}

} // namespace

std::vector<shell::command> season_family() {
  const shell::option pace{"--pace", "N", shell::word_kind::text,
                           "maximum number of matches per second"};
  return {
    {"fixtures draft",
     {{"LEAGUE", league_word}, {"SEASON", season_word}, {"FILE", shell::word_kind::file}},
     {{"--accept", "", shell::word_kind::text, "save it as the season's fixture list"},
      {"--seconds", "N", shell::word_kind::number, "approximate search time (default: 2)"},
      {"--seed", "N", shell::word_kind::number, "random seed (default: 0)"}},
     "Generate a fixture list from a file of scheduling rules",
     "An existing fixture list is changed as little as possible. Ctrl-C keeps the best list so "
     "far.",
     "fixtures draft northern.1 2026-27 wishes.txt --accept",
     nullptr,
     draft_fixtures},
    {"season simulate",
     {},
     {{"--teams", "N", shell::word_kind::number, "number of teams, 2 to 64 (default: 20)"},
      {"--seasons", "N", shell::word_kind::number, "number of seasons, 1 to 1000 (default: 1)"},
      {"--seed", "N", shell::word_kind::number, "random seed (default: 1)"},
      {"--pyramid", "FILE", shell::word_kind::file,
       "simulate the divisions in this file, such as config/england.conf"},
      {"--cup", "", shell::word_kind::text,
       "with --pyramid, also play a knock-out cup for all teams"},
      pace},
     "Simulate seasons with random results",
     "Press Ctrl-C to stop. Run the same command again to continue.",
     "season simulate --teams 20 --seasons 2 --seed 7",
     nullptr,
     simulate},
    {"season replay",
     {{"FILE", shell::word_kind::file}},
     {{"--rules", "NAME", shell::word_kind::text,
       "rule set: england, spain, italy, germany, france or standard"},
      pace},
     "Replay a season from a file",
     "Press Ctrl-C to stop. Run the same command again to continue.",
     "season replay data/2022-23/en.1.json --pace 30",
     nullptr,
     replay},
  };
}

} // namespace touchline::server
