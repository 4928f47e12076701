#include "server/commands/reading_options.hpp"

#include "messages/runtime/catalogue.hpp"
#include "messages/seasons.hpp"
#include "nodes/records/message_fields.hpp"

#include <charconv>
#include <filesystem>
#include <fstream>
#include <iterator>

namespace touchline::nodes {

namespace {

/// The largest file of rules, in bytes.
constexpr std::uintmax_t max_rules_bytes = 1 << 20;

/// NAME=VALUE; the last equals sign counts, as a name may have one.
bool parse_pairs(const std::vector<std::string>& texts, const char* option,
                 std::map<std::string, std::string>& into) {
  for (auto& text : texts) {
    const auto equals = text.rfind('=');
    if (equals == 0 || equals == std::string::npos) {
      fail(std::string{option} + " needs two names separated by =, not \"" + text + "\".");
      return false;
    }
    into[text.substr(0, equals)] = text.substr(equals + 1);
  }
  return true;
}

} // namespace

void add_reading(CLI::App& command, league_arguments& args) {
  command.add_option(
    "--name", args.choice.reading.name,
    "Name of the division and season, such as \"Sunday League 2026/27\" (default: from the file)");
  command.add_option("--rules", args.choice.rules.rule_set,
                     "Rule set: england, spain, italy, germany, france or standard (default: the "
                     "country in the file name, as in en.1.json, otherwise standard)");
  command
    .add_option("--meetings", args.choice.reading.meetings,
                "Number of times that each pair of teams meets (default: worked out from the "
                "matches, but at least 2)")
    ->check(CLI::Range(1, 4));
  command
    .add_option("--dates", args.dates,
                "Whether the day or the month comes first in dates such as 05/09/2026")
    ->check(CLI::IsMember({"day", "month"}));
  command
    .add_option(
      "--column", args.columns,
      "Identify a column by its heading, as FIELD=HEADING, such as home=\"Club A\" (repeatable)")
    ->take_all()
    ->expected(1)
    ->allow_extra_args(false);
}

void add_deductions(CLI::App& command, league_arguments& args) {
  command
    .add_option("--deduct", args.deductions,
                "Deduct points from a team, as TEAM=POINTS (repeatable)")
    ->take_all()
    ->expected(1)
    ->allow_extra_args(false);
}

// The last equals sign counts, as a name may have one.
bool parse_deductions(league_arguments& args) {
  for (auto& text : args.deductions) {
    auto equals = text.rfind('=');
    int points = 0;
    auto begin = text.data() + (equals == std::string::npos ? text.size() : equals + 1);
    auto end = text.data() + text.size();
    auto [stop, error] = std::from_chars(begin, end, points);
    if (equals == 0 || error != std::errc{} || stop != end || points < 1) {
      fail("--deduct needs TEAM=POINTS, where POINTS is a whole number above 0, not \"" + text
           + "\".");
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

bool parse_rules(league_arguments& args) {
  auto& chosen = args.choice.rules.rule_set;
  if (chosen.find_first_of("./") == std::string::npos)
    return true;
  std::error_code failed;
  const auto bytes = std::filesystem::file_size(chosen, failed);
  std::ifstream in{chosen, std::ios::binary};
  if (failed || !in || bytes > max_rules_bytes) {
    fail("Cannot read the rules file " + chosen
         + ". --rules needs the name of a rule set, or a file of at most 1 MiB.");
    return false;
  }
  const std::string text{std::istreambuf_iterator<char>{in}, {}};
  auto made = make_message(*catalogue_data::find("season.update"),
                           {"league=a", "season=a", "rules=" + text});
  if (!made) {
    fail(chosen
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

bool parse_reading(league_arguments& args) {
  auto& said = args.choice.reading.statements;
  if (!args.dates.empty())
    said.push_back({league::topic::dates, "", args.dates});
  std::map<std::string, std::string> columns;
  const auto is_valid = parse_pairs(args.columns, "--column", columns);
  for (const auto& [field, heading] : columns)
    said.push_back({league::topic::column, heading, field});
  return is_valid && parse_pairs(args.teams, "--team", args.choice.teams);
}

} // namespace touchline::nodes
