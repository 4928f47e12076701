#include "actors/league/entries/entry_plan.hpp"

#include "actors/league/club_manager/club_manager.hpp"
#include "actors/league/entries/entry_rules.hpp"
#include "actors/league/league_values.hpp"
#include "league/names/team_names.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

std::optional<refusal> choose_entry_team(entry_plan& plan, bool is_same_team, bool is_cup,
                                         const reply_of<TeamDirectoryGet>& directory) {
  const auto& teams = directory.teams();
  const auto name = plan.team.name();
  const auto known
    = std::ranges::find_if(teams, [&name](const auto& x) { return is_same_name(x.name(), name); });
  if (known == teams.end()) {
    if (is_same_team)
      return refusal{NOT_FOUND, phrase("entries.no-such-team",
                                       "The league has never had a team called {team}. Check the "
                                       "name, or approve it as a new team.",
                                       {{"team", name}})};
    // A renamed team keeps its key.
    const auto stem = league::team_key(name);
    auto key = stem;
    for (int n = 2; std::ranges::any_of(teams, [&key](const auto& x) { return x.team() == key; });
         ++n)
      key = stem + '-' + std::to_string(n);
    plan.team.set_team(key);
    return std::nullopt;
  }
  if (!is_same_team)
    return refusal{ALREADY_EXISTS, phrase("entries.name-taken",
                                          "The league has, or once had, a team called {team}. "
                                          "Change the name, or confirm that this is the same team.",
                                          {{"team", known->name()}})};
  if (!is_cup && !known->left() && !known->guest())
    return refusal{
      CONFLICT,
      phrase("entries.already-playing",
             "{team} already play in the league. Reject the application, or change the name.",
             {{"team", known->name()}})};
  plan.team.set_team(known->team());
  plan.team.set_name(known->name());
  plan.creates_team = !is_cup || known->left();
  return std::nullopt;
}

std::optional<refusal> choose_entry_club(entry_plan& plan, const EntryApprove& approval,
                                         const Clubs& all) {
  const auto& clubs = all.clubs();
  auto club = std::ranges::find_if(clubs, [&](const Club& x) {
    return approval.same_team() && std::ranges::count(x.teams(), plan.team.team()) > 0;
  });
  if (club == clubs.end() && approval.club().empty())
    return std::nullopt;
  if (club == clubs.end())
    club = std::ranges::find(clubs, approval.club(), &Club::club);
  if (club == clubs.end())
    return refusal{
      NOT_FOUND, phrase("entries.no-such-club", "This club does not exist. Choose another club.")};
  if (club->teams_size() >= max_listed_team_ids
      || (!approval.without_account() && club->officials_size() >= max_club_officials))
    return refusal{
      CONFLICT,
      phrase(
        "entries.club-full",
        "{club} has reached its limit of teams or officials. Remove one, or choose another club.",
        {{"club", club->name()}})};
  plan.club = *club;
  return std::nullopt;
}

} // namespace

tl::expected<entry_plan, refusal> plan_entry(const EntryApplication& entry, const EntryTerms& terms,
                                             const EntryApprove& approval,
                                             const reply_of<TeamDirectoryGet>& directory,
                                             const Clubs& clubs) {
  const auto is_cup = terms.kind() == EntryTerms::CUP;
  entry_plan plan;
  plan.team.set_league(is_cup || approval.league().empty() ? terms.league() : approval.league());
  plan.team.set_name(approval.name().empty() ? entry.team_name() : approval.name());
  plan.team.set_stadium(entry.stadium());
  plan.club.set_name(approval.club_name().empty() ? entry.club_name() : approval.club_name());
  for (const auto& wrong : {check_name(field_names::team_name, plan.team.name()),
                            check_entry_competition(entry.pyramid(), plan.team.league())})
    if (wrong)
      return refuse(INVALID_ARGUMENT, *wrong);
  if (auto why = choose_entry_team(plan, approval.same_team(), is_cup, directory))
    return tl::unexpected{*why};
  if (auto why = choose_entry_club(plan, approval, clubs))
    return tl::unexpected{*why};
  return plan;
}

tl::expected<CupUpdate, refusal> cup_with_entry(const Cup& cup, const TeamCreate& team,
                                                const EntryApprove& approval) {
  CupUpdate update;
  update.set_league(cup.league());
  update.set_season(cup.season());
  update.set_revision(cup.revision());
  update.set_confirm(approval.confirm());
  auto& teams = *update.mutable_teams() = cup.teams();
  if (std::ranges::count(cup.teams(), team.team(), &TeamRef::team) > 0)
    return update;
  const auto replaced = std::ranges::find(teams, approval.replaces(), &TeamRef::team);
  if (replaced == teams.end() && !approval.replaces().empty())
    return refuse(
      NOT_FOUND,
      phrase("entries.nothing-to-replace",
             "The team that you want to replace is not in this cup. Choose another team."));
  auto& added = replaced == teams.end() ? *teams.Add() : *replaced;
  added.Clear();
  added.set_team(team.team());
  added.set_name(team.name());
  return update;
}

} // namespace touchline::actors
