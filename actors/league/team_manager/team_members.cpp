// A team says whether the players that a club or a referee has named are its own.
#include "actors/league/local_date.hpp"
#include "actors/league/team_manager/team.hpp"
#include "messages/league/privacy/shown_people.hpp"

#include <algorithm>
#include <map>
#include <vector>

namespace touchline::actors {

namespace {

SquadMember present_member(const Player& player) {
  SquadMember out;
  out.mutable_member()->set_player(player.player());
  out.mutable_member()->set_name(player.name());
  return out;
}

/// By key. A player who has come back is a present one, and so is one whose transfer is not paid.
std::map<std::string, SquadMember> members_by_key(const TeamState& team) {
  std::map<std::string, SquadMember> all;
  for (const auto& x : team.details().former_players()) {
    auto& former = all[x.player().player()] = present_member(x.player());
    former.set_has_left(true);
    former.set_transferred(!x.transfer().empty());
    former.set_season(x.season());
  }
  for (const auto& x : team.departures())
    if (const auto former = all.find(x.player()); former != all.end())
      former->second.set_date(x.date());
  for (const auto& x : team.details().transfers())
    if (x.step() == RELEASE)
      all[x.player().player()] = present_member(x.player());
  for (const auto& x : team.details().squad())
    all[x.player()] = present_member(x);
  return all;
}

} // namespace

decided<TeamEvent> team::decide(const state& now, const SquadCheck& message, const header&) {
  SquadChecked reply;
  reply.set_league(message.league());
  reply.set_season(message.season());
  reply.set_team(message.team());
  *reply.mutable_waiting() = message.waiting();
  for (const auto& [key, found] : members_by_key(now)) {
    const auto name = folded_name(found.member().name());
    if (std::ranges::any_of(message.players(), [&](const NamedPlayer& x) {
          return x.player().empty() ? folded_name(x.name()) == name : x.player() == key;
        }))
      *reply.add_members() = found;
  }
  return std::move(decision<event>{}.send(std::move(reply)));
}

decided<TeamEvent> team::decide(const state& now, const HideCheck& message, const header&) {
  const auto& hide = message.waiting();
  const auto members = members_by_key(now);
  const auto keyed = members.find(hide.player());
  const bool has_own_key
    = hide.player().empty() || (keyed != members.end() && !keyed->second.transferred());
  // A hidden name follows its player through transfers, so it would reach their new club.
  std::vector<bool> namesakes_transferred;
  for (const auto& [key, x] : members)
    if (folded_name(x.member().name()) == folded_name(hide.name()))
      namesakes_transferred.push_back(x.transferred());
  const bool has_own_name
    = namesakes_transferred.empty() || std::ranges::count(namesakes_transferred, false) > 0;
  HideChecked reply;
  reply.set_league(message.league());
  reply.set_command(message.command());
  *reply.mutable_waiting() = hide;
  reply.set_allowed(has_own_key && has_own_name);
  return std::move(decision<event>{}.send(std::move(reply)));
}

void team::date_departure(event& change, const std::string& time_zone, const header& head) {
  if (head.allows(4))
    change.set_date(latest_day(head.time_ms, time_zone));
}

void team::store_departure(state& now, const std::string& date) {
  const auto& former = now.details().former_players();
  if (date.empty() || former.empty())
    return;
  auto& all = *now.mutable_departures();
  auto& added = *all.Add();
  added.set_player(former.rbegin()->player().player());
  added.set_date(date);
  if (all.size() > max_former_players)
    all.erase(all.begin());
}

} // namespace touchline::actors
