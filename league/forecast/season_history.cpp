#include "league/forecast/season_history.hpp"

#include "league/files/seasons/team_matching.hpp"

#include <algorithm>
#include <iterator>
#include <numeric>
#include <optional>
#include <set>
#include <tuple>

namespace touchline::forecast {

namespace {

/// A league as its newest season left it.
struct known_league {
  std::size_t number = 0;
  std::string name;
  int tier = 1;
  std::size_t newest = 0; ///< place in the history
  day_number last_day = 0;
};

struct known_pyramid {
  std::string country;
  std::vector<league::league_team> teams;
  std::vector<std::size_t> clubs; ///< of each of the teams
  std::vector<known_league> leagues;
};

class season_joiner {
public:
  explicit season_joiner(std::span<const dated_season> seasons) : seasons_{seasons} {
    // nop
  }

  season_history join() {
    std::vector<std::size_t> order;
    for (std::size_t i = 0; i < seasons_.size(); ++i)
      if (!seasons_[i].matches.empty())
        order.push_back(i);
    std::stable_sort(order.begin(), order.end(), [this](std::size_t a, std::size_t b) {
      return std::pair{first_day(a), seasons_[a].tier} < std::pair{first_day(b), seasons_[b].tier};
    });
    for (const auto season : order)
      add(season);
    return std::move(history_);
  }

private:
  /// A league that a season may go on, and how many of its teams were there.
  struct candidate {
    std::size_t pyramid = 0;
    std::optional<std::size_t> league; ///< place in the pyramid's list; nothing for a new one
    std::size_t shared = 0;
    std::vector<std::optional<std::size_t>> teams; ///< as places in the pyramid's list
  };

  day_number first_day(std::size_t season) const { return seasons_[season].matches.front().day; }

  void add(std::size_t season) {
    std::optional<candidate> best;
    for (std::size_t i = 0; i < pyramids_.size(); ++i)
      if (auto found = find_in(i, season); found && (!best || found->shared > best->shared))
        best = std::move(found);
    if (!best) {
      best = candidate{pyramids_.size(), {}, 0, {}};
      best->teams.resize(seasons_[season].teams.size());
      pyramids_.push_back({seasons_[season].country, {}, {}, {}});
    }
    place(season, *best);
  }

  /// Where the season belongs in a pyramid; nothing if it is none of this one.
  std::optional<candidate> find_in(std::size_t number, std::size_t season) const {
    const auto& pyramid = pyramids_[number];
    const auto& added = seasons_[season];
    const auto same_country = !added.country.empty() && added.country == pyramid.country;
    if (!same_country && !added.country.empty() && !pyramid.country.empty())
      return std::nullopt;
    candidate found{number, {}, 0, match_teams(added.teams, pyramid.teams, {}).teams};
    for (std::size_t i = 0; i < pyramid.leagues.size(); ++i) {
      const auto& league = pyramid.leagues[i];
      const auto shared = count_shared(found, pyramid, league);
      // A name alone says little: many countries have a Premier League.
      const auto needed
        = league.name == added.league ? added.teams.size() / 4 : added.teams.size() / 2;
      const auto goes_on = same_country ? league.tier == added.tier : shared >= needed;
      if (goes_on && (!found.league || shared > found.shared)) {
        found.league = i;
        found.shared = shared;
      }
    }
    return found.league || same_country ? std::optional{found} : std::nullopt;
  }

  std::size_t count_shared(const candidate& found, const known_pyramid& pyramid,
                           const known_league& league) const {
    const auto& before = history_.seasons[league.newest].clubs;
    return static_cast<std::size_t>(
      std::count_if(found.teams.begin(), found.teams.end(), [&](const auto& team) {
        return team
               && std::find(before.begin(), before.end(), pyramid.clubs[*team]) != before.end();
      }));
  }

  void place(std::size_t season, const candidate& where) {
    auto& pyramid = pyramids_[where.pyramid];
    const auto& added = seasons_[season];
    placed_season placed{season, 0, where.pyramid, {}};
    for (std::size_t team = 0; team < added.teams.size(); ++team)
      placed.clubs.push_back(club_of(pyramid, added.teams[team], where.teams[team]));
    auto* league = where.league ? &pyramid.leagues[*where.league] : nullptr;
    // Two seasons of a league are one after the other. What is played at the same time is the same
    // season again, or another league, such as the group next door.
    if (league != nullptr && league->last_day >= first_day(season)) {
      if (is_same(placed, history_.seasons[league->newest])) {
        history_.notes.push_back(added.league + ' ' + added.season
                                 + " was given twice. Only the first copy is used.");
        return;
      }
      league = nullptr;
    }
    if (league == nullptr)
      league = &pyramid.leagues.emplace_back(known_league{history_.leagues++, {}, 1, 0, 0});
    placed.league = league->number;
    *league
      = {league->number, added.league, added.tier, history_.seasons.size(), last_day_of(added)};
    history_.seasons.push_back(std::move(placed));
  }

  std::size_t club_of(known_pyramid& pyramid, const league::season_team& team,
                      std::optional<std::size_t> known) {
    if (!known) {
      known = pyramid.teams.size();
      pyramid.teams.push_back({team.key, team.name, {}});
      pyramid.clubs.push_back(history_.clubs++);
    }
    auto& aliases = pyramid.teams[*known].aliases;
    if (std::find(aliases.begin(), aliases.end(), team.name) == aliases.end())
      aliases.push_back(team.name);
    return pyramid.clubs[*known];
  }

  /// Whether most matches of two seasons are the same.
  bool is_same(const placed_season& added, const placed_season& before) const {
    const auto matches_of = [this](const placed_season& placed) {
      std::set<std::tuple<std::size_t, std::size_t, day_number>> found;
      for (const auto& match : seasons_[placed.season].matches)
        found.emplace(placed.clubs[match.home], placed.clubs[match.away], match.day);
      return found;
    };
    const auto a = matches_of(added);
    const auto b = matches_of(before);
    std::vector<std::tuple<std::size_t, std::size_t, day_number>> both;
    std::set_intersection(a.begin(), a.end(), b.begin(), b.end(), std::back_inserter(both));
    return 2 * both.size() > std::min(a.size(), b.size());
  }

  std::span<const dated_season> seasons_;
  std::vector<known_pyramid> pyramids_;
  season_history history_;
};

} // namespace

season_history join_seasons(std::span<const dated_season> seasons) {
  return season_joiner{seasons}.join();
}

} // namespace touchline::forecast
