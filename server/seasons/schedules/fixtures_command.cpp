#include "server/seasons/schedules/fixtures_command.hpp"

#include "league/files/season_reader.hpp"
#include "league/timetable/annealing.hpp"
#include "league/timetable/draft_text.hpp"
#include "league/timetable/first_timetable.hpp"
#include "league/timetable/match_grid.hpp"
#include "league/timetable/robinx.hpp"
#include "league/timetable/season_draft.hpp"
#include "nodes/command_line/command_line.hpp"
#include "nodes/command_line/serving/end_signals.hpp"
#include "nodes/command_line/standard_output.hpp"
#include "nodes/configuration/whole_file.hpp"
#include "server/seasons/schedules/league_grounds.hpp"
#include "server/seasons/schedules/wished_list.hpp"
#include "text/text_encoding.hpp"

#include <chrono>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>
#include <memory>

#include <unistd.h>

namespace touchline::server {

namespace {

struct generation {
  std::string file;
  std::string output;
  std::string keep;
  std::vector<std::string> beside;
  /// 0 for the usual time: 2 for wishes, 60 for an instance.
  uint64_t seconds = 0;
  uint64_t seed = 0;
  bool force = false;
};

tl::expected<std::string, std::string> read_text(const std::string& file) {
  std::ifstream opened;
  if (file != "-") {
    std::error_code failed;
    if (!std::filesystem::exists(file, failed))
      return tl::unexpected{"There is no file " + file + "."};
    if (std::filesystem::is_directory(file, failed))
      return tl::unexpected{file + " is a folder, not a file."};
    opened.open(file, std::ios::binary);
    if (!opened)
      return tl::unexpected{"Cannot read " + file + ". Check its permissions."};
  }
  auto& in = file == "-" ? std::cin : opened;
  std::string text(max_fixtures_file_bytes + 1, '\0');
  in.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<size_t>(in.gcount()));
  if (text.size() > max_fixtures_file_bytes)
    return tl::unexpected{file + " is too large. The limit is "
                          + std::to_string(max_fixtures_file_bytes) + " bytes."};
  return text;
}

/// Shows how far the search is, and ends it when the user has enough: what is found by then counts.
class watched_search {
public:
  bool report(const timetable::search_progress& now) {
    if (shows_)
      std::cerr << "\r" << now.steps * 100 / std::max<uint64_t>(now.all_steps, 1)
                << " %, broken rules: " << now.best.hard << ", cost: " << now.best.soft
                << "   (Ctrl-C keeps the best so far) " << std::flush;
    return !signals_.wait(0);
  }

