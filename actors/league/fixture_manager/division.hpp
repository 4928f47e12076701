// A season as part of a league: the terms that the league sets, and its part in a rollover.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "messages/league/competitions/divisions.hpp"
#include "touchline/entity.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace touchline::actors {

/// A team can change division until a division has played more than this share of its matches, in
/// percent.
inline constexpr uint32_t latest_move_percent = 50;

/// A season's name, time zone, promotion and relegation.
DivisionTerms present_terms(const FixtureManagerState& state);

/// The season's own time zone, or else its league's, or else that of its rule set's country.
std::string_view season_time_zone(const FixtureManagerState& state);

/// The date in that time zone on which a message is handled.
std::string today_of(const FixtureManagerState& state, const header& head);

/// How many tables promote and relegate: groups that stand side by side each do, else one does.
uint32_t parallel_tables(const SeasonRules& rules);

/// Whether a season relegates its last teams out of the league when it ends. It does not when a
/// league moves them.
bool relegates_by_itself(const FixtureManagerState& state);

/// Refuses a change to a season whose final table a rollover is using.
std::optional<refusal> check_not_held(const FixtureManagerState& state);

/// Refuses new rules that change what the league sets.
std::optional<refusal> check_division_rules(const FixtureManagerState& state,
                                            const SeasonRules& rules);

/// How a season ended, or stands. The keys are given because the season may not exist.
DivisionOutcome division_outcome(const FixtureManagerState& state, const std::string& league,
                                 const std::string& season);

/// Refuses season.next unless the season is complete and has no successor yet.
std::optional<refusal> check_season_can_follow(const FixtureManagerState& now,
                                               const std::string& league,
                                               const std::string& season);

/// Records which season follows, and closes this one. The rollover has moved the teams, so nobody
/// is relegated again when the sponsors pay.
void record_next_season(const FixtureManagerState& now, const std::string& next,
                        decision<FixtureManagerEvent>& result);

/// The results have to be counted again afterwards.
void apply_division(const DivisionEvent& event, FixtureManagerState& state);

} // namespace touchline::actors
