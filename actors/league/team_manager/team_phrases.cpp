#include "actors/league/team_manager/team_phrases.hpp"

#include "actors/league/team_manager/squad.hpp"
#include "messages/runtime/text.hpp"

namespace touchline::actors::team_phrases {

phrase not_in_division(const std::string& team, const std::string& division) {
  return phrase("team.not-in-division",
                "There is no team \"{team, team}\" in {division, division}.",
                {{"team", excerpt(team)}, {"division", excerpt(division)}});
}

phrase not_in_league(const std::string& team) {
  return phrase("team.not-in-league", "The team \"{team, team}\" is not in the league.",
                {{"team", excerpt(team)}});
}

phrase squad_full(const TeamDetails& team) {
  return phrase("squad.full",
                "{team} already have a full squad of {players, plural, one {# player} other {# "
                "players}}, including any pending transfers. Release a player first.",
                {{"team", team.name()}, {"players", taken_places(team)}});
}

phrase squad_at_minimum(const TeamDetails& team) {
  return phrase("squad.at-minimum",
                "{team} have only {players, plural, one {# player} other {# players}} and would "
                "fall below the league's minimum squad size. Register another player first.",
                {{"team", team.name()}, {"players", settled_players(team)}});
}

phrase unknown_shirt(const TeamDetails& team, uint32_t shirt_number) {
  return phrase("squad.unknown-shirt", "No player wears number {number} for {team}.",
                {{"team", team.name()}, {"number", shirt_number}});
}

phrase in_transfer(const Player& player) {
  return phrase("player.in-transfer",
                "{player} is involved in a transfer that is still in progress (ID {transfer}). Try "
                "again when it has finished.",
                {{"player", player.name()}, {"transfer", player.transfer()}});
}

} // namespace touchline::actors::team_phrases