  ~watched_search() {
    if (shows_)
      std::cerr << "\r" << std::string(78, ' ') << "\r";
  }

private:
  const bool shows_ = ::isatty(STDERR_FILENO) == 1;
  const nodes::end_signals signals_;
};

/// Writes what others read, if it is wanted. Asked for before the search, so that nobody waits for
/// a file that cannot be.
tl::expected<std::optional<nodes::whole_file>, std::string> open_output(const generation& what) {
  std::optional<nodes::whole_file> out;
  if (what.output.empty())
    return out;
  auto file = nodes::whole_file::create(what.output, what.force);
  if (!file)
    return tl::unexpected{file.error()};
  out.emplace(std::move(*file));
  return out;
}

int finish(std::optional<nodes::whole_file>& output, const std::string& content,
           const std::string& shown, bool playable) {
  if (output) {
    auto written = output->write(content);
    if (written)
      written = output->finish();
    if (!written)
      return nodes::fail(written.error());
  }
  const auto printed = nodes::print_result(shown);
  return playable ? printed : 1;
}

int solve_instance(const generation& what, const std::string& text) {
  constexpr uint64_t usual_seconds = 60;
  auto instance = timetable::read_robinx(text);
  if (!instance)
    return nodes::fail(what.file + ": " + instance.error() + ".");
  auto output = open_output(what);
  if (!output)
    return nodes::fail(output.error());
  const auto& rules = instance->rules;
  timetable::search_result found;
  {
    watched_search watched;
    timetable::search_options how;
    how.seed = what.seed;
    how.steps
      = (what.seconds == 0 ? usual_seconds : what.seconds) * timetable::steps_in_a_second(rules);
    how.report = [&](const timetable::search_progress& now) { return watched.report(now); };
    found = timetable::anneal(rules, timetable::first_timetable(rules, what.seed), how);
  }
  std::vector<timetable::grid_row> rows;
  for (size_t slot = 0; slot < rules.slots; ++slot)
    rows.push_back({"Slot " + std::to_string(slot), {}});
  std::string list;
  for (auto& x : found.matches) {
    if (rows[x.slot].matches.empty())
      list += rows[x.slot].name + '\n';
    rows[x.slot].matches.push_back({x.home, x.away});
    list += "  " + instance->teams[x.home] + " - " + instance->teams[x.away] + '\n';
  }
  const auto sum = "Hard violations: " + std::to_string(found.value.hard)
                   + ", soft penalty: " + std::to_string(found.value.soft) + ".\n";
  return finish(*output, timetable::write_robinx_solution(*instance, found.matches, found.value),
                list + '\n' + timetable::match_grid(instance->teams, rows) + '\n' + sum,
                found.value.hard == 0);
}

tl::expected<league::season_file, std::string> read_list(const std::string& file) {
  auto text = read_text(file);
  if (!text)
    return tl::unexpected{text.error()};
  auto found = league::read_seasons(*text, file, {});
  if (!found)
    return tl::unexpected{found.error().message};
  return std::move(found->seasons.front());
}

int meet_wishes(const generation& what, std::string text) {
  constexpr uint64_t usual_seconds = 2;
  timetable::known_grounds grounds;
  std::vector<timetable::kept_match> old_list;
  if (!what.keep.empty()) {
    auto kept = read_list(what.keep);
    if (!kept)
      return nodes::fail(kept.error());
    if (kept->cup)
      return nodes::fail(what.keep
                         + " contains a cup. Give --keep the fixture list of a division.");
    text += '\n' + kept_lines(*kept);
    add_venues(*kept, grounds);
    old_list = kept_matches(*kept);
  }
  for (auto& file : what.beside) {
    auto other = read_list(file);
    if (!other)
      return nodes::fail(other.error());
    const auto before = grounds.bookings.size();
    add_bookings(*other, file, grounds);
    if (grounds.bookings.size() == before)
      return nodes::fail(file
                         + " has no match with both a date and a ground. Add a \"ground\" column.");
  }
  const auto today = std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now());
  auto wishes = timetable::read_wishes(text, today, {}, grounds);
  if (!wishes)
    return nodes::fail(what.file + ", " + wishes.error() + ".");
  auto output = open_output(what);
  if (!output)
    return nodes::fail(output.error());
  tl::expected<timetable::season_draft, std::string> draft;
  {
    watched_search watched;
    timetable::draft_options how;
    how.seed = what.seed;
    how.steps
      = (what.seconds == 0 ? usual_seconds : what.seconds) * timetable::draft_steps_a_second;
    how.report = [&](const timetable::search_progress& now) { return watched.report(now); };
    draft = timetable::draft_season(*wishes, how);
  }
  if (!draft)
    return nodes::fail(draft.error());
  timetable::match_with_kept(old_list, *wishes, *draft);
  // An import of the printed list reads this line.
  const auto meetings
    = wishes->meetings == 2 ? "" : "meetings: " + std::to_string(wishes->meetings) + "\n\n";
  return finish(*output, timetable::list_csv(*wishes, *draft),
                timetable::list_text(*wishes, *draft) + '\n' + meetings
                  + timetable::calendar_text(*wishes, *draft) + '\n'
                  + timetable::report_text(*wishes, *draft),
                timetable::is_playable(*wishes, *draft));
}

int generate(const generation& what) {
  auto text = read_text(what.file);
  if (!text)
    return nodes::fail(text.error());
  if (timetable::looks_like_robinx(*text))
    return solve_instance(what, *text);
  auto decoded = touchline::read_text(*text);
  if (!decoded)
    return nodes::fail(what.file + ": " + decoded.error());
  return timetable::looks_like_robinx(decoded->text) ? solve_instance(what, decoded->text)
                                                     : meet_wishes(what, std::move(decoded->text));
}

} // namespace

void add_fixtures_command(CLI::App& app, nodes::chosen_command& chosen) {
  constexpr uint64_t longest = 86'400;
  auto what = std::make_shared<generation>();
  auto* fixtures = app.add_subcommand("fixtures", "Generate fixture lists");
  fixtures->require_subcommand(1);
  auto* command = fixtures->add_subcommand(
    "generate", "Generate a fixture list, or solve a RobinX timetabling instance");
  command->footer("The exit status is 1 if the best fixture list found breaks a mandatory rule.");
  command
    ->add_option("FILE", what->file,
                 "Scheduling rules, one per line, or a RobinX instance; - for standard input")
    ->required();
  command->add_option("--output", what->output,
                      "Write the fixture list as CSV, or the solution as RobinX, to this file; - "
                      "for standard output");
  command->add_flag("--force", what->force, "Overwrite the output file if it exists");
  command->add_option(
    "--keep", what->keep,
    "Existing fixture list (CSV or football.json) to change as little as possible");
  command
    ->add_option("--beside", what->beside,
                 "Fixture list of another division that shares grounds with this one (repeatable)")
    ->allow_extra_args(false);
  command
    ->add_option("--seconds", what->seconds,
                 "Approximate search time (default: 2, or 60 for a RobinX instance)")
    ->check(CLI::Range(uint64_t{1}, longest));
  command->add_option("--seed", what->seed,
                      "Random seed; the same seed gives the same fixture list (default: 0)");
  command->callback([what, &chosen] { chosen = [what] { return generate(*what); }; });
}

} // namespace touchline::server
