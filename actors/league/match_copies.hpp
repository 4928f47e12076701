// The copies of a match that leave its season without some of its fields. Each starts from the
// whole match and clears what its receiver must not get. tests/league/matches/match_copies_test.cpp
// lists every field, so that a new one fails there until each copy carries it or leaves it out.
#pragma once

#include "messages/league/matches/fixtures.hpp"
#include "messages/league/site/team_link.hpp"
#include "messages/league/values.hpp"
#include "touchline/header.hpp"

namespace touchline::actors {

/// What the match desk stores: where and when a match is played, and how it ended.
Fixture match_for_desk(const SeasonRules& rules, const Fixture& match, const header& head);

/// What an email about a change says that a match was: its teams, date, time, ground and state.
Fixture arrangement_of(const Fixture& match);

/// Whether two versions of a match have the same `arrangement_of`.
bool has_same_arrangement(const Fixture& a, const Fixture& b);

/// What the holder of a team's link may know: whether, when and where a match is played, and
/// nothing about its outcome. The caller removes struck texts from `ground`.
Fixture match_for_link(const SeasonRules& rules, const Fixture& match);

/// The fields that a line of a team's link takes from such a match.
TeamFixtures::Match to_link_match(const Fixture& match);

/// The match that a command adds, without its number.
Fixture to_added_match(const FixtureAdd& command);

/// The command that adds a match, without its division and season.
FixtureAdd to_fixture_add(const Fixture& match);

} // namespace touchline::actors
