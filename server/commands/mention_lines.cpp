#include "server/commands/mention_lines.hpp"

#include "server/people/mentions.hpp"
#include "server/people/person_export.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <map>

namespace touchline::nodes {

std::string person_line(const nlohmann::json& who) {
  std::set<std::string> teams;
  for (const auto& team : who["teams"])
    teams.insert(team.value("team", ""));
  std::vector<std::string> facts{who.value("id", "")};
  facts.insert(facts.end(), teams.begin(), teams.end());
  if (const auto born = who.value("date_of_birth", ""); !born.empty())
    facts.push_back("born " + born);
  return fmt::format("{} ({})", who.value("name", ""), fmt::join(facts, ", "));
}

std::string mention_lines(const nlohmann::json& mention) {
  static const std::map<std::string, std::string> matches{
    {"NAME", "the full name"},
    {"SHORT_NAME", "a short form of the name"},
    {"FURTHER_WORDS", "words given with --also"},
    {"DETAIL", "a date of birth or contact"},
    {"PART_OF_NAME", "only part of the name"}};
  const auto field = [&mention](const char* name) { return mention.value(name, ""); };
  auto text = field("text");
  std::ranges::replace(text, '\n', ' ');
  auto out = fmt::format("  {}  {}\n      {}", field("id"), text, field("place"));
  if (!field("account").empty())
    out += " (" + field("account") + ')';
  out += ". Written on " + field("date");
  if (!field("author").empty())
    out += " by "
           + (field("author_name").empty()
                ? field("author")
                : fmt::format("{} ({})", field("author_name"), field("author")));
  out += ". It has " + matches.at(field("match")) + ".\n";
  if (mention.contains("other_person"))
    out += "      It is probably about " + person_line(mention["other_person"]) + ".\n";
  return out;
}

std::string namesake_lines(const people::people_directory& directory, const people::person& who) {
  std::string out;
  for (const auto* other : people::namesakes_of(directory, who))
    out += "  " + person_line(people::person_json(*other)) + '\n';
  return out.empty() ? out : "Other people with the same name:\n" + out;
}

} // namespace touchline::nodes
