// The one definition of a closed ground or pitch, for planners and checks alike.
#pragma once

#include "league/scheduling/league_plan.hpp"
#include "messages/league/matches/schedules.hpp"

#include <map>
#include <string>

namespace touchline::server {

/// When a season's grounds and their pitches are closed, by the league or by any club that plays
/// there. A closure of a pitch that its ground does not list closes nothing, unless the ground
/// lists no pitches at all.
class ground_closures {
public:
  explicit ground_closures(const LeagueSeason& season);

  /// The pitches and closures of one of the season's grounds.
  const scheduling::ground& of(const Ground& ground) const;

  /// The same for a team's home ground, even if the league does not know which ground that is.
  const scheduling::ground& at_home(const LeagueSeason::Entry& entry,
                                    const std::string& team) const;

private:
  std::string site_of(const LeagueSeason::Entry& entry, const std::string& team) const;
  const scheduling::ground& find(const std::string& site) const;

  std::string pyramid_;
  /// By a ground's id, or by "team ID" for the unknown ground of a team.
  std::map<std::string, scheduling::ground> sites_;
};

/// The index of a match's pitch at its ground: `scheduling::missing_pitch` if the ground lists only
/// other pitches, and `scheduling::none` if any pitch will do.
scheduling::index pitch_at(const Ground& ground, const FixtureList& list, const Fixture& match);

} // namespace touchline::server
