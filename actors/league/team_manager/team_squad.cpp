// How a team changes its squad when the team manager asks.
#include "actors/league/revisions.hpp"
#include "actors/league/team_manager/squad.hpp"
#include "actors/league/team_manager/team.hpp"
#include "actors/league/team_manager/team_phrases.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "messages/league/values.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

using event = TeamEvent;

std::optional<refusal> check_member(const TeamDetails& team, const std::string& key) {
  if (team.team().empty() || team.relegated())
    return refusal{NOT_FOUND, team_phrases::not_in_league(key)};
  return std::nullopt;
}

/// Who wears the number, when nothing keeps him from being changed.
tl::expected<const Player*, refusal> free_player(const TeamDetails& team, const std::string& key,
                                                 uint32_t shirt_number) {
  if (auto wrong = check_member(team, key))
    return tl::unexpected{*wrong};
  const auto* player = find_shirt(team, shirt_number);
  if (!player)
    return refuse(NOT_FOUND, team_phrases::unknown_shirt(team, shirt_number));
  if (!player->transfer().empty())
    return refuse(CONFLICT, team_phrases::in_transfer(*player));
  return player;
}

refusal shirt_taken_by(const TeamDetails& team, const Player& wearer) {
  return {
    ALREADY_EXISTS,
    phrase("squad.shirt-taken",
           "{player} already wears number {number} for {team}. Choose another number.",
           {{"player", wearer.name()}, {"number", wearer.shirt_number()}, {"team", team.name()}})};
}

/// The answer to a message of the squad.
template <class Message>
SquadChanged answer_to(const Message& message) {
  SquadChanged result;
  result.set_league(message.league());
  result.set_team(message.team());
  result.set_command(message.command());
  return result;
}

template <class Message>
decision<event> answer_no(const Message& message, const refusal& why) {
  auto result = answer_to(message);
  result.set_code(static_cast<uint32_t>(why.code));
  result.set_text(why.text);
  result.set_phrase(why.text.json());
  return std::move(decision<event>{}.send(std::move(result)));
}

template <class Message>
decision<event> answer_yes(const Message& message, int change, const Player& player, event fact) {
  auto result = answer_to(message);
  result.set_change(change);
  *result.mutable_player() = player;
  decision<event> yes;
  return std::move(yes.send(std::move(result)).record(std::move(fact)));
}

template <class Message>
std::optional<refusal> check_squad_revision(const TeamDetails& team, const Message& message) {
  if (!is_out_of_date(message, [&] { return squad_revision(team); }))
    return std::nullopt;
  return changed_since_seen(phrase("squad.subject", "{team}'s squad", {{"team", team.name()}}));
}

/// The player with this key, if the team has released them and they have not returned.
const Player* find_released(const TeamDetails& team, const Player& player) {
  const auto& all = team.former_players();
  const auto last = std::find_if(all.rbegin(), all.rend(), [&player](auto& x) {
    return x.player().player() == player.player();
  });
  const auto is_released
    = last != all.rend() && last->transfer().empty() && !has_player(team, player.player());
  return is_released ? &last->player() : nullptr;
}

std::optional<refusal> check_new(const TeamState& now, const SquadAdd& message) {
  const auto& team = now.details();
  if (auto wrong = check_member(team, message.team()))
    return wrong;
  if (taken_places(team) >= message.squad_max())
    return refusal{CONFLICT, team_phrases::squad_full(team)};
  if (const auto* other = find_shirt(team, message.player().shirt_number()))
    return shirt_taken_by(team, *other);
  const auto* released = find_released(team, message.player());
  if (released && is_removed_name(released->name()))
    return refusal{CONFLICT,
                   phrase("player.erased", "This player's details have been erased, so they cannot "
                                           "return to the squad. Register them as a new player.")};
  if (released && released->name() == message.player().name())
    return std::nullopt;
  if (auto wrong = check_given_key(now, message.player().player()))
    return refusal{ALREADY_EXISTS, *wrong};
  return std::nullopt;
}

/// The player as he was, with what the message changes.
Player changed(const Player& before, const PlayerChange& change) {
  auto result = before;
  if (!change.name().empty())
    result.set_name(change.name());
  if (!change.position().empty())
    result.set_position(change.position());
  if (change.shirt_number() != 0)
    result.set_shirt_number(change.shirt_number());
  if (change.has_date_of_birth())
    result.set_date_of_birth(change.date_of_birth());
  if (change.has_wage_minor_units())
    result.set_wage_minor_units(change.wage_minor_units());
  return result;
}

} // namespace

decided<event> team::decide(const state& now, const SquadAdd& message, const header&) {
  if (auto stale = check_squad_revision(now.details(), message))
    return answer_no(message, *stale);
  if (auto wrong = check_new(now, message))
    return answer_no(message, *wrong);
  event fact;
  auto& player = *fact.mutable_player_added() = with_key(now, message.player());
  player.clear_transfer();
  player.set_shirt_number(free_shirt(now.details(), player.shirt_number()));
  return answer_yes(message, 1, player, fact);
}

decided<event> team::decide(const state& now, const SquadUpdate& message, const header&) {
  if (auto stale = check_squad_revision(now.details(), message))
    return answer_no(message, *stale);
  const auto& details = now.details();
  auto before = free_player(details, message.team(), message.shirt_number());
  if (!before)
    return answer_no(message, before.error());
  auto player = changed(**before, message.player());
  if (message.without_position())
    player.clear_position();
  if (auto wrong = check_player(player))
    return answer_no(message, {INVALID_ARGUMENT, *wrong});
  const auto* other = find_shirt(details, player.shirt_number());
  if (other && other != *before)
    return answer_no(message, shirt_taken_by(details, *other));
  event fact;
  fact.mutable_player_updated()->set_shirt_number(message.shirt_number());
  *fact.mutable_player_updated()->mutable_player() = player;
  return answer_yes(message, 0, player, fact);
}

decided<event> team::decide(const state& now, const SquadRemove& message, const header& head) {
  if (auto stale = check_squad_revision(now.details(), message))
    return answer_no(message, *stale);
  const auto& details = now.details();
  auto player = free_player(details, message.team(), message.shirt_number());
  if (!player)
    return answer_no(message, player.error());
  if (settled_players(details) <= message.squad_min())
    return answer_no(message, {CONFLICT, team_phrases::squad_at_minimum(details)});
  event fact;
  fact.set_player_removed(message.shirt_number());
  date_departure(fact, message.time_zone(), head);
  return answer_yes(message, -1, **player, fact);
}

} // namespace touchline::actors
