#include "server/imports/league_divisions.hpp"

#include "league/files/file_text.hpp"
#include "league/files/formats/unicode_text.hpp"
#include "league/files/seasons/round_label.hpp"
#include "server/imports/rehearsal.hpp"

namespace touchline::server {

namespace {

const Division* division_of(const league_divisions& known, const league::season_file& file) {
  for (const auto* list : {&known.league.divisions(), &known.league.cups()})
    for (const auto& x : *list)
      if (league::name_key(x.name()) == league::name_key(file.league))
        return &x;
  std::map<std::string, size_t> teams;
  for (const auto& x : file.teams)
    if (const auto at = known.of_teams.find(league::name_key(x.name)); at != known.of_teams.end())
      ++teams[at->second];
  // Teams of several divisions play a cup, unless only a few have changed division.
  const auto needed = teams.size() == 1 ? file.teams.size() / 3 : 2 * file.teams.size() / 3;
  for (const auto& x : known.league.divisions())
    if (teams[x.name()] > needed && !league::is_cup_name(file.league))
      return &x;
  return nullptr;
}

std::vector<std::string> competition_keys(const League& league) {
  std::vector<std::string> keys;
  for (const auto* list : {&league.divisions(), &league.cups()})
    std::ranges::transform(*list, std::back_inserter(keys), [](auto& x) { return x.league(); });
  return keys;
}

/// The first key from PYRAMID.`number` on that is not in `keys`. It is added to them.
std::string take_free_key(const League& league, int number, std::vector<std::string>& keys) {
  for (;; ++number)
    if (auto key = league.pyramid() + '.' + std::to_string(number);
        std::ranges::count(keys, key) == 0)
      return keys.emplace_back(std::move(key));
}

} // namespace

tl::expected<league_divisions, refusal> read_league_divisions(
  entity_access& access, const std::string& pyramid, const import_permission& check_permission) {
  const auto league = read_league(access, pyramid);
  const auto teams = read_team_manager(access, pyramid);
  if (!league || !teams)
    return tl::unexpected{league ? teams.error() : league.error()};
  league_divisions out{*league};
  for (auto* list : {out.league.mutable_divisions(), out.league.mutable_cups()})
    list->erase(std::remove_if(
                  list->begin(), list->end(),
                  [&](auto& x) { return check_permission && check_permission(x.league(), "any"); }),
                list->end());
  for (const auto& division : out.league.divisions())
    for (const auto& x : teams->teams())
      if (x.league() == division.league() && !x.guest() && !x.relegated()) {
        out.of_teams[league::name_key(x.name())] = division.name();
        for (const auto& alias : x.aliases())
          out.of_teams.emplace(league::name_key(alias), division.name());
      }
  return out;
}

void match_divisions(const league_divisions& known, std::span<imported_season> seasons,
                     league::interpretation& how) {
  const auto is_within = how.find(league::topic::within) != nullptr;
  auto keys = competition_keys(known.league);
  const auto existing = std::ssize(keys);
  for (auto& x : seasons) {
    if (how.find(league::topic::into, x.into_subject) != nullptr
        || (x.into_subject.empty() && !x.choice.league.empty()))
      continue;
    if (x.file.cup) {
      x.choice.league = is_within ? keys.front() : x.choice.league;
    } else if (const auto* found = division_of(known, x.file)) {
      x.choice.league = how.decide(
        {.about = league::topic::into,
         .subject = x.into_subject,
         .value = found->league(),
         .reason = phrase("import.matched-division",
                          "The league has a competition with this name or these teams.")});
    } else if (is_within) {
      if (x.choice.league.empty() || std::ranges::count(keys, x.choice.league) > 0)
        x.choice.league = take_free_key(known.league, 1, keys);
      else
        keys.push_back(x.choice.league);
      std::vector<std::string> alternatives{keys.begin(), keys.begin() + existing};
      alternatives.push_back(x.choice.league);
      how.ask(
        {league::topic::into, x.into_subject,
         phrase("import.which-division", "Which competition do the matches of {name} belong to?",
                {{"name", league::in_quotes(x.file.league)}}),
         alternatives});
    }
  }
}

void add_as_new_divisions(const league_divisions& known, std::span<imported_season> seasons,
                          const std::function<bool(const imported_season&)>& is_elsewhere,
                          league::interpretation& how) {
  constexpr int first_cup_number = 101;
  auto keys = competition_keys(known.league);
  for (const auto& x : seasons)
    keys.push_back(x.choice.league);
  // By name, because a file can have several seasons of one competition.
  std::map<std::string, std::string> added;
  for (auto& x : seasons) {
    if (!is_elsewhere(x))
      continue;
    auto& key = added[x.file.league];
    if (const auto* found = key.empty() && x.file.cup ? division_of(known, x.file) : nullptr)
      key = found->cup() ? found->league() : "";
    if (key.empty())
      key = take_free_key(known.league, x.file.cup ? first_cup_number : 1, keys);
    x.choice.league = how.decide({.about = league::topic::into,
                                  .subject = x.into_subject,
                                  .value = key,
                                  .why = league::basis::certain});
  }
}

} // namespace touchline::server
