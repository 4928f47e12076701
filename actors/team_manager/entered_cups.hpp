// The cups that a league's team manager knows, and the teams that have entered them.
#pragma once

#include "actors/team_manager/team_manager.pb.h"
#include "messages/cup_links.hpp"
#include "touchline/entity.hpp"

#include <string>
#include <vector>

namespace touchline::actors {

/// Cups that a league remembers, over all seasons. Those of the oldest season are forgotten first.
inline constexpr int max_known_cups = 128;
/// Cups of one season whose match desks are linked to the divisions' and to each other.
inline constexpr int max_linked_cups = 32;

/// Null if the league has no such cup.
const EnteredCup* find_cup(const TeamManagerState& state, const std::string& key,
                           const std::string& season);

/// The latest season of the cup with this key. Null if there is none.
const EnteredCup* latest_cup(const TeamManagerState& state, const std::string& key);

/// The latest cup that a team has entered. Null if there is none.
const EnteredCup* latest_cup_of(const TeamManagerState& state, const std::string& team);

/// The cups of the season that the divisions are playing, and of later ones.
std::vector<const EnteredCup*> current_cups(const TeamManagerState& state);

bool has_entered(const EnteredCup& cup, const std::string& team);

/// Whether a team is or was registered under this key, or has entered the latest cup that has it.
bool is_team_of(const TeamManagerState& state, const TeamEntry& team, const std::string& key);

/// Tells the match desks of a season about each other. Sends nothing if the season has no cups.
void link_desks(const TeamManagerState& state, const std::string& season,
                decision<TeamManagerEvent>& result);

/// The same after the competition `key` was removed from the season, which also unlinks its desk.
void unlink_desk(const TeamManagerState& state, const std::string& key, const std::string& season,
                 decision<TeamManagerEvent>& result);

/// Tells the previous season of a cup, if there is one, that `cup` follows it.
void link_previous_season(const TeamManagerState& state, const EnteredCup& cup,
                          decision<TeamManagerEvent>& result);

/// Apply the events about cups.
void store_cup_entry(const TeamManagerEvent::CupEntered& entry, TeamManagerState& state);
void forget_cup(const TeamManagerEvent::SeasonOpened& cup, TeamManagerState& state);

} // namespace touchline::actors
