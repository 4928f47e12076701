// What a merger does to the teams that continue, and to the clubs.
#include "actors/league/club_manager/club_manager.hpp"
#include "actors/league/decisions/step_calls.hpp"
#include "actors/league/team_manager/team_index.hpp"
#include "actors/league/team_manager/team_manager.hpp"
#include "messages/runtime/text.hpp"
#include "server/decisions/decision_draft.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

/// The team pairs of one merger.
constexpr int max_merged_teams = 32;

struct club_pair {
  const Club* absorbed = nullptr;
  const Club* continuing = nullptr;
};

tl::expected<const Club*, refusal> find_merged_club(const decision_draft& draft,
                                                    const std::string& key) {
  const auto at = std::ranges::find(draft.clubs, key, &Club::club);
  if (at == draft.clubs.end())
    return refuse(NOT_FOUND, phrase("decision.no-such-club", "This league has no club \"{club}\".",
                                    {{"club", excerpt(key)}}));
  return &*at;
}

bool is_absorbed(const decision_draft& draft, const std::string& team) {
  return std::ranges::any_of(draft.leaving,
                             [&team](const leaving_team& x) { return x.entry.team() == team; });
}

/// A club whose last team is absorbed merges with the other team's club.
club_pair clubs_of_merger(const decision_draft& draft) {
  if (!draft.asked.club().empty())
    return {*find_merged_club(draft, draft.asked.club()),
            *find_merged_club(draft, draft.asked.to_club())};
  const auto& first = draft.leaving.front();
  const club_pair clubs{draft.club_of(first.entry.team()), draft.club_of(first.into->team())};
  const auto goes_on = [&draft](const std::string& key) {
    const auto* team = actors::find_team(draft.teams, key);
    return (!team || !team->relegated()) && !is_absorbed(draft, key);
  };
  if (!clubs.absorbed || clubs.absorbed == clubs.continuing
      || std::ranges::any_of(clubs.absorbed->teams(), goes_on))
    return {};
  return clubs;
}

std::optional<refusal> rename_merged_team(decision_draft& draft, const actors::TeamEntry& team,
                                          const std::string& name) {
  if (name.empty() || name == team.name()) {
    draft.note(decision_note::COMPETITIONS,
               phrase("decision.continues", "{team} keep their name, results and fixtures.",
                      {{"team", team.name()}}));
    return std::nullopt;
  }
  TeamUpdate update;
  update.set_league(team.league());
  update.set_team(team.team());
  update.set_name(name);
  if (const auto tried = draft.league.apply<actors::team_manager>(draft.pyramid(), update); !tried)
    return tried.error();
  const auto place = leaving_of(draft, team);
  const auto is_later = draft.is_next_season() && !place.season.empty();
  draft.note(decision_note::COMPETITIONS,
             phrase("decision.renamed",
                    "{team} play as {name} {later, select, true {from next season} other {from "
                    "now on, and keep their results and fixtures}}.",
                    {{"team", team.name()}, {"name", name}, {"later", is_later}}));
  if (is_later) {
    auto& step = *draft.add_step().mutable_agreement();
    step.set_league(place.league);
    step.set_season(place.season);
    step.mutable_change()->set_team(team.team());
    step.mutable_change()->set_name(name);
    return std::nullopt;
  }
  auto& step = *draft.add_step().mutable_renaming();
  step.set_league(team.league());
  step.set_team(team.team());
  step.set_name(name);
  step.set_earlier_name(team.name());
  return std::nullopt;
}

bool is_agreed_to_leave(decision_draft& draft, const leaving_team& team) {
  if (team.season.empty())
    return false;
  return std::ranges::any_of(
    draft.league.season(team.league, team.season).division().agreed(),
    [&team](const AgreedChange& x) { return x.team() == team.entry.team() && x.leaves(); });
}

std::optional<refusal> try_club_update(decision_draft& draft, const ClubUpdate& update) {
  const auto tried = draft.league.apply<actors::club_manager>(draft.pyramid(), update);
  return tried ? std::nullopt : std::optional{tried.error()};
}

std::optional<refusal> move_to_club(decision_draft& draft, const DecisionStep::ClubMove& move) {
  *draft.add_step().mutable_club_move() = move;
  ClubUpdate update;
  update.set_pyramid(draft.pyramid());
  update.set_club(move.club());
  *update.mutable_add_teams() = move.teams();
  *update.mutable_add_officials() = move.officials();
  return try_club_update(draft, update);
}

/// A team without matches to play stays out of the merged club, where it could bar a promotion.
bool joins_merged_club(decision_draft& draft, const std::string& key) {
  const auto at = std::ranges::find_if(
    draft.leaving, [&key](const leaving_team& x) { return x.entry.team() == key; });
  return at == draft.leaving.end() || at->season.empty()
         || !draft.league.season(at->league, at->season).completed();
}

void note_joining_teams(decision_draft& draft, const std::vector<std::string>& names,
                        const std::string& club) {
  draft.note(decision_note::CLUBS,
             phrase("decision.teams-join", "{teams, list} continue as part of {club}.",
                    {{"teams", names}, {"club", club}}));
}

