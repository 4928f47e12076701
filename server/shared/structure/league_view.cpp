#include "server/shared/structure/league_view.hpp"

#include "actors/league/club_manager/club_manager.pb.h"
#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/team_manager/team_manager.pb.h"
#include "league/names/team_names.hpp"
#include "messages/league/administration/hosting.hpp"
#include "messages/league/competitions/season_presence.hpp"
#include "messages/league/pyramid.hpp"

namespace touchline::server {

namespace {

LeagueRow& add_league_row(rows<LeagueRow>& to, view_key key) {
  to.push_back({std::move(key), {}});
  return to.back().value;
}

rows<LeagueRow> description_rows(const std::string& key, const actors::PyramidState& state) {
  rows<LeagueRow> out;
  *add_league_row(out, {"structure", "description"}).mutable_description()
    = actors::league_of(state, key);
  return out;
}

rows<LeagueRow> league_team_rows(const std::string&, const actors::TeamManagerState& state) {
  rows<LeagueRow> out;
  *add_league_row(out, {"structure", "disclosure"}).mutable_disclosure()
    = state.rules().disclosure();
  for (const auto& x : state.teams()) {
    if (x.relegated())
      continue;
    auto& team = *add_league_row(out, {"team", x.team()}).mutable_team();
    team.set_team(x.team());
    team.set_name(x.name());
    team.set_league(x.league());
    team.set_words(searchable_words(x.name()) + searchable_words(x.short_name()));
  }
  return out;
}

bool changes_teams_or_rules(const actors::TeamManagerEvent& x) {
  return !(x.has_resized() || x.has_reserved() || x.has_cup_entered() || x.has_cup_removed());
}

rows<LeagueRow> private_league_rows(const std::string&) {
  rows<LeagueRow> out;
  auto& row = add_league_row(out, {"structure", "disclosure"});
  row.mutable_disclosure()->set_audience(OWN_ACCOUNTS);
  return out;
}

rows<LeagueRow> suspended_league_rows(const std::string&) {
  rows<LeagueRow> out;
  add_league_row(out, {"structure", "suspended"}).set_suspended(true);
  return out;
}

rows<LeagueRow> league_hosting_rows(const std::string& key, const LeagueHosting& state) {
  return state.has_suspension() ? suspended_league_rows(key) : rows<LeagueRow>{};
}

rows<LeagueRow> league_club_rows(const std::string&, const actors::ClubManagerState& state) {
  rows<LeagueRow> out;
  for (const auto& club : state.clubs())
    for (const auto& id : club.teams()) {
      auto& row = *add_league_row(out, {"club", id}).mutable_club();
      row.set_team(id);
      row.set_name(club.name());
      row.set_words(searchable_words(club.name()));
    }
  return out;
}

rows<LeagueRow> league_season_rows(const std::string&, const actors::FixtureManagerState& state) {
  rows<LeagueRow> out;
  if (!holds_season(state))
    return out;
  auto& row = *add_league_row(out, {"structure", "season", state.league(), state.season()})
                 .mutable_season();
  row.set_league(state.league());
  row.set_season(state.season());
  row.set_name(state.league_name().empty() ? state.league() : state.league_name());
  auto& rules = *row.mutable_rules();
  rules.set_cup(state.rules().cup());
  rules.set_time_zone(state.rules().time_zone());
  rules.set_promoted(state.rules().promoted());
  rules.set_play_offs(state.rules().play_offs());
  rules.set_relegated(state.rules().relegated());
  if (!state.rules().has_split())
    *rules.mutable_groups() = state.rules().groups();
  return out;
}

bool changes_league_season_rows(const actors::FixtureManagerEvent& x) {
  return x.has_generated() || x.removed() || x.has_league_renamed() || x.has_ruled()
         || x.has_rules_replaced() || x.has_division();
}

} // namespace

std::string_view league_group(std::string_view key) {
  return pyramid_of(key.substr(0, key.find('/')));
}

std::string searchable_words(std::string_view name) {
  std::string out;
  for (const auto& word : league::name_words(name))
    out.append("-").append(word);
  return out;
}

void add_league_view(application& app) {
  app.view(league_view, "pyramid", description_rows);
  app.view(league_view, "team-manager", league_team_rows,
           {.changed_by = changes_teams_or_rules, .if_unreadable = private_league_rows});
  app.view(league_view, "league-hosting", league_hosting_rows,
           {.if_unreadable = suspended_league_rows});
  app.view(league_view, "club-manager", league_club_rows);
  app.view(league_view, "fixture-manager", league_season_rows,
           {.changed_by = changes_league_season_rows});
}

} // namespace touchline::server
