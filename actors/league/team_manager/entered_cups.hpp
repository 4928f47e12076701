// The cups that a league's team manager knows, and the teams that have entered them.
#pragma once

#include "actors/league/team_manager/team_manager.pb.h"
#include "messages/league/competitions/cup_links.hpp"
#include "touchline/entity.hpp"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace touchline::actors {

/// Cups that a league remembers, over all seasons. Those of the oldest season are forgotten first.
inline constexpr int max_known_cups = 1'024;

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

/// All teams for which that is true, oldest first.
std::vector<const TeamEntry*> teams_of_competition(const TeamManagerState& state,
                                                   const std::string& key);

std::set<std::string> cup_keys(const TeamManagerState& state);

/// Why a league with `present` cups cannot take `added` more, if so. Each key counts once.
std::optional<phrase> check_room_for_cups(size_t present, size_t added);

/// Apply the events about cups.
void store_cup_entry(const TeamManagerEvent::CupEntered& entry, TeamManagerState& state);
void forget_cup(const TeamManagerEvent::SeasonOpened& cup, TeamManagerState& state);

} // namespace touchline::actors
