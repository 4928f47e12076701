#include "actors/league/team_manager/linked_desks.hpp"

#include "actors/league/team_manager/entered_cups.hpp"
#include "actors/league/team_manager/team_index.hpp"

#include <algorithm>
#include <set>

namespace touchline::actors {

namespace {

using key_set = std::set<std::string>;

key_set divisions_in(const TeamManagerState& state, const std::string& season) {
  key_set divisions;
  for (const auto* seasons : {&state.seasons(), &state.earlier_seasons()})
    for (const auto& [key, played] : *seasons)
      if (played == season)
        divisions.insert(key);
  return divisions;
}

bool has_been_in(const MovedTeam& team, const std::string& division, const std::string& season) {
  return team.season() == season && std::ranges::count(team.divisions(), division) > 0;
}

/// Makes the links of one season.
class season_links {
public:
  season_links(const TeamManagerState& state, const std::string& season)
    : state_{state},
      season_{season},
      divisions_{divisions_in(state, season)} {
    for (const auto& cup : state.cups())
      if (cup.season() == season)
        cups_.push_back(&cup);
  }

  bool is_small() const {
    return divisions_.size() <= max_fully_linked_divisions && cups_.size() <= max_linked_cups;
  }

  /// Counts a team and its division as part of the season before the state does.
  void add_team(const std::string& division, const std::string& team) {
    divisions_.insert(division);
    arrival_ = {division, team};
  }

  void send_to_all(decision<TeamManagerEvent>& result) const {
    for (const auto& key : divisions_)
      result.send(link_for(key));
    for (const auto* cup : cups_)
      result.send(link_for(cup->league()));
  }

  /// To every competition that has one of these teams.
  void send_to_teams(const key_set& teams, decision<TeamManagerEvent>& result) const {
    for (const auto& key : divisions_of(teams))
      result.send(link_for(key));
    for (const auto* cup : cups_)
      if (std::ranges::any_of(cup->teams(), [&teams](const auto& x) { return teams.contains(x); }))
        result.send(link_for(cup->league()));
  }

  DeskLink link_for(const std::string& key) const {
    DeskLink link;
    link.set_league(key);
    link.set_season(season_);
    for (const auto& moved : state_.moved_teams())
      if (has_been_in(moved, key, season_))
        *link.add_moved_teams() = moved;
    if (is_small()) {
      link.mutable_divisions()->Add(divisions_.begin(), divisions_.end());
      for (const auto* cup : cups_)
        *link.add_cups() = *cup;
    } else {
      add_related(link);
    }
    const auto next = std::ranges::find_if(state_.cups(), [&](const EnteredCup& x) {
      return x.league() == key && x.season() > season_;
    });
    if (next != state_.cups().end())
      link.set_next_season(next->season());
    return link;
  }

private:
  key_set divisions_of(const key_set& teams) const {
    key_set keys;
    for (const auto& key : teams)
      if (!key.empty() && key == arrival_.second)
        keys.insert(arrival_.first);
      else if (const auto* team = find_team(state_, key);
               team && divisions_.contains(team->league()))
        keys.insert(team->league());
    for (const auto& moved : state_.moved_teams())
      if (moved.season() == season_ && teams.contains(moved.team()))
        keys.insert(moved.divisions().begin(), moved.divisions().end());
    return keys;
  }

  /// Another cup is listed with only the teams that it has in common with the receiver.
  void add_related(DeskLink& link) const {
    key_set teams;
    const auto* own = find_cup(state_, link.league(), season_);
    if (own) {
      teams.insert(own->teams().begin(), own->teams().end());
      const auto divisions = divisions_of(teams);
      link.mutable_divisions()->Add(divisions.begin(), divisions.end());
      *link.add_cups() = *own;
    } else {
      for (const auto* team : teams_under(state_, link.league()))
        teams.insert(team->team());
      if (link.league() == arrival_.first)
        teams.insert(arrival_.second);
      for (const auto& moved : link.moved_teams())
        teams.insert(moved.team());
    }
    for (const auto* cup : cups_) {
      EnteredCup shared;
      shared.set_league(cup->league());
      shared.set_season(season_);
      for (const auto& team : cup->teams())
        if (teams.contains(team))
          shared.add_teams(team);
      if (cup != own && !shared.teams().empty() && link.cups_size() < max_linked_cups)
        *link.add_cups() = std::move(shared);
    }
  }

