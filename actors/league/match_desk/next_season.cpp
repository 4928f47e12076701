#include "actors/league/match_desk/next_season.hpp"

#include "actors/league/age_limits.hpp"
#include "actors/league/compatibility/copied_suspensions.hpp"
#include "actors/league/match_desk/departed_teams.hpp"
#include "actors/league/match_desk/desk_links.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/suspensions.hpp"
#include "actors/league/team_manager/squad.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/seen_revision.hpp"

#include <algorithm>
#include <format>
#include <map>
#include <utility>

namespace touchline::actors {

namespace {

using unserved_list = google::protobuf::RepeatedPtrField<Suspension>;
/// By the key of the receiving competition.
using carries_by_league = std::map<std::string, DeskCarry>;

bool is_desk_of_cup(const MatchDeskState& desk) {
  return !desk.tie_rules().empty() || own_cup(desk) != nullptr;
}

/// Empty if it has not started.
const std::string& following_season(const MatchDeskState& desk) {
  return is_desk_of_cup(desk) ? desk.link().next_season() : desk.next_season();
}

void carry_age_limits(const MatchDeskState& desk, DeskUpdate& next) {
  if (desk.rules().has_age_limits())
    *next.mutable_rules()->mutable_age_limits()
      = advanced_limits(desk.rules().age_limits(), desk.season(), next.season());
}

/// The division that a team has moved to, if that has no season and so cannot pass anything on.
const std::string* division_without_season(const MatchDeskState& desk, const std::string& team) {
  const auto* division = division_after_move(desk, team);
  return division && *division != desk.league()
             && !std::ranges::contains(desk.shared(), *division, &SharedRecord::league)
           ? division
           : nullptr;
}

/// What remains of a suspension. It starts on the same date, so that the next season's matches
/// serve it as later matches of this season would.
Suspension remainder_of(const MatchDeskState& desk, const discipline::ban& ban) {
  auto x = ban.suspension;
  if (x.carried_from().empty())
    x.add_carried_from(std::format("{}/{}/{}", desk.season(),
                                   x.league().empty() ? desk.league() : x.league(), x.number()));
  if (!ban.moves.empty())
    x.set_player(ban.moves.back()->player());
  x.set_matches(x.left());
  x.clear_left();
  x.clear_number();
  x.clear_league();
  x.clear_already_played();
  x.clear_played_elsewhere();
  return x;
}

bool is_passed_on(const MatchDeskState& desk, const discipline& record,
                  const discipline::ban& ban) {
  if (!is_outstanding(ban.suspension))
    return false;
  if (is_desk_of_cup(desk))
    return ban.suspension.league().empty() && !record.applies_in_a_division(ban);
  return !record.has_left(ban) || division_without_season(desk, ban.suspension.team());
}

/// The suspensions that were unserved with each player's team at the end of the season.
unserved_list unserved_suspensions(MatchDeskState desk) {
  auto& moves = *desk.mutable_people()->mutable_moves();
  const auto later = std::min(moves.size(), static_cast<int>(desk.passed_on().later_transfers()));
  moves.DeleteSubrange(moves.size() - later, later);
  const discipline record{desk, desk.has_passed_on() ? desk.passed_on().started_ms()
                                                     : discipline::all_merges};
  const auto counts_yellows_apart = rules_of(desk).suspension_scope() == RED_CARDS_IN_ALL;
  unserved_list all;
  for (const auto& ban : record.bans())
    if (is_passed_on(desk, record, ban))
      if (auto& x = *all.Add() = remainder_of(desk, ban);
          is_desk_of_cup(desk) || (ban.is_for_yellow_cards && counts_yellows_apart))
        x.set_this_competition_only(true);
  return all;
}

/// The division that lists the suspensions of teams that have left this one. Empty if a rollover
/// before 0.5.0 closed the division and kept none of its teams.
std::string heir_of_division(const MatchDeskState& desk, const SeasonHandover& handover) {
  if (!handover.has_succession())
    return desk.league();
  const auto& succession = handover.succession();
  if (!succession.next_league().empty())
    return succession.next_league();
  const auto stays = std::ranges::find_if(succession.teams(),
                                          [](const auto& x) { return !x.to_league().empty(); });
  return stays == succession.teams().end() ? succession.heir_league() : stays->to_league();
}

/// Gives a suspension next season's keys, and returns the competition that gets it, if any.
std::string route_suspension(const MatchDeskState& desk, const SeasonHandover& handover,
                             Suspension& x) {
  auto has_left = x.team_left();
  x.clear_team_left();
  if (is_desk_of_cup(desk))
    return desk.link().league();
  const auto* waiting = division_without_season(desk, x.team());
  auto league = waiting ? *waiting : desk.league();
  const auto& moves = handover.succession().teams();
  if (const auto move = std::ranges::find(moves, x.team(), &Succession::Team::team);
      move != moves.end()) {
    league = move->to_league();
    has_left = league.empty();
    if (!has_left)
      x.set_team(move->to_team());
  }
  if (has_left) {
    league = heir_of_division(desk, handover);
    x.set_seasons_without_team(x.seasons_without_team() + 1);
  }
  if (league.empty() || x.seasons_without_team() > max_seasons_without_team)
    return {};
  // A team that has left stays behind when its league joins another, and so do its players' data.
  if (const auto from = pyramid_of(desk.league()); pyramid_of(league) != from) {
    if (has_left)
      return {};
    if (!x.player().empty())
      x.set_player(carried_player_key(x.team(), from, x.player()));
  }
  return league;
}

DeskCarry empty_carry(const MatchDeskState& desk, const std::string& league,
                      const std::string& season) {
  DeskCarry carry;
  carry.set_league(league);
  carry.set_season(season);
  carry.set_from_league(desk.league());
  return carry;
}

carries_by_league carries_due(const MatchDeskState& desk, const SeasonHandover& handover) {
  carries_by_league all;
  const auto add = [&](unserved_list list, unserved_list* (DeskCarry::*field)()) {
    for (auto& x : list)
      if (const auto league = route_suspension(desk, handover, x); !league.empty()) {
        const auto at = all.try_emplace(league, empty_carry(desk, league, handover.next_season()));
        *(at.first->second.*field)()->Add() = std::move(x);
      }
  };
  add(unserved_suspensions(desk), &DeskCarry::mutable_suspensions);
  add(desk.passed_on().copied(), &DeskCarry::mutable_copied);
  return all;
}

SeasonHandover handover_to(const std::string& next_season) {
  SeasonHandover handover;
  handover.set_next_season(next_season);
  return handover;
}

/// Sends each receiver what differs from its last message. Returns the new receivers.
auto send_changed_carries(const MatchDeskState& desk, const carries_by_league& due,
                          decision<MatchDeskEvent>& made) {
  const auto& earlier = desk.passed_on().receivers();
  for (const auto& x : earlier)
    if (const auto at = due.find(x.league()); at == due.end() || at->second.season() != x.season())
      made.send(empty_carry(desk, x.league(), x.season()));
  google::protobuf::RepeatedPtrField<PassedOn::Receiver> receivers;
  for (const auto& [league, carry] : due) {
    auto& receiver = *receivers.Add();
    receiver.set_league(league);
    receiver.set_season(carry.season());
    receiver.set_checksum(content_revision(carry));
    if (!std::ranges::contains(earlier, receiver.SerializeAsString(),
                               &PassedOn::Receiver::SerializeAsString))
      made.send(carry);
  }
  return receivers;
}

bool has_next_season_started(const MatchDeskState& before, const MatchDeskState& after,
                             const decision<MatchDeskEvent>& made) {
  if (is_desk_of_cup(after))
    return before.link().next_season() != after.link().next_season() || !before.known();
  return std::ranges::any_of(made.events, [&before](const MatchDeskEvent& x) {
    return starts_next_season(before, x.told());
  });
}

/// An earlier release started the next season and copied the suspensions. Returns false until they
/// first change.
bool take_over_from_copies(const MatchDeskState& before, MatchDeskState& desk,
                           decision<MatchDeskEvent>& made) {
  if (std::ranges::any_of(made.events, &MatchDeskEvent::has_people_linked))
    return false;
  const auto copied = unserved_suspensions(before);
  const auto bytes = &Suspension::SerializeAsString;
  if (std::ranges::equal(copied, unserved_suspensions(desk), {}, bytes, bytes))
    return false;
  *desk.mutable_passed_on()->mutable_copied() = copied;
  // Such a desk did not store where its teams went.
  if (!is_desk_of_cup(desk) && !desk.has_handover()) {
    DeskFollow question;
    question.set_league(desk.league());
    question.set_season(desk.season());
    made.send(std::move(question));
  }
  return true;
}

} // namespace

bool starts_next_season(const MatchDeskState& before, const DeskNews& news) {
  return !news.next_season().empty()
         && !(before.known() && news.has_rounds() && news.next_season() == before.next_season());
}

void carry_over_division(const MatchDeskState& desk, const DeskNews& news, const header& head,
                         decision<MatchDeskEvent>& result) {
  DeskUpdate lasting;
  lasting.set_league(news.has_succession() ? news.succession().next_league() : news.league());
  lasting.set_season(news.next_season());
  *lasting.mutable_rules() = desk.rules();
  carry_age_limits(desk, lasting);
  if (desk.has_rules() && !lasting.league().empty())
    result.send(std::move(lasting));
  if (head.allows(5))
    return;
  auto handover = handover_to(news.next_season());
  if (news.has_succession())
    *handover.mutable_succession() = news.succession();
  for (const auto& [league, carry] : carries_due(desk, handover))
    copy_suspensions(carry, desk.time_zone(), result);
}

void carry_over_cup(const MatchDeskState& desk, const std::string& next_season, const header& head,
                    decision<MatchDeskEvent>& result) {
  DeskUpdate lasting;
  lasting.set_league(desk.link().league());
  lasting.set_season(next_season);
  if (desk.rules().ByteSizeLong() > 0)
    *lasting.mutable_rules() = desk.rules();
  carry_age_limits(desk, lasting);
  if (lasting.has_rules() && !lasting.league().empty())
    result.send(std::move(lasting));
  if (!head.allows(5))
    for (const auto& [league, carry] : carries_due(desk, handover_to(next_season)))
      copy_suspensions(carry, desk.time_zone(), result);
}

void pass_on_suspensions(const MatchDeskState& before, const MatchDeskState& after,
                         const header& head, decision<MatchDeskEvent>& made) {
  const auto& next_season = following_season(after);
  // The next season keeps its suspensions if this one is removed.
  const auto is_removed = !after.known() || (is_desk_of_cup(after) && !after.has_link());
  if (is_removed || (next_season.empty() && !after.has_passed_on()))
    return;
  auto desk = after;
  auto& passed = *desk.mutable_passed_on();
  if (next_season.empty()) {
    send_changed_carries(desk, {}, made);
    made.events.emplace_back().mutable_passed_on();
    return;
  }
  if (has_next_season_started(before, after, made)) {
    passed.set_started_ms(head.time_ms);
    passed.clear_later_transfers();
    passed.clear_copied();
  } else if (!after.has_passed_on()) {
    passed.set_started_ms(head.time_ms);
    if (!take_over_from_copies(before, desk, made))
      return;
  }
  if (is_desk_of_cup(desk) || desk.has_handover()) {
    const auto handover = is_desk_of_cup(desk) ? handover_to(next_season) : desk.handover();
    *passed.mutable_receivers() = send_changed_carries(desk, carries_due(desk, handover), made);
  }
  if (passed.SerializeAsString() != after.passed_on().SerializeAsString())
    *made.events.emplace_back().mutable_passed_on() = std::move(passed);
}

void count_later_transfers(const PersonLinks& change, MatchDeskState& desk) {
  if (!desk.has_passed_on())
    return;
  auto count = desk.passed_on().later_transfers();
  for (const auto& move : change.moves())
    if (!move.undone())
      ++count;
    else if (count > 0)
      --count;
  desk.mutable_passed_on()->set_later_transfers(count);
}

} // namespace touchline::actors
