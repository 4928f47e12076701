#include "actors/league/match_desk/match_sides.hpp"

#include "actors/league/match_desk/served_matches.hpp"

namespace touchline::actors {

const std::string& team_of_side(const Fixture& match, bool away) {
  return away ? match.away() : match.home();
}

const std::string& present_key(const DeskMatch& match, const std::string& team) {
  const auto* key = &team;
  if (team != match.fixture().home() && team != match.fixture().away())
    for (const auto& x : match.replaced_teams())
      if (x.duplicate() == *key)
        key = &x.team();
  return *key;
}

bool is_on_side(const DeskMatch& match, bool away, const std::string& team) {
  return present_key(match, team) == team_of_side(match.fixture(), away);
}

void use_present_keys(const DeskMatch& match, MatchSheet& sheet) {
  for (auto* cards : {sheet.mutable_cards(), sheet.mutable_set_aside_cards()})
    for (auto& card : *cards)
      card.set_team(std::string{present_key(match, card.team())});
}

void note_replaced_teams(const Fixture& next, DeskMatch& match) {
  // A play-off gets other teams when it is drawn again.
  if (next.play_off())
    return;
  for (const auto away : {false, true}) {
    const auto& earlier = team_of_side(match.fixture(), away);
    if (earlier.empty() || earlier == next.home() || earlier == next.away())
      continue;
    if (match.replaced_teams_size() >= max_replaced_teams)
      match.mutable_replaced_teams()->DeleteSubrange(0, 1);
    auto& replaced = *match.add_replaced_teams();
    replaced.set_duplicate(earlier);
    replaced.set_team(team_of_side(next, away));
  }
}

bool has_conceded(const Fixture& match, bool away) {
  const auto award = award_of(match);
  return award != BY_GOALS && match.cause() != TEAM_WITHDREW && award != (away ? TO_AWAY : TO_HOME);
}

} // namespace touchline::actors
