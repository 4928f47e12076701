#include "server/decisions/decision_query.hpp"

#include "actors/league/club_manager/club_manager.hpp"
#include "actors/league/decisions/decision_plan.hpp"
#include "actors/league/fixture_manager/departures.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/season_rules.hpp"
#include "actors/league/team_manager/team_index.hpp"
#include "actors/league/team_manager/team_manager.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/runtime/text.hpp"
#include "server/decisions/decision_draft.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

std::optional<refusal> find_leaving_teams(decision_draft& draft) {
  if (draft.asked.kind() == DecisionPlan::MERGES)
    return find_merged_teams(draft);
  const auto team = find_present_team(draft, draft.asked.team());
  if (!team)
    return team.error();
  draft.reply.mutable_plan()->set_team((*team)->team());
  draft.reply.mutable_plan()->set_name((*team)->name());
  draft.leaving.push_back(leaving_of(draft, **team));
  return draft.asked.kind() == DecisionPlan::ENTRY_CANCELLED ? find_cancelled_entry(draft)
                                                             : plan_last_season(draft);
}

/// Decides whether the teams change now, or when the next season starts.
void choose_timing(decision_draft& draft) {
  const auto kind = draft.asked.kind();
  auto plays = false;
  auto is_over = false;
  for (const auto& x : draft.leaving) {
    plays = plays || !x.season.empty();
    for (const auto& side : {x, x.into ? leaving_of(draft, *x.into) : x})
      is_over
        = is_over
          || (!side.season.empty() && draft.league.season(side.league, side.season).completed());
  }
  const auto is_fixed
    = !plays || draft.asked.from_last_season() || (is_over && kind == DecisionPlan::MERGES);
  const auto usual = is_over && kind != DecisionPlan::EXPELLED && !draft.asked.from_last_season();
  draft.reply.set_asks_when(!is_fixed);
  draft.reply.mutable_plan()->set_from_next_season(
    !is_fixed && draft.asked.has_from_next_season() ? draft.asked.from_next_season() : usual);
}

std::optional<refusal> plan_decision(decision_draft& draft) {
  if (auto wrong = find_leaving_teams(draft))
    return wrong;
  choose_timing(draft);
  auto before = draft.league;
  for (const auto& team : draft.leaving)
    if (auto wrong = plan_competitions(draft, team))
      return wrong;
  if (auto wrong = plan_merger(draft))
    return wrong;
  note_promotion(draft, before);
  const auto owes_money = plan_money(draft);
  if (!owes_money)
    return owes_money.error();
  plan_entries(draft);
  if (auto wrong = plan_people(draft, *owes_money))
    return wrong;
  if (draft.reply.plan().steps().empty())
    return refusal{CONFLICT, phrase("decision.nothing-to-do",
                                    "{team} have already left all of their competitions.",
                                    {{"team", draft.reply.plan().name()}})};
  return actors::check_decision_plan(draft.pyramid(), draft.reply.plan());
}

query_result<TeamDecisionPreview> preview_team_decision(const TeamDecisionPreview& asked,
                                                        const league_query& query) {
  if (auto wrong = actors::check_decision(asked.reason(), {}))
    return query.invalid("reason", *wrong);
  decision_draft draft{asked, query, league_copy{query.access}};
  draft.teams = draft.league.read<actors::team_manager>(asked.pyramid());
  draft.clubs = draft.league.read<actors::club_manager>(asked.pyramid()).clubs();
  draft.reply.mutable_plan()->set_kind(asked.kind());
  draft.reply.mutable_plan()->set_reason(asked.reason());
  const auto wrong = plan_decision(draft);
  if (const auto& failure = draft.league.failure(); failure || wrong)
    return tl::unexpected{failure ? *failure : *wrong};
  std::ranges::stable_sort(*draft.reply.mutable_notes(), {}, &decision_note::area);
  return std::move(draft.reply);
}

} // namespace

const Club* decision_draft::club_of(const std::string& team) const {
  const auto at = std::ranges::find_if(
    clubs, [&team](const Club& x) { return std::ranges::contains(x.teams(), team); });
  return at == clubs.end() ? nullptr : &*at;
}

std::string current_season_of(const actors::TeamManagerState& teams, const std::string& league) {
  const auto at = teams.seasons().find(league);
  return at == teams.seasons().end() ? std::string{} : at->second;
}

bool plays_in_season(const actors::FixtureManagerState& season, const std::string& team) {
  return actors::index_of_team(season.teams(), team) && !is_expelled(season.rules(), team)
         && !actors::has_departed(season.rules(), team);
}

tl::expected<const actors::TeamEntry*, refusal> find_present_team(const decision_draft& draft,
                                                                  const std::string& key) {
  const auto* team = actors::find_team(draft.teams, key);
  if (!team)
    return refuse(NOT_FOUND, phrase("decision.no-such-team", "This league has no team \"{team}\".",
                                    {{"team", excerpt(key)}}));
  // A division without a league above it marks its last teams as former ones when it ends.
  if (team->relegated()
      && (team->guest() || team->left_after() != current_season_of(draft.teams, team->league())))
    return refuse(CONFLICT, phrase("decision.team-has-left", "{team} have already left the league.",
                                   {{"team", team->name()}}));
  return team;
}

leaving_team leaving_of(decision_draft& draft, const actors::TeamEntry& team) {
  leaving_team out{team};
  if (auto season = current_season_of(draft.teams, team.league());
      !team.guest() && !season.empty()
      && plays_in_season(draft.league.season(team.league(), season), team.team())) {
    out.league = team.league();
    out.season = std::move(season);
  }
  return out;
}

void add_decision_query(application& app) {
  add_league_query<TeamDecisionPreview>(app, preview_team_decision, league_pool);
}

} // namespace touchline::server
