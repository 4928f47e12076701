#include "server/imports/requests/reading_options.hpp"

#include "messages/league/competitions/seasons.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/records/message_fields.hpp"
#include "server/imports/import_options.hpp"
#include "server/imports/season_files.hpp"
#include "text/text_encoding.hpp"

#include <nlohmann/json.hpp>

#include <charconv>
#include <filesystem>
#include <fstream>
#include <iterator>

namespace touchline::server {

namespace {

/// The JSON of a rules file, without comments. The error is a sentence.
tl::expected<std::string, std::string> json_of_rules(const std::string& bytes) try {
  const auto read = touchline::read_text(bytes);
  // Writing JSON is recursive.
  const auto is_shallow = [](int depth, auto, const auto&) {
    constexpr int max_rules_depth = 32;
    return depth < max_rules_depth;
  };
  return nlohmann::json::parse(read ? read->text : bytes, is_shallow, true, true).dump();
} catch (const nlohmann::json::exception& error) {
  const std::string text = error.what();
  return tl::unexpected{"It has a " + text.substr(text.find(' ') + 1) + '.'};
}

/// The largest file of rules, in bytes.
constexpr std::uintmax_t max_rules_bytes = 1 << 20;

using option_reader = std::function<std::optional<std::string>(const std::string&)>;

void add_repeatable(CLI::App& command, const std::string& name, const std::string& help,
                    option_reader read) {
  command.add_option(name, help)
    ->type_name("TEXT")
    ->take_all()
    ->expected(1)
    ->allow_extra_args(false)
    ->each([read = std::move(read)](const std::string& text) {
      if (const auto wrong = read(text))
        throw CLI::ValidationError{"\"" + text + "\" is not valid. It " + *wrong + '.'};
    });
}

void add_topic(CLI::App& command, const import_option& option, import_choice& choice) {
  add_repeatable(
    command, option_name(option.about), option.help,
    [about = option.about, &choice](const std::string& text) {
      if (about != league::topic::profile || text.find_first_of("./") == std::string::npos)
        return add_option_value(about, text, choice);
      const auto read = touchline::read_text(read_season_bytes(text).value_or(""));
      choice.reading.profile = read ? read->text : "";
      return choice.reading.profile.empty()
               ? std::optional<std::string>{"needs the name of a profile, or a file with one"}
               : std::nullopt;
    });
}

/// Whether the topic matters only when a file is stored.
bool is_about_storing(league::topic about) {
  return about == league::topic::season || about == league::topic::into
         || about == league::topic::within || about == league::topic::accept;
}

} // namespace

void add_reading(CLI::App& command, reading_arguments& args) {
  command.add_option(
    "--name", args.choice.reading.name,
    "Name of the division and season, such as \"Sunday League 2026/27\" (default: from the file)");
  command.add_option("--rules", args.choice.rules.rule_set,
                     "Rule set: england, spain, italy, germany, france or standard (default: the "
                     "country in the file name, as in en.1.json, otherwise standard)");
  for (const auto& option : import_options())
    if (!is_about_storing(option.about))
      add_topic(command, option, args.choice);
  // Help and shell completion list these values.
  command.get_option("--dates")->check(CLI::IsMember({"day", "month", "year"}));
  command.get_option("--times")->check(CLI::IsMember({"afternoon", "written"}));
}

void add_storing(CLI::App& command, reading_arguments& args) {
  for (const auto& option : import_options())
    if (is_about_storing(option.about))
      add_topic(command, option, args.choice);
  add_repeatable(
    command, "--team",
    "Match a name in the file to a team, as NAME=TEAM, or NAME= for a new team (repeatable)",
    [&args](const std::string& text) { return add_team_answer(text, args.choice); });
}

void add_deductions(CLI::App& command, reading_arguments& args) {
  command
    .add_option("--deduct", args.deductions,
                "Deduct points from a team, as TEAM=POINTS (repeatable)")
    ->take_all()
    ->expected(1)
    ->allow_extra_args(false);
}

// The last equals sign counts, as a name may have one.
bool parse_deductions(reading_arguments& args) {
  for (auto& text : args.deductions) {
    auto equals = text.rfind('=');
    int points = 0;
    auto begin = text.data() + (equals == std::string::npos ? text.size() : equals + 1);
    auto end = text.data() + text.size();
    auto [stop, error] = std::from_chars(begin, end, points);
    if (equals == 0 || error != std::errc{} || stop != end || points < 1) {
      nodes::fail("--deduct needs TEAM=POINTS, where POINTS is a whole number above 0, not \""
                  + text + "\".");
      return false;
    }
    args.choice.rules.deductions.emplace_back(text.substr(0, equals), points);
  }
  return true;
}

void allow_rules_file(CLI::App& command) {
  command.get_option("--rules")->description(
    "Rule set for a new season: england, spain, italy, germany, france, standard, or a JSON file "
    "of rules (default: the country in the file name, as in en.1.json, otherwise standard)");
}

bool parse_rules(reading_arguments& args) {
  auto& chosen = args.choice.rules.rule_set;
  if (chosen.find_first_of("./") == std::string::npos)
    return true;
  std::error_code failed;
  const auto bytes = std::filesystem::file_size(chosen, failed);
  std::ifstream in{chosen, std::ios::binary};
  if (failed || !in || bytes > max_rules_bytes) {
    nodes::fail("Cannot read the rules file " + chosen
                + ". --rules needs the name of a rule set, or a file of at most 1 MiB.");
    return false;
  }
  const std::string text{std::istreambuf_iterator<char>{in}, {}};
  auto made = json_of_rules(text).and_then([](const std::string& rules) {
    return nodes::make_message(*catalogue_data::find("season.update"),
                               {"league=a", "season=a", "rules=" + rules});
  });
  if (!made) {
    nodes::fail(
      chosen
      + " must contain rules as JSON, such as {\"rule_set\": \"standard\", \"relegated\": 1}. "
      + made.error());
    return false;
  }
  args.choice.written_rules = dynamic_cast<const SeasonUpdate&>(**made).rules();
  chosen = args.choice.written_rules->rule_set();
  if (args.choice.reading.meetings == 0)
    args.choice.reading.meetings = args.choice.written_rules->meetings();
  return true;
}

} // namespace touchline::server
