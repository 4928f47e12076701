#include "actors/league/match_desk/match_sides.hpp"

#include "actors/league/match_desk/departed_teams.hpp"
#include "actors/league/match_desk/served_matches.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

bool is_playing(const DeskMatch& match, const std::string& team) {
  return team == match.fixture().home() || team == match.fixture().away();
}

} // namespace

const std::string& team_of_side(const Fixture& match, bool away) {
  return away ? match.away() : match.home();
}

const std::string& present_key(const DeskMatch& match, const std::string& team) {
  const auto* key = &team;
  if (!is_playing(match, team))
    for (const auto& x : match.replaced_teams())
      if (x.duplicate() == *key)
        key = &x.team();
  return *key;
}

bool is_on_side(const DeskMatch& match, bool away, const std::string& team,
                const std::string& opponents) {
  const auto& own = team_of_side(match.fixture(), away);
  const auto& key = present_key(match, team);
  return is_playing(match, key) ? key == own : present_key(match, opponents) != own;
}

void use_present_keys(const DeskMatch& match, MatchSheet& sheet) {
  for (auto* cards : {sheet.mutable_cards(), sheet.mutable_set_aside_cards()})
    for (auto& card : *cards)
      card.set_team(std::string{present_key(match, card.team())});
}

void use_continuing_keys(const MatchDeskState& desk, const DeskMatch& match, MatchSheet& sheet) {
  use_present_keys(match, sheet);
  for (auto* cards : {sheet.mutable_cards(), sheet.mutable_set_aside_cards()})
    for (auto& card : *cards)
      if (const auto& team = continuing_team(desk, card.team());
          !is_playing(match, card.team()) && is_playing(match, team))
        card.set_team(team);
}

bool needs_mergers(const MatchDeskState& desk, const DeskMatch& match, const header& head) {
  const auto is_unknown = [&match](const Card& x) { return !is_playing(match, x.team()); };
  return head.allows(5) && !desk.has_departed()
         && std::ranges::any_of(match.sheet().cards(), is_unknown);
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
