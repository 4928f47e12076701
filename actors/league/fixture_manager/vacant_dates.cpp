#include "actors/league/fixture_manager/vacant_dates.hpp"

#include "actors/league/cups/cup_model.hpp"
#include "actors/league/fixture_manager/departures.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <utility>

namespace touchline::actors {

namespace {

const std::string& opponent_of(const Fixture& match, const std::string& team) {
  return match.home() == team ? match.away() : match.home();
}

/// The unplayed matches of `replaced` whose dates `team` can take.
std::vector<const Fixture*> vacancies_of(const FixtureManagerState& season, const std::string& team,
                                         const std::string& replaced, const std::string& today) {
  // Teams may play several matches on one date, at different times.
  std::set<std::array<std::string_view, 3>> booked;
  std::string latest_result;
  for (const auto& x : season.fixtures()) {
    if (has_own_result(x))
      latest_result = std::max(latest_result, x.date());
    if ((has_own_result(x) || is_scheduled(x)) && x.home() != team && x.away() != team)
      booked.insert({{x.home(), x.date(), x.time()}, {x.away(), x.date(), x.time()}});
  }
  std::vector<const Fixture*> result;
  for (const auto& x : season.fixtures())
    if ((x.home() == replaced || x.away() == replaced) && is_league_match(x)
        && is_held_by_departure(x) && !x.date().empty()
        && x.date() >= std::min(today, latest_result)
        && !booked.contains({opponent_of(x, replaced), x.date(), x.time()}))
      result.push_back(&x);
  return result;
}

/// A new match against a team that has left needs a date too, in case that team is replaced next.
bool needs_date(const FixtureManagerState& season, const Fixture& match) {
  return is_open(match) || std::cmp_greater(match.number(), season.fixtures_size());
}

/// Whether a match can be reversed without making its two teams' home matches less even.
bool can_reverse(const Fixture& match, const std::vector<Fixture>& matches) {
  int lead = 0;
  for (const auto& x : matches)
    if ((!is_void(x) || is_held_by_departure(x)) && has_same_teams(x, match))
      lead += x.home() == match.home() ? 1 : -1;
  return lead > 0 && !match.has_score();
}

/// The opponent keeps its ground and pitch. The team plays at its own ground.
void move_to_vacancy(const FixtureManagerState& season, const Fixture& vacancy,
                     const std::string& opponent, Fixture& match) {
  const auto is_listed = std::cmp_less_equal(match.number(), season.fixtures_size());
  if (is_listed)
    remember_listed_slot(match);
  if ((match.home() == opponent) != (vacancy.home() == opponent)) {
    std::swap(*match.mutable_home(), *match.mutable_away());
    match.set_reversed(is_listed && !match.reversed());
    set_venue(match, "", "", "");
  }
  if (vacancy.home() == opponent)
    set_venue(match, vacancy.ground(), vacancy.ground_id(), vacancy.pitch());
  if (is_open(match))
    set_new_date(match, vacancy.date());
  else
    match.set_date(vacancy.date());
  match.set_time(vacancy.time());
  match.set_round(vacancy.round());
}

void postpone_displaced(std::vector<Fixture>& matches, const std::set<uint32_t>& placed) {
  std::set<std::string> dates;
  for (const auto& x : matches)
    if (placed.contains(x.number()))
      dates.insert(x.date());
  for (auto& x : matches)
    if (!placed.contains(x.number()) && is_scheduled(x) && dates.contains(x.date())) {
      remember_listed_slot(x);
      postpone(x);
    }
}

} // namespace

int take_vacant_dates(const FixtureManagerState& season, const std::string& team,
                      const std::string& replaced, const std::string& today,
                      std::vector<Fixture>& matches) {
  auto vacancies = vacancies_of(season, team, replaced, today);
  std::set<uint32_t> placed;
  // Matches that need not be reversed go first.
  for (const auto may_reverse : {false, true})
    std::erase_if(vacancies, [&](const Fixture* vacancy) {
      const auto& opponent = opponent_of(*vacancy, replaced);
      const auto found = std::ranges::find_if(matches, [&](const Fixture& x) {
        return needs_date(season, x) && opponent_of(x, team) == opponent
               && !placed.contains(x.number())
               && ((x.home() == opponent) == (vacancy->home() == opponent)
                   || (may_reverse && can_reverse(x, matches)));
      });
      if (found == matches.end())
        return false;
      move_to_vacancy(season, *vacancy, opponent, *found);
      placed.insert(found->number());
      return true;
    });
  postpone_displaced(matches, placed);
  return static_cast<int>(std::ranges::count_if(
    matches, [&placed](const Fixture& x) { return is_open(x) && placed.contains(x.number()); }));
}

} // namespace touchline::actors
