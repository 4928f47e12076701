// What a team decision means for officials and suspended players.
#include "actors/league/team_manager/team_index.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "server/accounts/account_lookups.hpp"
#include "server/decisions/decision_draft.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

const leaving_team* find_leaving(const decision_draft& draft, const std::string& key) {
  const auto at = std::ranges::find_if(
    draft.leaving, [&key](const leaving_team& x) { return x.entry.team() == key; });
  return at == draft.leaving.end() ? nullptr : &*at;
}

/// Whether an official has no team left that plays.
bool loses_last_team(decision_draft& draft, const AccountDetails& official) {
  const auto leaves = [&draft](const std::string& key) {
    const auto* team = find_leaving(draft, key);
    return team && team->leaves_league;
  };
  const auto is_gone = [&](const std::string& key) {
    const auto* team = actors::find_team(draft.teams, key);
    return leaves(key) || (team && team->relegated());
  };
  return std::ranges::any_of(official.teams(), leaves)
         && std::ranges::all_of(official.teams(), is_gone);
}

OfficialChange& add_official_step(decision_draft& draft, const AccountDetails& official,
                                  OfficialChange::Kind kind) {
  auto& step = *draft.add_step().mutable_official();
  step.set_kind(kind);
  step.set_account(official.account());
  return step;
}

/// A team's own account is locked as soon as the team's registration ends.
bool is_locked_with_team(const decision_draft& draft, const AccountDetails& official) {
  const auto is_own = [&](const DecisionStep& x) {
    return x.has_registration()
           && official.account() == draft.pyramid() + '/' + x.registration().team();
  };
  return official.teams_size() == 1 && std::ranges::any_of(draft.reply.plan().steps(), is_own);
}

void plan_lost_access(decision_draft& draft, const std::vector<AccountDetails>& officials,
                      bool owes_money) {
  const auto ends = draft.asked.has_end_access() ? draft.asked.end_access() : !owes_money;
  std::vector<std::string> locked;
  std::vector<std::string> staying;
  for (const auto& x : officials) {
    if (!loses_last_team(draft, x))
      continue;
    const auto has_choice = !is_locked_with_team(draft, x);
    if (has_choice) {
      draft.reply.set_asks_access(true);
      draft.reply.set_end_access(ends);
    }
    if (has_choice && ends)
      add_official_step(draft, x, OfficialChange::END_ACCESS);
    (has_choice && !ends ? staying : locked).push_back(x.name());
  }
  if (!locked.empty())
    draft.note(
      decision_note::PEOPLE,
      phrase("decision.access-ends", "{names, list} can no longer sign in.", {{"names", locked}}));
  if (!staying.empty())
    draft.note(decision_note::PEOPLE,
               phrase("decision.access-stays",
                      "{names, list} can still sign in, to see the team's statement and get "
                      "reminders.",
                      {{"names", staying}}));
}

bool is_club_official(const decision_draft& draft, const std::string& account) {
  return std::ranges::any_of(draft.clubs, [&account](const Club& x) {
    return std::ranges::contains(x.officials(), account);
  });
}

/// A club's officials follow their club. Those of a single team follow the team.
void plan_merged_officials(decision_draft& draft, const std::vector<AccountDetails>& officials) {
  std::set<std::string> moving;
  for (const auto& x : draft.reply.plan().steps())
    moving.insert(x.club_move().officials().begin(), x.club_move().officials().end());
  std::vector<std::string> names;
  for (const auto& official : officials) {
    auto follows = moving.contains(official.account());
    for (const auto& team : draft.leaving)
      if (std::ranges::contains(official.teams(), team.entry.team())
          && !std::ranges::contains(official.teams(), team.into->team())
          && !is_club_official(draft, official.account())) {
        add_official_step(draft, official, OfficialChange::ADD_TEAM).set_team(team.into->team());
        follows = true;
      }
    if (follows)
      names.push_back(official.name());
  }
  // A team's own account is locked when the team leaves the league, unless it has another by then.
  std::ranges::stable_partition(*draft.reply.mutable_plan()->mutable_steps(),
                                &DecisionStep::has_official);
  if (!names.empty())
    draft.note(
      decision_note::PEOPLE,
      phrase("decision.officials-follow",
             "{names, list} can act for the merged {club, select, true {club} other {team}} "
             "from today.",
             {{"names", names}, {"club", !moving.empty()}}));
}

std::optional<refusal> note_suspensions(decision_draft& draft, const leaving_team& team) {
  if (team.season.empty())
    return std::nullopt;
  DeskGet question;
  question.set_league(team.league);
  question.set_season(team.season);
  const auto desk = draft.query.current.ask(question);
  if (!desk)
    return desk.error().code == NOT_FOUND ? std::nullopt : std::optional{desk.error()};
  for (const auto& x : desk->suspensions())
    if (x.team() == team.entry.team() && x.left() > 0)
      draft.note(decision_note::PEOPLE,
                 phrase("decision.suspension-stays",
                        "{player} is suspended for {left, plural, one {# more match} other {# more "
                        "matches}}. What is not served applies at the player's next team.",
                        {{"player", x.name()}, {"left", x.left()}}));
  return std::nullopt;
}

} // namespace

std::optional<refusal> plan_people(decision_draft& draft, bool owes_money) {
  const auto officials = find_club_officials(draft.query.current.views(), draft.pyramid());
  if (!officials)
    return officials.error();
  if (draft.asked.kind() == DecisionPlan::MERGES)
    plan_merged_officials(draft, *officials);
  else if (!draft.is_next_season())
    plan_lost_access(draft, *officials, owes_money);
  for (const auto& team : draft.leaving) {
    if (team.into && team.entry.players() > 0)
      draft.note(decision_note::PEOPLE,
                 phrase("decision.squad-stays",
                        "The players of {team} stay in their squad. Register those who join the "
                        "merged team.",
                        {{"team", team.entry.name()}}));
    if (auto wrong = note_suspensions(draft, team))
      return wrong;
  }
  return std::nullopt;
}

} // namespace touchline::server
