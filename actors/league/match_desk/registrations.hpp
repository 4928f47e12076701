// Player registrations as a desk shows them, with the decisions that follow a person.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "actors/league/people/person_index.hpp"

#include <optional>
#include <string>
#include <vector>

namespace touchline::actors {

/// The league's earlier decisions about people who have been transferred or merged. The desk must
/// outlive it.
class earlier_decisions {
public:
  explicit earlier_decisions(const MatchDeskState& desk);

  /// The approvals that a team's players bring from a transfer, or from an earlier key in the same
  /// team. A person who has been rejected anywhere brings none.
  std::vector<Registration> approvals_for(const std::string& team) const;

  /// A rejection of the same person for another team or under another key.
  std::optional<EarlierRejection> rejection_of(const Registration& x) const;

  /// A request with the dispensation that the person already has in this competition, if any.
  Registration with_dispensation(Registration x) const;

private:
  const Registration* find(const std::string& key, bool (*is_meant)(const Registration&)) const;

  person_index people_;
  std::vector<const Registration*> decided_;
};

/// A team's registrations. They include the approvals that follow its players, and in a cup those
/// of the team's division.
std::vector<Registration> registrations_for(const MatchDeskState& desk, const std::string& team);

/// A team's registrations, with the result of each player's age check.
std::vector<Registration> shown_registrations(const MatchDeskState& desk, const std::string& team);

/// The registrations that the league must decide: requests, and registered players who have failed
/// the age check since or turned out to be someone who was rejected.
std::vector<Registration> undecided_registrations(const MatchDeskState& desk);

} // namespace touchline::actors
