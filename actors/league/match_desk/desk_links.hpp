// A cup's match desk is linked to the desks of its season's divisions and other cups. Each desk
// owns its own records, and sends the others a copy of the parts that concern their teams. Any two
// desks of a season also share the records of players who have been transferred or merged,
// and the divisions that a team has moved between share that team's records.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "messages/league/competitions/cup_links.hpp"
#include "touchline/entity.hpp"

#include <string>
#include <vector>

namespace touchline::actors {

/// Whether a desk.link links its receiver to anything.
bool has_links(const DeskLink& link);

/// The cup that a desk belongs to. Null for a division's desk.
const EnteredCup* own_cup(const MatchDeskState& desk);

/// The division's settings that a cup follows. Null if the desk is a division's, or no division has
/// any.
const DeskRules* followed_rules(const MatchDeskState& desk);

/// A desk's own rules, matches, cards and suspensions, in the form in which it shares them.
SharedRecord discipline_record(const MatchDeskState& desk);

/// Subscribes to the league's merges and transfers, once the desk deals with players.
void follow_people(const MatchDeskState& desk, decision<MatchDeskEvent>& result);

/// Whether a desk can have anything to share.
bool may_share(const MatchDeskState& desk);

/// Whether an event can change what a desk shares.
bool may_change_shared_record(const MatchDeskEvent& event);

/// Sends each linked desk the changes between two states.
void share_changes(const MatchDeskState& before, const MatchDeskState& after,
                   decision<MatchDeskEvent>& result);

/// Applies desk.share.
void store_shared(const DeskShare& share, MatchDeskState& desk);

} // namespace touchline::actors
