// Who may play in a match: nobody who is suspended, cup-tied, unregistered or outside the age
// limits.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "actors/league/match_desk/suspensions.hpp"
#include "messages/league/matches/match_sheets.hpp"

#include <map>
#include <string>

namespace touchline::actors {

/// Judges the line-ups of one desk, which must outlive it.
class eligibility {
public:
  /// A referee learns that a player is suspended, but not why.
  enum class reader : bool { league, referee };

  explicit eligibility(const MatchDeskState& desk, reader who = reader::league);

  const discipline& suspensions() const { return suspensions_; }

  /// By player's key, the first team that each has played for in this cup.
  const std::map<std::string, CupTiedPlayer>& cup_tied() const { return cup_tied_; }

  /// The line-up of one side of a match, with the reason why any player is ineligible.
  LineUp line_up(const DeskMatch& match, bool away) const;

private:
  /// Empty if the player is neither suspended nor cup-tied.
  phrase ban_on(const Fixture& match, const std::string& team, const LinedPlayer& player) const;

  const MatchDeskState& desk_;
  reader reader_;
  discipline suspensions_;
  std::map<std::string, CupTiedPlayer> cup_tied_;
};

} // namespace touchline::actors
