// A team checks its squad against its competitions' age limits, so that dates of birth stay here.
#include "actors/league/age_limits.hpp"
#include "actors/league/team_manager/team.hpp"

#include <algorithm>
#include <map>

namespace touchline::actors {

namespace {

/// Includes players who have left, because their earlier line-ups are still checked.
AgeChecked check_squad_ages(const TeamDetails& details, const AgeWatch& watch) {
  AgeChecked out;
  out.set_league(watch.league());
  out.set_season(watch.season());
  out.set_team(watch.team());
  if (!watch.has_limits())
    return out;
  *out.mutable_limits() = watch.limits();
  std::map<std::string, const Player*> by_key;
  for (const auto& x : details.former_players())
    by_key[x.player().player()] = &x.player();
  for (const auto& x : details.transfers())
    by_key[x.player().player()] = &x.player();
  for (const auto& x : details.squad())
    by_key[x.player()] = &x;
  for (const auto& [key, player] : by_key) {
    const auto finding = judge_age(watch.limits(), player->date_of_birth());
    if (finding == NO_DATE_OF_BIRTH)
      continue;
    auto& added = *out.add_players();
    added.set_player(key);
    added.set_finding(finding);
  }
  return out;
}

bool may_change_squad(const TeamEvent& x) {
  return x.has_created() || x.has_player_added() || x.has_player_updated() || x.has_player_removed()
         || x.has_transferred();
}

} // namespace

decided<TeamEvent> team::decide(const state& now, const AgeWatch& message, const header&) {
  event watched;
  *watched.mutable_age_watched() = message;
  decision<event> result;
  result.send(check_squad_ages(now.details(), message));
  return std::move(result.record(std::move(watched)));
}

void team::add_consequences(const state& before, const header&, decision<event>& made) {
  if (before.age_watches().empty() || std::ranges::none_of(made.events, may_change_squad))
    return;
  auto after = before;
  for (const auto& change : made.events)
    apply(after, change);
  for (const auto& watch : after.age_watches())
    if (auto checked = check_squad_ages(after.details(), watch);
        checked.SerializeAsString()
        != check_squad_ages(before.details(), watch).SerializeAsString())
      made.send(std::move(checked));
}

void team::store_age_watch(state& now, const AgeWatch& watch) {
  auto& all = *now.mutable_age_watches();
  const auto is_replaced = [&watch](const AgeWatch& x) {
    return x.league() == watch.league() && x.season() == watch.season();
  };
  all.erase(std::remove_if(all.begin(), all.end(), is_replaced), all.end());
  if (!watch.has_limits())
    return;
  *all.Add() = watch;
  if (all.size() > max_age_watches)
    all.erase(all.begin());
}

} // namespace touchline::actors
