#include "server/people/requests/mention_lines.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <map>

namespace touchline::server {

std::string person_line(const ListedPerson& who) {
  std::set<std::string> teams;
  for (const auto& team : who.teams())
    teams.insert(team.team());
  std::vector<std::string> facts{who.id()};
  facts.insert(facts.end(), teams.begin(), teams.end());
  if (const auto& born = who.date_of_birth(); !born.empty())
    facts.push_back("born " + born);
  return fmt::format("{} ({})", who.name(), fmt::join(facts, ", "));
}

std::string mention_lines(const PersonMention& mention) {
  static const std::map<std::string, std::string> matches{
    {"NAME", "the full name"},
    {"SHORT_NAME", "a short form of the name"},
    {"FURTHER_WORDS", "words given with --also"},
    {"DETAIL", "a date of birth or contact"},
    {"PART_OF_NAME", "only part of the name"},
    {"SIMILAR_NUMBER", "a telephone number that is similar to theirs"},
    {"APPLICATION", "been stored in their application, and is deleted with it"}};
  auto text = mention.text();
  std::ranges::replace(text, '\n', ' ');
  auto out = fmt::format("  {}  {}\n      {}", mention.id(), text, mention.place());
  if (!mention.account().empty())
    out += " (" + mention.account() + ')';
  out += ". Written on " + mention.date();
  if (!mention.author().empty())
    out += " by "
           + (mention.author_name().empty()
                ? mention.author()
                : fmt::format("{} ({})", mention.author_name(), mention.author()));
  out += ". It has " + matches.at(mention.match()) + ".\n";
  if (mention.has_other_person())
    out += "      It is probably about " + person_line(mention.other_person()) + ".\n";
  return out;
}

std::string namesake_lines(const people::people_directory& directory, const people::person& who) {
  std::string out;
  for (const auto* other : people::namesakes_of(directory, who))
    out += "  " + person_line(people::listed_person(directory, *other)) + '\n';
  return out.empty() ? out : "Other people with the same name:\n" + out;
}

} // namespace touchline::server
