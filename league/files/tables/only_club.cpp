#include "league/files/seasons/season_parts.hpp"
#include "league/names/listed_words.hpp"

#include <algorithm>
#include <set>

namespace touchline::league {

std::optional<std::string> only_club(std::span<const named_match> matches) {
  constexpr std::size_t fewest_opponents = 3;
  constexpr std::size_t fewest_for_several_teams = 5;
  if (matches.empty())
    return std::nullopt;
  const auto first_word = [](std::string_view name) {
    const auto words = telling_words(name);
    const auto word = std::ranges::find_if(words, [](auto& x) { return !number_in(x); });
    return word == words.end() ? std::string{} : *word;
  };
  const auto plays_throughout = [matches](const auto& is_own, std::size_t fewest) {
    std::set<std::string_view> opponents;
    std::size_t derbies = 0;
    for (const auto& x : matches) {
      const auto is_home = is_own(x.home);
      if (is_home != is_own(x.away))
        opponents.insert(is_home ? x.away : x.home);
      else if (!is_home || ++derbies * fewest > matches.size())
        return false;
    }
    return opponents.size() >= fewest;
  };
  for (const auto& name : {matches.front().home, matches.front().away})
    if (plays_throughout([&name](auto& x) { return x == name; }, fewest_opponents))
      return name;
  for (const auto& name : {matches.front().home, matches.front().away}) {
    const auto word = first_word(name);
    const auto is_own = [&](std::string_view x) { return first_word(x) == word; };
    if (!plays_throughout(is_own, fewest_for_several_teams))
      continue;
    auto shared = pieces_of(name, " ");
    for (const auto& x : matches) {
      const auto own = pieces_of(is_own(x.home) ? x.home : x.away, " ");
      shared.erase(std::ranges::mismatch(shared, own).in1, shared.end());
    }
    return shared.empty() ? name : std::string{text_between(shared)};
  }
  return std::nullopt;
}

} // namespace touchline::league
