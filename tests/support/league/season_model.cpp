#include "tests/support/league/season_model.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace touchline::testing {

namespace {

/// 1 for the hosts, -1 for the guests, 0 for a draw.
int winner_of(const model_result& x) {
  if (x.awarded != 0)
    return x.awarded == 'h' ? 1 : -1;
  return x.home > x.away ? 1 : x.home < x.away ? -1 : 0;
}

void add(season_row& row, int won, uint32_t scored, uint32_t conceded) {
  ++row.played;
  ++(won > 0 ? row.won : won < 0 ? row.lost : row.drawn);
  row.points += won > 0 ? 3 : won < 0 ? 0 : 1;
  row.goals_for += static_cast<int>(scored);
  row.goals_against += static_cast<int>(conceded);
}

} // namespace

void model_match::end(const model_result& how, const std::optional<std::string>& who) {
  constexpr size_t most = 16;
  std::string next = who.value_or(how.home > 0 ? scorer : "");
  if (!who && next.empty())
    for (auto& [known, name] : earlier)
      if (known == how)
        next = name;
  if (!scorer.empty())
    earlier.emplace_back(scored_in, scorer);
  if (earlier.size() > most)
    earlier.erase(earlier.begin());
  result = how;
  is_walkover = false;
  scorer = next;
  scored_in = how;
}

void model_match::open() {
  end({}, std::string{});
  result.reset();
  is_void = is_broken_off = false;
}

bool season_model::is_struck(const model_match& x) const {
  return struck.contains(x.home) || struck.contains(x.away);
}

std::set<std::string> season_model::ranked() const {
  std::set<std::string> result;
  std::ranges::set_difference(teams, struck, std::inserter(result, result.end()));
  return result;
}

std::map<std::string, season_row> season_model::table() const {
  std::map<std::string, season_row> result;
  for (auto& team : ranked())
    result[team].points = given.contains(team) ? given.at(team) : 0;
  for (auto& x : matches)
    if (x.result && !is_struck(x)) {
      auto ahead = winner_of(*x.result);
      auto nobody = x.result->awarded == 'n';
      add(result[x.home], nobody ? -1 : ahead, x.result->home, x.result->away);
      add(result[x.away], nobody ? -1 : -ahead, x.result->away, x.result->home);
    }
  return result;
}

std::set<std::string> season_model::scorers() const {
  std::set<std::string> result;
  for (auto& x : matches)
    if (x.result && !is_struck(x) && !x.scorer.empty())
      result.insert(x.scorer);
  return result;
}

uint32_t season_model::results() const {
  return static_cast<uint32_t>(
    std::ranges::count_if(matches, [this](auto& x) { return x.result && !is_struck(x); }));
}

bool season_model::has_played(const std::string& team) const {
  return std::ranges::any_of(
    matches, [&team](auto& x) { return x.result && (x.home == team || x.away == team); });
}

void season_model::follow_departures() {
  const auto has_begun
    = std::ranges::any_of(matches, [](auto& x) { return x.result && !x.is_walkover; });
  for (auto& x : matches) {
    const auto first
      = std::ranges::find_if(left, [&x](auto& team) { return team == x.home || team == x.away; });
    if (first == left.end() || !(x.is_open() || x.is_walkover))
      continue;
    x.open();
    if (is_struck(x)) {
      (has_begun ? x.is_void : x.is_removed) = true;
    } else {
      x.end({0, 0, *first == x.home ? 'a' : 'h'}, std::string{});
      x.is_walkover = true;
    }
  }
}

void season_model::conclude() {
  constexpr int meetings = 2;
  auto waits
    = std::ranges::any_of(matches, [this](auto& x) { return x.is_open() && !is_struck(x); });
  const auto members = ranked();
  for (auto& one : members)
    for (auto& other : members) {
      auto met = std::ranges::count_if(matches, [&](auto& x) {
        return !x.is_removed && std::minmax(x.home, x.away) == std::minmax(one, other);
      });
      waits = waits || (one < other && met < meetings && !is_closed);
    }
  // Of matches that nobody has played there is no end.
  is_complete = !waits && (is_complete || results() > 0);
}

} // namespace touchline::testing
