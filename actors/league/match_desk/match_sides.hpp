// The home and away sides of a desk's match. A merger, or its undo, gives a side another team's
// key, but its cards and fines stay with it.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/header.hpp"

#include <string>

namespace touchline::actors {

/// The changes of key that one match remembers. Beyond that, the oldest is forgotten.
inline constexpr int max_replaced_teams = 16;

const std::string& team_of_side(const Fixture& match, bool away);

/// The key that a team of the match has now.
const std::string& present_key(const DeskMatch& match, const std::string& team);

/// Whether a key is, or was, that of the side. The desk has not noted the mergers from before
/// revision 5, so an unknown key belongs to any side whose `opponents` it could have played.
bool is_on_side(const DeskMatch& match, bool away, const std::string& team,
                const std::string& opponents = {});

/// Gives the cards of `sheet` their teams' present keys.
void use_present_keys(const DeskMatch& match, MatchSheet& sheet);

/// The same, but also for the season's mergers from before revision 5.
void use_continuing_keys(const MatchDeskState& desk, const DeskMatch& match, MatchSheet& sheet);

/// Whether the desk must ask the season for those mergers before a match's cards can change.
bool needs_mergers(const MatchDeskState& desk, const DeskMatch& match, const header& head);

/// Notes the keys that change if the match becomes `next`.
void note_replaced_teams(const Fixture& next, DeskMatch& match);

/// Whether the side gave a walkover, other than by withdrawing. Also true if the result was struck
/// out later, because a team left the competition.
bool has_conceded(const Fixture& match, bool away);

} // namespace touchline::actors
