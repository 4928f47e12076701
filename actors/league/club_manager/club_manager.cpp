#include "actors/league/club_manager/club_manager.hpp"

#include "actors/league/task_replies.hpp"
#include "actors/league/team_groups.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/account_name.hpp"

#include <unordered_map>
#include <unordered_set>

namespace touchline::actors {

namespace {

using event = ClubManagerEvent;
using clubs = team_groups<Club, &Club::club, event>;

clubs clubs_of(const ClubManagerState& present) {
  return {present.clubs(), "club"};
}

void change_list(text_list& list, const text_list& removed, const text_list& added) {
  remove_all(list, removed);
  for (const auto& x : added)
    if (std::ranges::count(list, x) == 0)
      *list.Add() = x;
}

phrase too_many_officials() {
  return phrase("club.too-many-officials", "A club can have at most {limit} officials.",
                {{"limit", max_club_officials}});
}

std::optional<phrase> check_officials(const ClubUpdate& message, const Club& changed) {
  for (const auto& account : message.add_officials())
    if (check_account(account) || tenant_of_account(account) != message.pyramid())
      return phrase("club.foreign-account",
                    "The account \"{account}\" does not belong to this league.",
                    {{"account", excerpt(account)}});
  if (changed.officials_size() > max_club_officials)
    return too_many_officials();
  return std::nullopt;
}

/// Tells new officials their club's teams, and all of its officials when those have changed.
decided<event> tell_officials(const ClubManagerState& present, const std::string& pyramid,
                              decided<event> made) {
  if (!made)
    return made;
  for (const auto& change : made->events) {
    const auto& club = change.saved();
    const auto at = std::ranges::find(present.clubs(), club.club(), &Club::club);
    const auto& before = at == present.clubs().end() ? Club::default_instance() : *at;
    const auto has_same_teams = std::ranges::equal(before.teams(), club.teams());
    for (const auto& account : club.officials()) {
      if (has_same_teams && std::ranges::count(before.officials(), account) > 0)
        continue;
      InfoClubTeams info;
      info.set_pyramid(pyramid);
      info.set_account(account);
      info.set_club_name(club.name());
      *info.mutable_teams() = club.teams();
      made->send(std::move(info));
    }
  }
  return made;
}

/// Has the league review promotion for the teams that gain or lose a club mate.
decided<event> review_clubs(const ClubManagerState& present, const std::string& pyramid,
                            const header& head, decided<event> made) {
  if (!made || !head.allows(4))
    return made;
  PromotionReview review;
  review.set_pyramid(pyramid);
  for (const auto& change : made->events) {
    const auto& key = change.has_saved() ? change.saved().club() : change.removed().club();
    const auto at = std::ranges::find(present.clubs(), key, &Club::club);
    const auto& before = at == present.clubs().end() ? Club::default_instance() : *at;
    for (const auto* club : {&before, &change.saved()})
      if (club->teams_size() > 1 && !std::ranges::equal(before.teams(), change.saved().teams()))
        review.mutable_teams()->MergeFrom(club->teams());
  }
  if (!review.teams().empty())
    made->send(std::move(review));
  return made;
}

PromotionReview with_clubs(const ClubManagerState& present, const PromotionFacts& facts) {
  std::unordered_set<std::string> ids;
  for (const auto& x : facts.seasons())
    for (const auto& team : x.outcome().summary().teams())
      ids.insert(team_id(facts.pyramid(), x.outcome().summary().league(), team.team()));
  PromotionReview review;
  review.set_pyramid(facts.pyramid());
  *review.mutable_facts() = facts;
  for (const auto& club : present.clubs())
    if (std::ranges::count_if(club.teams(), [&ids](const auto& id) { return ids.contains(id); })
        > 1)
      *review.mutable_facts()->add_clubs()->mutable_teams() = club.teams();
  return review;
}

} // namespace

decided<event> club_manager::decide(const state& present, const ClubCreate& message,
                                    const header& head) {
  const auto key = clubs_of(present).new_key(message.club(), message.name(), max_clubs);
  if (!key)
    return tl::unexpected{key.error()};
  Club club;
  club.set_club(*key);
  club.set_name(message.name());
  *club.mutable_teams() = message.teams();
  club.set_revision(present.removed_revision());
  return review_clubs(
    present, message.pyramid(), head,
    tell_officials(present, message.pyramid(), clubs_of(present).save(std::move(club))));
}

decided<event> club_manager::decide(const state& present, const ClubUpdate& message,
                                    const header& head) {
  auto club = clubs_of(present).find(message.club(), message);
  if (!club)
    return tl::unexpected{club.error()};
  for (const auto* ids : {&message.add_teams(), &message.remove_teams()})
    if (auto wrong = check_team_ids(*ids))
      return refuse(INVALID_ARGUMENT, *wrong);
  if (!message.name().empty())
    club->set_name(message.name());
  change_list(*club->mutable_teams(), message.remove_teams(), message.add_teams());
  if (message.add_officials_size() > max_club_officials)
    return refuse(INVALID_ARGUMENT, too_many_officials());
  change_list(*club->mutable_officials(), message.remove_officials(), message.add_officials());
  if (auto wrong = check_officials(message, *club))
    return refuse(INVALID_ARGUMENT, *wrong);
  return review_clubs(
    present, message.pyramid(), head,
    tell_officials(present, message.pyramid(), clubs_of(present).save(std::move(*club))));
}

decided<event> club_manager::decide(const state& present, const ClubRemove& message,
                                    const header& head) {
  return review_clubs(present, message.pyramid(), head,
                      clubs_of(present).find(message.club(), message).and_then(clubs::remove));
}

decided<event> club_manager::decide(const state& present, const ClubList& message, const header&) {
  const std::unordered_set<std::string_view> teams{message.teams().begin(), message.teams().end()};
  Clubs reply;
  for (const auto& x : present.clubs())
    if (teams.empty()
        || std::ranges::any_of(x.teams(), [&teams](const auto& id) { return teams.contains(id); }))
      *reply.add_clubs() = x;
  return decision<event>{}.answer_with(reply);
}

decided<event> club_manager::decide(const state& present, const ClubDirectoryGet& message,
                                    const header&) {
  std::unordered_map<std::string_view, const Club*> owners;
  for (const auto& club : present.clubs())
    for (const auto& id : club.teams())
      owners[id] = &club;
  auto reply = message.directory();
  std::unordered_set<std::string_view> listed;
  for (const auto& team : message.directory().teams())
    listed.insert(team.team());
  for (const auto& team : message.directory().teams())
    if (const auto at = owners.find(team.team()); reply.partial() && at != owners.end())
      for (const auto& id : at->second->teams())
        if (listed.insert(id).second)
          reply.add_teams()->set_team(id);
  for (auto& team : *reply.mutable_teams())
    if (const auto at = owners.find(team.team()); at != owners.end()) {
      team.set_club(at->second->club());
      team.set_club_name(at->second->name());
    }
  return decision<event>{}.answer_with(reply);
}

decided<event> club_manager::decide(const state& present, const InfoTeamCarried& message,
                                    const header&) {
  return tell_officials(
    present, message.pyramid(),
    clubs_of(present).rename_team(team_id(message.pyramid(), message.league(), message.team()),
                                  message.to_team()));
}

decided<event> club_manager::decide(const state& present, const InfoAccountDeleted& message,
                                    const header&) {
  decision<event> result;
  for (const auto& club : present.clubs()) {
    if (std::ranges::count(club.officials(), message.account()) == 0)
      continue;
    auto& rest = *result.events.emplace_back().mutable_saved() = club;
    auto& officials = *rest.mutable_officials();
    officials.erase(std::ranges::find(officials, message.account()));
    rest.set_revision(club.revision() + 1);
  }
  return result;
}

void club_manager::apply(state& present, const event& change) {
  present.set_removed_revision(
    clubs::apply(*present.mutable_clubs(), present.removed_revision(), change));
}

decided<event> club_manager::decide(const state& present, const ClubSurvey& message,
                                    const header& head) {
  if (message.has_facts())
    return decision<event>{}.send(with_clubs(present, message.facts()));
  PyramidReport report;
  *report.mutable_clubs()->mutable_clubs() = present.clubs();
  return answer_task<event>({}, head, message.pyramid(), std::move(report));
}

} // namespace touchline::actors
