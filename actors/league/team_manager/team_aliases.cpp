// Names under which teams stand in files.
#include "actors/league/team_manager/entered_cups.hpp"
#include "actors/league/team_manager/team_index.hpp"
#include "actors/league/team_manager/team_manager.hpp"
#include "actors/league/team_manager/team_phrases.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

using event = TeamManagerEvent;
using state = TeamManagerState;

TeamNames names_of(const TeamEntry& x) {
  TeamNames result;
  result.set_team(x.team());
  result.set_name(x.name());
  *result.mutable_aliases() = x.aliases();
  result.set_former(x.relegated());
  return result;
}

/// The other team of the pyramid that has a name, by itself or in files.
const TeamEntry* owner_of(const state& now, const std::string& name, const std::string& but) {
  auto at = std::ranges::find_if(now.teams(), [&](auto& x) {
    return x.team() != but && !x.relegated()
           && (x.name() == name || std::ranges::count(x.aliases(), name) > 0);
  });
  return at == now.teams().end() ? nullptr : &*at;
}

} // namespace

decided<event> team_manager::decide(const state& now, const TeamAlias& message, const header&) {
  const auto* team = find_team(now, message.team());
  if (!team || !is_team_of(now, *team, message.league()))
    return refuse(NOT_FOUND, team_phrases::not_in_division(message.team(), message.league()));
  auto entry = *team;
  for (auto& name : message.remove())
    entry.mutable_aliases()->erase(
      std::remove(entry.mutable_aliases()->begin(), entry.mutable_aliases()->end(), name),
      entry.mutable_aliases()->end());
  const auto kept = static_cast<size_t>(entry.aliases_size());
  constexpr field_name alias{"team.alias-name", "The alternative name"};
  for (auto& name : message.add()) {
    if (auto wrong = check_name(alias, name))
      return refuse(INVALID_ARGUMENT, *wrong);
    if (const auto* other = owner_of(now, name, entry.team()))
      return refuse(ALREADY_EXISTS,
                    phrase("team.alias-taken", "The name \"{name}\" is already used for {team}.",
                           {{"name", excerpt(name)}, {"team", other->name()}}));
    if (name != entry.name() && std::ranges::count(entry.aliases(), name) == 0)
      entry.add_aliases(name);
  }
  if (auto wrong
      = check_alias_room(entry.name(), kept, static_cast<size_t>(entry.aliases_size()) - kept))
    return refuse(INVALID_ARGUMENT, *wrong);
  decision<event> result;
  result.answer_with(names_of(entry));
  if (entry.SerializeAsString() == team->SerializeAsString())
    return result;
  event fact;
  *fact.mutable_updated() = std::move(entry);
  return std::move(result.record(std::move(fact)));
}

decided<event> team_manager::decide(const state& now, const AliasList& message, const header&) {
  Aliases reply;
  reply.set_league(message.league());
  for (const auto* x : teams_of_competition(now, message.league()))
    *reply.add_teams() = names_of(*x);
  return decision<event>{}.answer_with(reply);
}

} // namespace touchline::actors
