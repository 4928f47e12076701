// What a match desk knows about players' ages. Each team checks its own squad against the desk's
// limits and sends the verdicts, so the desk never stores a date of birth.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "messages/league/competitions/ages.hpp"
#include "touchline/entity.hpp"

#include <string>

namespace touchline::actors {

/// The verdicts on one team's players. The desk must outlive it.
class team_ages {
public:
  team_ages(const MatchDeskState& desk, const std::string& team);

  /// True until the team has answered for the present limits. Commands wait for that answer.
  bool is_pending() const { return is_pending_; }

  /// WITHIN_LIMITS if there are no limits, or while the check is pending.
  AgeFinding finding(const std::string& player) const;

  /// A stored registration as it is shown, with the present finding. A dispensation holds only for
  /// the finding for which it was granted.
  Registration shown(Registration stored) const;

  /// The verdicts on the players who have a date of birth.
  const google::protobuf::RepeatedPtrField<PlayerAge>& players() const {
    return checked_->players();
  }

private:
  bool has_limits_;
  bool is_pending_ = false;
  const AgeChecked* checked_ = &AgeChecked::default_instance();
};

/// Whether a shown registration fails the age check and has no dispensation.
bool needs_dispensation(const Registration& shown);

/// Whether an event can change which teams must check their squads, or against which limits.
bool may_change_age_watches(const MatchDeskState& before, const MatchDeskEvent& event);

/// Tells each team whose limits differ between two states, and the team manager whether they are
/// for youth.
void update_age_watches(const MatchDeskState& before, const MatchDeskState& after,
                        decision<MatchDeskEvent>& result);

/// Applies age.checked.
void store_ages(const AgeChecked& checked, MatchDeskState& desk);

} // namespace touchline::actors
