// The one definition of a double booking. Pure functions of a league's season.
#pragma once

#include "messages/league/matches/schedules.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace touchline::server {

/// Whether a match needs its teams, a pitch and its referee on its date.
bool takes_place(const Fixture& x);

/// How long a match holds its pitch and its referee, in minutes.
uint32_t match_minutes(const Calendar& calendar);

/// The settings of a one-day tournament; null for any other competition.
const Tournament* tournament_of(const FixtureList& list);

using ground_list = google::protobuf::RepeatedPtrField<Ground>;

/// Where a match of a division is played: at its `ground_id`, else at the ground that it names,
/// else at the home team's, which a tournament does not use. Null if that is not known.
const Ground* ground_of(const ground_list& grounds, const FixtureList& list, const Fixture& match,
                        const Ground* home_ground);
const Ground* ground_of(const LeagueSeason& season, const LeagueSeason::Entry& division,
                        const Fixture& match);

/// All double bookings and matches on closed dates or on closed or missing pitches, by date. A team
/// plays once on a date, and a match without a kick-off time takes the whole date. In a one-day
/// tournament, a team's matches clash only if they overlap. Matches that have all been played do
/// not clash.
std::vector<Clash> find_clashes(const LeagueSeason& season);

/// The matches on a date, which of them one referee cannot both take, and who is unavailable.
Matchday find_matchday(const LeagueSeason& season, const std::string& date);

} // namespace touchline::server
