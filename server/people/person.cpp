#include "server/people/person.hpp"

#include "text/words.hpp"

#include <algorithm>

namespace touchline::people {

std::string comparable_name(std::string_view name) {
  return comparable_words(folded_words(name));
}

std::string comparable_words(std::vector<std::string> words) {
  std::ranges::sort(words);
  std::string out;
  for (const auto& word : words)
    out.append(out.empty() ? "" : " ").append(word);
  return out;
}

std::set<std::string> all_names(const person& who) {
  auto names = who.earlier_names;
  names.insert(who.name);
  return names;
}

bool has_key(const person& who, key_kind kind, const std::string& id) {
  return std::ranges::any_of(who.keys, [&](const auto& x) { return x.kind == kind && x.id == id; });
}

void absorb(person& into, const person& other) {
  into.ids.insert(into.ids.end(), other.ids.begin(), other.ids.end());
  into.keys.insert(into.keys.end(), other.keys.begin(), other.keys.end());
  into.earlier_names.merge(all_names(other));
  into.earlier_names.erase(into.name);
  if (into.date_of_birth.empty())
    into.date_of_birth = other.date_of_birth;
  into.roles.insert(other.roles.begin(), other.roles.end());
  for (const auto& team : other.teams)
    if (team.from_ms != 0 || std::ranges::none_of(into.teams, [&team](const auto& x) {
          return x.tenant == team.tenant && x.team == team.team;
        }))
      into.teams.push_back(team);
  std::ranges::stable_sort(into.teams, {}, &person_team::from_ms);
  into.left_ms
    = into.left_ms == 0 || other.left_ms == 0 ? 0 : std::max(into.left_ms, other.left_ms);
}

} // namespace touchline::people
