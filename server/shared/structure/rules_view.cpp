#include "server/shared/structure/rules_view.hpp"

#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/parallel_divisions.hpp"
#include "actors/league/site/site.pb.h"
#include "actors/league/team_manager/youth_teams.hpp"
#include "server/shared/structure/league_view.hpp"

namespace touchline::server {

namespace {

constexpr view<RulesRow> rules_view{"league-rules", league_group};

/// Long lists get a row for each item, because the size of a row is limited. An item's key does not
/// depend on the others, so a change between two pages cannot make a reader miss it.
RulesRow& add_rules_row(rows<RulesRow>& to, view_key key) {
  to.push_back({std::move(key), {}});
  return to.back().value;
}

rows<RulesRow> pyramid_rules(const std::string& key, const actors::PyramidState& state) {
  rows<RulesRow> out;
  *add_rules_row(out, "league").mutable_league() = actors::league_of(state, key);
  return out;
}

rows<RulesRow> team_manager_rules(const std::string&, const actors::TeamManagerState& state) {
  rows<RulesRow> out;
  *add_rules_row(out, "rules").mutable_rules() = state.rules();
  auto youth = actors::youth_competitions(state);
  for (const auto& team : youth.adult_teams())
    add_rules_row(out, {"adult", team}).mutable_youth()->add_adult_teams(team);
  youth.clear_adult_teams();
  *add_rules_row(out, "youth").mutable_youth() = std::move(youth);
  for (const auto& team : state.carried())
    *add_rules_row(out, {"carried", team.team()}).add_carried() = team;
  for (const auto& team : state.teams())
    if (team.relegated())
      add_rules_row(out, {"left", team.team()}).add_left(team.team());
  return out;
}

rows<RulesRow> site_rules(const std::string&, const actors::SiteState& state) {
  rows<RulesRow> out;
  auto& people = *add_rules_row(out, "people").mutable_people();
  people.set_shown(state.look().people());
  people.set_youth_names(state.look().youth_names());
  *people.mutable_struck() = state.struck();
  for (const auto& person : state.hidden())
    *add_rules_row(out, {"hidden", person.person()}).mutable_people()->add_hidden() = person;
  return out;
}

rows<RulesRow> unknown_rules(const std::string&) {
  rows<RulesRow> out;
  add_rules_row(out, "incomplete").set_incomplete(true);
  return out;
}

} // namespace

void add_rules_view(application& app) {
  // Without the league's divisions, `choice_for` assumes the strictest choice for its play-offs.
  app.view(rules_view, "pyramid", pyramid_rules);
  app.view(rules_view, "team-manager", team_manager_rules, {.if_unreadable = unknown_rules});
  app.view(rules_view, "site", site_rules, {.if_unreadable = unknown_rules});
}

tl::expected<RulesRow, refusal> read_league_rules(view_reader& views, const std::string& pyramid) {
  RulesRow out;
  const auto merge = [&out](const RulesRow& row) {
    out.MergeFrom(row);
    return true;
  };
  return views.each(rules_view, {.prefix = pyramid, .limit = max_page_rows}, merge).map([&out] {
    return std::move(out);
  });
}

publication publication_of(const RulesRow& all, bool chose_names_earlier) {
  publication out{actors::with_shared_play_offs(all.rules().disclosure(), all.league()),
                  all.people()};
  if (!all.youth().competitions().empty() && all.people().shown() != NO_NAMES
      && !all.people().youth_names() && !chose_names_earlier)
    out.youth.league = std::make_shared<const YouthCompetitions>(all.youth());
  return out;
}

} // namespace touchline::server