std::optional<refusal> merge_clubs(decision_draft& draft, const Club& absorbed,
                                   const Club& continuing) {
  DecisionStep::ClubMove move;
  move.set_club(continuing.club());
  move.set_from_club(absorbed.club());
  *move.mutable_officials() = absorbed.officials();
  std::vector<std::string> names;
  for (const auto& key : absorbed.teams()) {
    if (joins_merged_club(draft, key))
      move.add_teams(key);
    if (const auto* team = actors::find_team(draft.teams, key);
        team && !team->relegated() && !is_absorbed(draft, key))
      names.push_back(team->name());
  }
  if (auto wrong = move_to_club(draft, move))
    return wrong;
  draft.add_step().mutable_club_removal()->set_club(absorbed.club());
  ClubRemove removal;
  removal.set_club(absorbed.club());
  if (const auto tried = draft.league.apply<actors::club_manager>(draft.pyramid(), removal); !tried)
    return tried.error();
  const auto& name = draft.asked.club_name().empty() ? continuing.name() : draft.asked.club_name();
  draft.note(
    decision_note::CLUBS,
    phrase("decision.clubs-merge",
           "The clubs {absorbed} and {continuing} become one club, {name}, from today.",
           {{"absorbed", absorbed.name()}, {"continuing", continuing.name()}, {"name", name}}));
  if (!names.empty())
    note_joining_teams(draft, names, name);
  if (name == continuing.name())
    return std::nullopt;
  auto& step = *draft.add_step().mutable_renaming();
  step.set_club(continuing.club());
  step.set_name(name);
  step.set_earlier_name(continuing.name());
  ClubUpdate update;
  update.set_pyramid(draft.pyramid());
  update.set_club(continuing.club());
  update.set_name(name);
  return try_club_update(draft, update);
}

std::optional<refusal> check_merger_request(const decision_draft& draft) {
  const auto& asked = draft.asked;
  std::set<std::string> keys;
  for (const auto& x : asked.merged_teams())
    keys.insert({x.team(), x.to_team()});
  const auto has_clubs = !asked.club().empty() || !asked.to_club().empty();
  if (keys.size() != 2 * static_cast<size_t>(asked.merged_teams_size())
      || (has_clubs ? asked.club() == asked.to_club() : keys.empty()))
    return refusal{INVALID_ARGUMENT, phrase("decision.choose-two",
                                            "Choose two different clubs or teams. A team can be "
                                            "part of only one merger at a time.")};
  if (asked.merged_teams_size() > max_merged_teams)
    return refusal{TOO_LARGE, phrase("decision.too-many-teams",
                                     "At most {limit} pairs of teams can merge at once.",
                                     {{"limit", max_merged_teams}})};
  if (has_clubs)
    for (const auto& key : {asked.club(), asked.to_club()})
      if (const auto club = find_merged_club(draft, key); !club)
        return club.error();
  return std::nullopt;
}

} // namespace

std::optional<refusal> find_merged_teams(decision_draft& draft) {
  if (auto wrong = check_merger_request(draft))
    return wrong;
  for (const auto& x : draft.asked.merged_teams()) {
    const auto absorbed = find_present_team(draft, x.team());
    const auto continuing = find_present_team(draft, x.to_team());
    if (!absorbed || !continuing)
      return absorbed ? continuing.error() : absorbed.error();
    draft.leaving.push_back(leaving_of(draft, **absorbed));
    draft.leaving.back().into = *continuing;
    const auto staying = leaving_of(draft, **continuing);
    if (is_agreed_to_leave(draft, staying)
        || (staying.season.empty() && !draft.leaving.back().season.empty()))
      return refusal{CONFLICT,
                     phrase("decision.cannot-continue",
                            "{team} have left their division or have none, so they cannot "
                            "be the team that continues. Choose the other team.",
                            {{"team", (*continuing)->name()}})};
  }
  auto& plan = *draft.reply.mutable_plan();
  if (!draft.leaving.empty()) {
    plan.set_team(draft.leaving.front().entry.team());
    plan.set_name(draft.leaving.front().entry.name());
    plan.set_other_name(draft.leaving.front().into->name());
  }
  if (!draft.asked.club().empty()) {
    const auto clubs = clubs_of_merger(draft);
    plan.set_name(clubs.absorbed->name());
    plan.set_other_name(clubs.continuing->name());
  }
  return std::nullopt;
}

std::optional<refusal> plan_merger(decision_draft& draft) {
  if (draft.asked.kind() != DecisionPlan::MERGES)
    return std::nullopt;
  for (size_t i = 0; i < draft.leaving.size(); ++i)
    if (auto wrong = rename_merged_team(draft, *draft.leaving[i].into,
                                        draft.asked.merged_teams(static_cast<int>(i)).name()))
      return wrong;
  const auto [absorbed, continuing] = clubs_of_merger(draft);
  if (!absorbed)
    return std::nullopt;
  if (continuing)
    return merge_clubs(draft, *absorbed, *continuing);
  const auto& team = *draft.leaving.front().into;
  DecisionStep::ClubMove move;
  move.set_club(absorbed->club());
  move.add_teams(team.team());
  note_joining_teams(draft, {team.name()}, absorbed->name());
  return move_to_club(draft, move);
}

} // namespace touchline::server