  const TeamManagerState& state_;
  std::string season_;
  key_set divisions_;
  std::vector<const EnteredCup*> cups_;
  /// A division and a team.
  std::pair<std::string, std::string> arrival_;
};

void link_competitions_of(const TeamManagerState& state, const EnteredCup& cup,
                          decision<TeamManagerEvent>& result) {
  const season_links links{state, cup.season()};
  if (links.is_small())
    links.send_to_all(result);
  else
    links.send_to_teams({cup.teams().begin(), cup.teams().end()}, result);
}

} // namespace

bool is_fully_linked(const TeamManagerState& state, const std::string& season) {
  return std::ranges::count(state.cups(), season, &EnteredCup::season) > 0
         && season_links{state, season}.is_small();
}

void link_desks(const TeamManagerState& state, const std::string& season,
                decision<TeamManagerEvent>& result) {
  if (const season_links links{state, season}; links.is_small())
    links.send_to_all(result);
}

void link_cup(const TeamManagerState& state, const EnteredCup& cup,
              decision<TeamManagerEvent>& result) {
  link_competitions_of(state, cup, result);
  link_previous_cup(state, cup, result);
}

void link_previous_cup(const TeamManagerState& state, const EnteredCup& cup,
                       decision<TeamManagerEvent>& result) {
  const auto& all = state.cups();
  const auto previous = std::find_if(all.rbegin(), all.rend(), [&cup](const EnteredCup& x) {
    return x.league() == cup.league() && x.season() < cup.season();
  });
  if (previous != all.rend())
    result.send(season_links{state, previous->season()}.link_for(cup.league()));
}

void link_team(const TeamManagerState& state, const std::string& division,
               const std::string& season, const std::string& team,
               decision<TeamManagerEvent>& result) {
  if (std::ranges::none_of(state.cups(), [&](const EnteredCup& x) {
        return x.season() == season && has_entered(x, team);
      }))
    return;
  season_links links{state, season};
  links.add_team(division, team);
  if (!links.is_small())
    links.send_to_teams({team}, result);
}

MovedTeam moved_team_after(const TeamManagerState& state, const TeamMoveLink& move) {
  MovedTeam moved;
  moved.set_season(move.season());
  moved.set_team(move.team());
  for (const auto& known : state.moved_teams())
    if (known.season() == move.season() && known.team() == move.team())
      for (const auto& key : known.divisions())
        if (key != move.league() && key != move.to_league())
          moved.add_divisions(key);
  moved.add_divisions(move.league());
  moved.add_divisions(move.to_league());
  return moved;
}

void store_moved_team(const MovedTeam& moved, TeamManagerState& state) {
  auto& all = *state.mutable_moved_teams();
  const auto is_replaced = [&moved](const MovedTeam& x) {
    return x.season() == moved.season() && x.team() == moved.team();
  };
  all.erase(std::remove_if(all.begin(), all.end(), is_replaced), all.end());
  *all.Add() = moved;
  if (all.size() > max_moved_teams)
    all.erase(all.begin());
}

void forget_moves(const std::string& division, const std::string& season, TeamManagerState& state) {
  if (!has_moved_teams(state, division, season))
    return;
  auto remaining = divisions_in(state, season);
  remaining.erase(division);
  const auto is_over = [&](const MovedTeam& x) {
    return x.season() == season && std::ranges::none_of(x.divisions(), [&](const auto& key) {
             return remaining.contains(key);
           });
  };
  auto& all = *state.mutable_moved_teams();
  all.erase(std::remove_if(all.begin(), all.end(), is_over), all.end());
}

bool has_moved_teams(const TeamManagerState& state, const std::string& division,
                     const std::string& season) {
  return std::ranges::any_of(state.moved_teams(),
                             [&](const MovedTeam& x) { return has_been_in(x, division, season); });
}

void link_division(const TeamManagerState& state, const std::string& division,
                   const std::string& season, decision<TeamManagerEvent>& result) {
  result.send(season_links{state, season}.link_for(division));
}

void link_moved_team(const TeamManagerState& state, const MovedTeam& moved,
                     decision<TeamManagerEvent>& result) {
  season_links{state, moved.season()}.send_to_teams({moved.team()}, result);
}

void unlink_desk(const TeamManagerState& state, const EnteredCup& removed,
                 decision<TeamManagerEvent>& result) {
  link_competitions_of(state, removed, result);
  DeskLink none;
  none.set_league(removed.league());
  none.set_season(removed.season());
  result.send(std::move(none));
}

} // namespace touchline::actors
