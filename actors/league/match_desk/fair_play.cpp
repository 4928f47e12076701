#include "actors/league/match_desk/fair_play.hpp"

#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <map>
#include <string>

namespace touchline::actors {

namespace {

constexpr uint32_t yellow_card_points = 1;
/// Also the total for two yellow cards in one match.
constexpr uint32_t red_card_points = 3;

uint32_t points_for_card(const MatchSheet& sheet, const Card& card) {
  if (card.kind() != YELLOW)
    return red_card_points;
  const auto is_their_second = [&card](const Card& x) {
    return x.kind() == SECOND_YELLOW && x.team() == card.team() && x.player() == card.player()
           && (!x.player().empty() || x.name() == card.name());
  };
  return std::ranges::any_of(sheet.cards(), is_their_second) ? 0 : yellow_card_points;
}

/// By team. Cards in play-offs, deciders and void matches do not count.
std::map<std::string, uint32_t> disciplinary_points(const MatchDeskState& now) {
  std::map<std::string, uint32_t> result;
  for (auto& match : now.matches())
    if (is_league_match(match.fixture()) && !is_void(match.fixture()))
      for (auto& card : match.sheet().cards())
        result[card.team()] += points_for_card(match.sheet(), card);
  return result;
}

} // namespace

bool may_change_fair_play(const MatchDeskState& desk, const MatchDeskEvent& event) {
  return event.told().fair_play() || (desk.fair_play() && (event.has_sheet() || event.has_told()));
}

void update_fair_play(const MatchDeskState& before, const MatchDeskState& after,
                      decision<MatchDeskEvent>& made) {
  const auto points = disciplinary_points(after);
  if (!after.fair_play() || (before.fair_play() && points == disciplinary_points(before)))
    return;
  FairPlayUpdate update;
  update.set_league(after.league());
  update.set_season(after.season());
  for (auto& [team, sum] : points) {
    auto& x = *update.add_teams();
    x.set_team(team);
    x.set_points(sum);
  }
  made.send(std::move(update));
}

} // namespace touchline::actors
