#include "actors/league/match_desk/next_season.hpp"

#include "actors/league/age_limits.hpp"
#include "actors/league/match_desk/desk_links.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/suspensions.hpp"
#include "actors/league/team_manager/squad.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "messages/league/pyramid.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace touchline::actors {

namespace {

/// A player's unserved suspensions become one, which applies as widely as the widest of them.
class carried_suspensions {
public:
  carried_suspensions(std::string season, std::string time_zone)
    : season_{std::move(season)},
      time_zone_{std::move(time_zone)} {}

  /// Returns the player's message, addressed to the same team in `league`.
  PlayerSuspend& add(const Suspension& x, const std::string& league, bool is_confined) {
    const auto [at, is_first] = by_player_.try_emplace({x.team(), player_id(x)});
    auto& message = at->second;
    message.set_league(league);
    message.set_season(season_);
    message.set_time_zone(time_zone_);
    message.set_team(x.team());
    message.set_player(x.player());
    message.set_name(x.name());
    message.set_matches(message.matches() + x.left());
    message.set_reason(x.reason());
    message.set_this_competition_only(is_confined && (is_first || message.this_competition_only()));
    return message;
  }

  void send(decision<MatchDeskEvent>& result) const {
    for (const auto& [who, message] : by_player_)
      result.send(message);
  }

private:
  std::string season_;
  std::string time_zone_;
  std::map<std::pair<std::string, std::string>, PlayerSuspend> by_player_;
};

void carry_age_limits(const MatchDeskState& desk, DeskUpdate& next) {
  if (desk.rules().has_age_limits())
    *next.mutable_rules()->mutable_age_limits()
      = advanced_limits(desk.rules().age_limits(), desk.season(), next.season());
}

/// The division that a team has moved to, if that has no season and so cannot pass anything on.
const std::string* division_without_season(const MatchDeskState& desk, const std::string& team) {
  const auto* division = division_after_move(desk, team);
  return division && *division != desk.league()
             && std::ranges::count(desk.shared(), *division, &SharedRecord::league) == 0
           ? division
           : nullptr;
}

} // namespace

void carry_over_division(const MatchDeskState& desk, const DeskNews& news,
                         decision<MatchDeskEvent>& result) {
  if (!desk.has_rules() && !desk.has_link() && desk.suspensions().empty())
    return;
  DeskUpdate lasting;
  lasting.set_league(news.has_succession() ? news.succession().next_league() : news.league());
  lasting.set_season(news.next_season());
  *lasting.mutable_rules() = desk.rules();
  carry_age_limits(desk, lasting);
  if (desk.has_rules() && !lasting.league().empty())
    result.send(std::move(lasting));
  const auto counts_yellows_apart = rules_of(desk).suspension_scope() == RED_CARDS_IN_ALL;
  carried_suspensions carried{news.next_season(), desk.time_zone()};
  const discipline record{desk};
  for (const auto& ban : record.bans()) {
    const auto& x = ban.suspension;
    // A suspension follows its team into another division.
    const auto& moves = news.succession().teams();
    const auto move = std::ranges::find(moves, x.team(), &Succession::Team::team);
    const auto* waiting = division_without_season(desk, x.team());
    const auto& present = waiting ? *waiting : news.league();
    const auto& league = move == moves.end() ? present : move->to_league();
    if (!is_outstanding(x) || league.empty() || (record.has_left(ban) && !waiting))
      continue;
    auto& message = carried.add(
      x, league, x.this_competition_only() || (ban.is_for_yellow_cards && counts_yellows_apart));
    if (move != moves.end())
      message.set_team(move->to_team());
    if (const auto from = pyramid_of(news.league());
        pyramid_of(league) != from && !x.player().empty())
      message.set_player(carried_player_key(message.team(), from, x.player()));
  }
  carried.send(result);
}

void carry_over_cup(const MatchDeskState& desk, const std::string& next_season,
                    decision<MatchDeskEvent>& result) {
  DeskUpdate lasting;
  lasting.set_league(desk.link().league());
  lasting.set_season(next_season);
  if (desk.rules().ByteSizeLong() > 0)
    *lasting.mutable_rules() = desk.rules();
  carry_age_limits(desk, lasting);
  if (lasting.has_rules() && !lasting.league().empty())
    result.send(std::move(lasting));
  carried_suspensions carried{next_season, desk.time_zone()};
  const discipline record{desk};
  for (const auto& ban : record.bans())
    if (const auto& x = ban.suspension;
        is_outstanding(x) && x.league().empty() && !record.applies_in_a_division(ban))
      carried.add(x, desk.link().league(), true);
  carried.send(result);
}

} // namespace touchline::actors
