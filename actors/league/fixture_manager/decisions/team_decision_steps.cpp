// A season's part in a team decision and its undo (actors/league/decisions/).
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/rulings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/undo.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <ranges>

namespace touchline::actors {

namespace {

bool is_withdrawn_in(const SeasonRules& rules, const std::string& team) {
  return std::ranges::contains(rules.withdrawn(), team, &Withdrawal::team);
}

SeasonRestore restore_for(const FixtureManagerState& season, const TeamReinstate& message) {
  SeasonRestore restore;
  restore.set_league(message.league());
  restore.set_season(message.season());
  restore.set_withdrawn_team(message.team());
  restore.set_revision(rules_revision(season));
  restore.set_confirm(message.confirm());
  restore.set_ruling(message.ruling());
  for (const auto& earlier : message.matches()) {
    const auto present = fixture_of_any_state(season, earlier.number());
    if (!present || message.ruling() == 0
        || ruling_in_force(season, earlier.number()) != message.ruling())
      continue;
    auto& match = *restore.add_matches()->mutable_fixture() = earlier;
    match.set_revision((*present)->revision());
  }
  return restore;
}

} // namespace

decided<FixtureManagerEvent> fixture_manager::decide(const state& now, const WithdrawalGet& message,
                                                     const header&) {
  TeamReinstate reply;
  reply.set_league(message.league());
  reply.set_season(message.season());
  reply.set_team(message.team());
  for (const auto& x : std::views::reverse(now.decisions()))
    if (x.team() == message.team() && x.has_rules() && !is_withdrawn_in(x.rules(), x.team())) {
      reply.set_ruling(x.ruling().id());
      *reply.mutable_matches() = x.before();
      break;
    }
  return decision<event>{}.answer_with(reply);
}

decided<FixtureManagerEvent> fixture_manager::decide(const state& now, const TeamReinstate& message,
                                                     const header& head) {
  if (!is_withdrawn_in(now.rules(), message.team()))
    return decision<event>{}.answer_with(Changes{});
  auto made = decide(now, restore_for(now, message), head);
  if (made && message.preview())
    return decision<event>{}.answer_with(Changes{});
  return made;
}

decided<FixtureManagerEvent> fixture_manager::decide(const state& now, const SeasonAgree& message,
                                                     const header&) {
  const auto& change = message.change();
  if (!season_exists(now) || now.rules().cup())
    return refuse(NOT_FOUND, no_such_season(message.league(), message.season()));
  if (!index_of_team(now.teams(), change.team()))
    return refuse(NOT_FOUND, no_such_team(now.season(), change.team()));
  if (auto held = check_not_held(now))
    return tl::unexpected{*held};
  if (!now.next_season().empty())
    return refuse(CONFLICT,
                  phrase("decision.next-season-started",
                         "The {season} season has already started in {division}. Undo "
                         "its start first.",
                         {{"season", now.next_season()}, {"division", now.league_name()}}));
  if (!now.rules().pyramid().empty())
    return refuse(CONFLICT, phrase("decision.automatic-league",
                                   "This league starts its seasons automatically, so a team cannot "
                                   "leave or be renamed from next season."));
  if (auto wrong
      = change.name().empty() ? std::nullopt : check_name(field_names::team_name, change.name()))
    return refuse(INVALID_ARGUMENT, *wrong);
  const auto& agreed = now.division().agreed();
  const auto at = std::ranges::find(agreed, change.team(), &AgreedChange::team);
  auto earlier = at == agreed.end() ? AgreedChange{} : *at;
  earlier.set_team(change.team());
  decision<event> result;
  if (!message.preview())
    *result.events.emplace_back().mutable_division()->mutable_agreed() = change;
  return std::move(result.answer_with(earlier));
}

} // namespace touchline::actors
