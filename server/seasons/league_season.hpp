// Reads a whole league: its divisions, and one season of all of them with clubs and grounds.
#pragma once

#include "messages/league/matches/schedules.hpp"
#include "messages/runtime/error.hpp"
#include "server/seasons/season_focus.hpp"
#include "touchline/entity_access.hpp"

#include <tl/expected.hpp>

#include <string>

namespace touchline::server {

/// The league that a tenant belongs to, following `joined_to`. Divisions that pyramid.update has
/// not described are added from the store, and so are the cups of all seasons. It has neither if
/// there is no such league. Blocks.
tl::expected<League, refusal> read_league(entity_access& access, const std::string& pyramid);

/// One season of that league, with its cups and clashes. Of a league with more than
/// max_read_competitions, only the part that `focus` needs. Blocks.
tl::expected<LeagueSeason, refusal> read_league_season(entity_access& access,
                                                       const std::string& pyramid,
                                                       const std::string& season,
                                                       const season_focus& focus = {});

/// The entry of a division; an empty one is added if the season has none.
LeagueSeason::Entry& division_in(LeagueSeason& season, const std::string& division);

/// Puts a previewed match in the place of the stored one, or adds it. Returns its number.
uint32_t put_previewed(LeagueSeason& season, const std::string& division, const Fixture& match);

/// Gives the teams of a cup the home grounds that they have in the season's other competitions.
void share_home_grounds(const LeagueSeason& season, LeagueSeason::Entry& cup);

/// Adds the grounds that a list's matches name and the season does not have, with one pitch each.
void add_named_grounds(LeagueSeason& season, const FixtureList& list);

} // namespace touchline::server
