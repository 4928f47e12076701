// fixtures draft, season simulate, season replay.
#include "league/timetable/draft_text.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/records/message_json.hpp"
#include "server/imports/reports/interpretation_report.hpp"
#include "server/imports/reports/played_output.hpp"
#include "server/imports/season_files.hpp"
#include "server/seasons/clash_warnings.hpp"
#include "server/seasons/schedules/league_grounds.hpp"
#include "server/seasons/schedules/planned_league.hpp"
#include "server/shared/terminal/progress.hpp"
#include "server/shared/reads/season_client.hpp"
#include "server/seasons/season_messages.hpp"
#include "server/shared/formats/table_format.hpp"
#include "server/seasons/schedules/wished_list.hpp"
#include "server/shared/settings/league_settings.hpp"
#include "server/program/league_families.hpp"
#include "server/shared/terminal/league_names.hpp"
#include "server/simulation/pyramid_player.hpp"
#include "server/simulation/pyramid_report.hpp"
#include "server/simulation/simulated_seasons.hpp"
#include "text/text_encoding.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <fstream>

namespace touchline::shell {

namespace {

using result = tl::expected<report, std::string>;

// -- seasons --------------------------------------------------------------------------------------

/// A positive number with a fraction; 0 when it was not given.
tl::expected<double, std::string> pace_of(const invocation& how) {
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
auto play_noted(session& with, const std::string& what, Play play) {
  with.questions().note(what, "begun");
  nodes::progress display{stderr};
  auto played = play(display);
  display.end();
  with.questions().note(what, played ? "ok" : std::string{error_name(played.error().code)});
  return played;
}

std::string seed_of(const nodes::simulation& what) {
  return " --seed " + std::to_string(what.seed) + " --seasons " + std::to_string(what.seasons);
}

/// What was played is kept, whatever stopped it.
tl::unexpected<std::string> stopped_season(const session& with, const refusal& why) {
  return tl::unexpected{
    with.explain(why) + " The matches played so far are saved. Run the same command to continue."};
}

result simulate_pyramid(session& with, const invocation& how, const nodes::simulation& what,
                        double pace) {
  auto config = nodes::read_pyramid(how.value("--pyramid"));
  if (!config)
    return tl::unexpected{config.error()};
  if (how.has("--cup"))
    if (const auto added = nodes::add_default_cup(*config); !added)
      return tl::unexpected{added.error()};
  if (auto wrong = nodes::check_seasons(*config, what.seasons))
    return tl::unexpected{*wrong};
  auto played
    = play_noted(with,
                 "season simulate --pyramid " + how.value("--pyramid")
                   + (how.has("--cup") ? " --cup" : "") + seed_of(what),
                 [&](auto& display) {
                   return nodes::play_pyramid(with.access(), *config, what, pace, display);
                 });
  if (!played)
    return stopped_season(with, played.error());
  return reports::written_report(played->seasons, nodes::format_seasons);
}

result simulate(session& with, const invocation& how) {
  auto pace = pace_of(how);
  if (!pace)
    return tl::unexpected{pace.error()};
  nodes::simulation what;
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
  auto played = play_noted(
    with, "season simulate --teams " + std::to_string(what.teams) + seed_of(what),
    [&](auto& display) {
      return nodes::play_simulation(with.access(), with.config(), what, *pace, display);
    });
  if (!played)
    return stopped_season(with, played.error());
  std::vector<LeagueTable> tables;
  for (auto& season : *played)
    tables.push_back(std::move(season.table));
  return reports::written_report(tables, nodes::format_tables);
}

result replay(session& with, const invocation& how) {
  auto pace = pace_of(how);
  if (!pace)
    return tl::unexpected{pace.error()};
  auto bytes = nodes::read_season_bytes(how.argument(0));
  if (!bytes)
    return tl::unexpected{bytes.error()};
  nodes::import_choice choice;
  choice.rules.rule_set = how.value("--rules");
  nodes::import_job job{{std::move(*bytes), how.argument(0), std::move(choice), true}};
  nodes::progress silent{nullptr};
  nodes::season_importer planner{with.access(), 0, silent};
  job.review(with.access(), planner);
  if (job.has_questions())
    return tl::unexpected{nodes::obstacle_text(job)
                          + " To answer, run `touchline season replay` outside the shell."};
  if (const auto& refused = job.refused())
    return tl::unexpected{with.explain(refused->why)};
  const auto played = play_noted(with, "season replay " + how.argument(0), [&](auto& display) {
    nodes::season_importer importer{with.access(), *pace, display};
    const auto& settings = nodes::league_settings_of(with.config());
    return job.replay(importer, nodes::sponsor_messages(settings.sponsors), settings.rules);
  });
  if (!played)
    return stopped_season(with, played.error());
  return reports::written_report(*played, nodes::format_played);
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
  auto decoded = read_text(text);
  if (!decoded)
    return tl::unexpected{file + ' ' + decoded.error() + '.'};
  return std::move(decoded->text);
}

/// The list becomes that of the season.
result accept_list(session& with, const FixtureListGenerate& list, report out) {
  const auto& info = *catalogue_data::find(number_of<FixtureListGenerate>);
  const auto id = nodes::command_id("draft/" + list.league() + '/' + list.season(),
                                    number_of<FixtureListGenerate>, list);
  const auto what = "fixtures draft " + list.league() + ' ' + list.season() + ", id " + id;
  auto reply = with.send_audited(what, id, std::make_shared<const FixtureListGenerate>(list), info);
  if (!reply.ok())
    return tl::unexpected{with.explain({reply.code, reply.text})};
  out.after += "Saved as the season's fixture list.\n";
  nodes::add_clash_warnings(with.access(), info, list, reply.body);
  if (Changes changes; changes.ParseFromString(reply.body))
    for (const auto& warning : changes.warnings())
      out.after.append("Warning: ").append(warning.text()).append("\n");
  return out;
}

result draft_fixtures(session& with, const invocation& how) {
  constexpr uint64_t usual_seconds = 2;
  auto text = read_wishes_file(how.argument(2));
  if (!text)
    return tl::unexpected{text.error()};
  auto about = nodes::read_wished_season(with.access(), how.argument(0), how.argument(1));
  if (!about)
    return tl::unexpected{with.explain(about.error())};
  timetable::draft_options search;
  search.seed = how.number("--seed", 0);
  search.steps = std::clamp<uint64_t>(how.number("--seconds", usual_seconds), 1, 3600)
                 * timetable::draft_steps_a_second;
  search.report = [&with](const timetable::search_progress&) { return !with.stopped(); };
  const auto today = nodes::today_in(about->time_zone);
  auto made = nodes::draft_list(*text, *about, today, search);
  if (!made)
    return tl::unexpected{made.error()};
  report out{nodes::to_json(made->list)};
  out.before = timetable::list_text(made->wishes, made->draft) + '\n'
               + timetable::calendar_text(made->wishes, made->draft) + '\n'
               + timetable::report_text(made->wishes, made->draft);
  if (how.has("--accept"))
    return accept_list(with, made->list, std::move(out));
  out.after = "This is a draft. Add --accept to save it as the season's fixture list.\n";
  return out;
}

} // namespace

std::vector<command> season_family() {
  const option pace{"--pace", "N", word_kind::text, "maximum number of matches per second"};
  return {
    {"fixtures draft",
     {{"LEAGUE", league_word}, {"SEASON", season_word}, {"FILE", word_kind::file}},
     {{"--accept", "", word_kind::text, "save it as the season's fixture list"},
      {"--seconds", "N", word_kind::number, "approximate search time (default: 2)"},
      {"--seed", "N", word_kind::number, "random seed (default: 0)"}},
     "Generate a fixture list from a file of scheduling rules",
     "An existing fixture list is changed as little as possible. Ctrl-C keeps the best list so "
     "far.",
     "fixtures draft northern.1 2026-27 wishes.txt --accept",
     nullptr,
     draft_fixtures},
    {"season simulate",
     {},
     {{"--teams", "N", word_kind::number, "number of teams, 2 to 64 (default: 20)"},
      {"--seasons", "N", word_kind::number, "number of seasons, 1 to 1000 (default: 1)"},
      {"--seed", "N", word_kind::number, "random seed (default: 1)"},
      {"--pyramid", "FILE", word_kind::file,
       "simulate the divisions in this file, such as config/england.conf"},
      {"--cup", "", word_kind::text, "with --pyramid, also play a knock-out cup for all teams"},
      pace},
     "Simulate seasons with random results",
     "Press Ctrl-C to stop. Run the same command again to continue.",
     "season simulate --teams 20 --seasons 2 --seed 7",
     nullptr,
     simulate},
    {"season replay",
     {{"FILE", word_kind::file}},
     {{"--rules", "NAME", word_kind::text,
       "rule set: england, spain, italy, germany, france or standard"},
      pace},
     "Replay a season from a file",
     "Press Ctrl-C to stop. Run the same command again to continue.",
     "season replay data/2022-23/en.1.json --pace 30",
     nullptr,
     replay},
  };
}

} // namespace touchline::shell
