#include "actors/club_manager/club_manager.hpp"

#include "actors/team_groups.hpp"

namespace touchline::actors {

namespace {

using event = ClubManagerEvent;
using clubs = team_groups<Club, &Club::club, event>;

clubs clubs_of(const ClubManagerState& present) {
  return {present.clubs(), "club"};
}

} // namespace

decided<event> club_manager::decide(const state& present, const ClubCreate& message,
                                    const header&) {
  const auto key = clubs_of(present).new_key(message.club(), message.name(), max_clubs);
  if (!key)
    return tl::unexpected{key.error()};
  Club club;
  club.set_club(*key);
  club.set_name(message.name());
  *club.mutable_teams() = message.teams();
  club.set_revision(present.removed_revision());
  return clubs_of(present).save(std::move(club));
}

decided<event> club_manager::decide(const state& present, const ClubUpdate& message,
                                    const header&) {
  auto club = clubs_of(present).find(message.club(), message);
  if (!club)
    return tl::unexpected{club.error()};
  for (const auto* ids : {&message.add_teams(), &message.remove_teams()})
    if (auto wrong = check_team_ids(*ids))
      return refuse(INVALID_ARGUMENT, *wrong);
  if (!message.name().empty())
    club->set_name(message.name());
  remove_team_ids(*club->mutable_teams(), message.remove_teams());
  auto added = message.add_teams();
  remove_team_ids(added, club->teams());
  club->mutable_teams()->MergeFrom(added);
  return clubs_of(present).save(std::move(*club));
}

decided<event> club_manager::decide(const state& present, const ClubRemove& message,
                                    const header&) {
  return clubs_of(present).find(message.club(), message).and_then(clubs::remove);
}

decided<event> club_manager::decide(const state& present, const ClubList&, const header&) {
  Clubs reply;
  *reply.mutable_clubs() = present.clubs();
  return decision<event>{}.answer_with(reply);
}

void club_manager::apply(state& present, const event& change) {
  present.set_removed_revision(
    clubs::apply(*present.mutable_clubs(), present.removed_revision(), change));
}

} // namespace touchline::actors
