#include "actors/league/pyramid/league_phrases.hpp"

#include "messages/runtime/text.hpp"

namespace touchline::actors::league_phrases {

phrase key_taken(const std::string& league) {
  return phrase("league.key-taken",
                "A league with the key \"{key}\" already exists. Choose another key.",
                {{"key", league}});
}

phrase unknown_league(const std::string& league) {
  return phrase("league.unknown", "There is no league \"{key}\".", {{"key", excerpt(league)}});
}

phrase unknown_division(const std::string& division) {
  return phrase("league.unknown-division", "The league has no division \"{key}\".",
                {{"key", excerpt(division)}});
}

phrase unknown_team(const std::string& team) {
  return phrase("league.unknown-team", "The league has no team \"{key}\".",
                {{"key", excerpt(team)}});
}

phrase unknown_season(const std::string& season) {
  return phrase("league.unknown-season", "The league has no season {season}.",
                {{"season", excerpt(season)}});
}

phrase invalid_play_offs(const std::string& division, uint32_t teams) {
  return phrase("league.invalid-play-offs",
                "The play-offs in {division} must have 0, 2, 4 or 8 teams, not {teams}.",
                {{"division", division}, {"teams", teams}});
}

phrase in_division(const std::string& division, const phrase& problem) {
  return phrase("league.problem-in-division", "{division}: {problem}",
                {{"division", division}, {"problem", problem}});
}

std::vector<phrase> short_list(const std::vector<std::string>& names) {
  constexpr size_t max_names = 6;
  return short_list(std::vector<phrase>(names.begin(), names.end()), max_names);
}

std::vector<phrase> short_list(std::vector<phrase> list, size_t most) {
  if (const auto all = list.size(); all > most) {
    list.resize(most - 1);
    list.push_back(phrase("league.more-names", "{count} more", {{"count", all - list.size()}}));
  }
  return list;
}

} // namespace touchline::actors::league_phrases
