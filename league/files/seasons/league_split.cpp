#include "league/files/seasons/league_split.hpp"

#include "league/files/seasons/pairings.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

namespace touchline::league {

namespace {

using part_numbers = std::map<std::size_t, std::size_t>;

// Some matches, and who plays them.
struct phase {
  std::vector<std::size_t> places;
  std::map<int, int> points; // of each team
  std::map<team_pair, std::size_t> met;

  void add(const staged_match& x) {
    places.push_back(x.place);
    points[x.home] += x.home_points;
    points[x.away] += x.away_points;
    ++met[pair_of(x)];
  }

  std::size_t teams() const { return points.size(); }
  bool is_round_robin() const { return teams() > 1 && met.size() * 2 == teams() * (teams() - 1); }
  // A few ties over two legs, as in a knock-out round.
  bool is_in_legs() const {
    return !is_round_robin() && met.size() <= teams() && places.size() > met.size();
  }
};

constexpr auto by_second = [](const auto& x) { return x.second; };

part_numbers numbered(const phase& first, const std::vector<phase>& parts) {
  part_numbers out;
  for (const auto place : first.places)
    out[place] = 0;
  for (std::size_t i = 0; i < parts.size(); ++i)
    for (const auto place : parts[i].places)
      out[place] = i + 1;
  return out;
}

// Conferences also meet more often among themselves, but they are not formed by the table: the
// leader's conference has many teams with fewer points than teams outside it.
bool follows_table(const phase& first, const std::set<int>& top) {
  std::size_t reversed = 0;
  for (const auto team : top)
    for (const auto& [other, points] : first.points)
      reversed += !top.contains(other) && points > first.points.at(team) ? 1U : 0U;
  return 4 * reversed <= top.size() * (first.teams() - top.size());
}

// Nor do they wait until everybody has met, apart from a few postponed matches.
bool follows_in_time(std::span<const staged_match> all, std::span<const staged_match> later) {
  constexpr std::size_t matches_per_postponement = 10;
  const auto is_late = [start = later[later.size() / 4].date](auto& x) { return x.date > start; };
  const auto late = std::ranges::count_if(all, is_late) - std::ranges::count_if(later, is_late);
  return static_cast<std::size_t>(late) * matches_per_postponement <= all.size() - later.size();
}

// Every team meets all of its part again, and nobody else.
part_numbers by_meetings(std::vector<staged_match> matches) {
  std::erase_if(matches, [](const staged_match& x) { return x.is_tie; });
  phase all;
  for (const auto& x : matches)
    all.add(x);
  if (!all.is_round_robin())
    return {};
  const auto least = std::ranges::min_element(all.met, {}, by_second)->second;
  phase first;
  std::vector<staged_match> later;
  std::map<int, std::set<int>> part_of;
  for (const auto& x : matches) {
    if (first.met[pair_of(x)] < least) {
      first.add(x);
      continue;
    }
    later.push_back(x);
    for (const auto team : {x.home, x.away})
      part_of[team].insert({x.home, x.away});
  }
  if (part_of.size() < all.teams())
    return {};
  constexpr std::size_t smallest = 3;
  auto out = numbered(first, {});
  for (const auto& x : later) {
    const auto& part = part_of[x.home];
    if (part.size() < smallest || part != part_of[x.away])
      return {};
    out[x.place] = static_cast<std::size_t>(*part.begin()) + 1;
  }
  const auto leader = std::ranges::max_element(first.points, {}, by_second)->first;
  const auto is_split = follows_table(first, part_of[leader]) && follows_in_time(matches, later);
  return is_split ? out : part_numbers{};
}

// Stages that share out the teams of the largest one. Where some teams play no more, only round
// robins count, and only if the leader is in one: else they are play-offs for another prize.
part_numbers by_stages(std::span<const staged_match> matches) {
  std::vector<phase> stages;
  for (const auto& x : matches) {
    stages.resize(std::max(stages.size(), x.stage + 1));
    stages[x.stage].add(x);
  }
  std::erase_if(stages, [](const phase& x) { return x.places.empty(); });
  std::ranges::stable_sort(stages, std::greater{}, [](const phase& x) { return x.places.size(); });
  if (stages.empty() || !stages.front().is_round_robin())
    return {};
  const auto& first = stages.front();
  // A round that has a name of its own may be what the first phase lacks.
  const auto least = std::ranges::min_element(first.met, {}, by_second)->second;
  if (first.places.size() - least * first.met.size() >= first.teams() / 2)
    return {};
  auto idle = first.points;
  std::vector<phase> parts;
  for (const auto& stage : stages)
    if (stage.teams() < first.teams() && !stage.is_in_legs()
        && std::ranges::all_of(stage.points, [&](auto& x) { return idle.contains(x.first); })) {
      std::erase_if(idle, [&](auto& x) { return stage.points.contains(x.first); });
      parts.push_back(stage);
    }
  if (idle.empty() && std::ranges::all_of(parts, [](auto& x) { return x.places.size() > 1; }))
    return numbered(first, parts);
  constexpr std::size_t smallest = 4;
  std::erase_if(parts, [](const phase& x) { return x.teams() < smallest || !x.is_round_robin(); });
  const auto leader = std::ranges::max_element(first.points, {}, by_second)->first;
  if (std::ranges::none_of(parts, [leader](auto& x) { return x.points.contains(leader); }))
    return {};
  return numbered(first, parts);
}

} // namespace

part_numbers find_split(std::span<const staged_match> matches) {
  auto found = by_meetings({matches.begin(), matches.end()});
  return found.empty() ? by_stages(matches) : found;
}

} // namespace touchline::league
