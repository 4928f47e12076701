#include "actors/league/team_manager/team_manager.hpp"

#include "actors/league/pyramid/league_phrases.hpp"
#include "actors/league/revisions.hpp"
#include "actors/league/task_replies.hpp"
#include "actors/league/team_manager/divisions.hpp"
#include "actors/league/team_manager/entered_cups.hpp"
#include "actors/league/team_manager/league_reservations.hpp"
#include "actors/league/team_manager/league_time_zone.hpp"
#include "actors/league/team_manager/linked_desks.hpp"
#include "actors/league/team_manager/team_index.hpp"
#include "actors/league/team_manager/team_phrases.hpp"
#include "actors/league/team_manager/youth_teams.hpp"
#include "league/names/team_names.hpp"
#include "messages/league/field_mask.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/privacy/published_results.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/league/values.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <map>
#include <tuple>

namespace touchline::actors {

namespace {

using event = TeamManagerEvent;
using state = TeamManagerState;

// -- the index of teams ---------------------------------------------------------------------------

/// The team, present or former, of the league; or why there is none.
tl::expected<const TeamEntry*, refusal> find_in(const state& now, const std::string& league,
                                                const std::string& team) {
  const auto* known = find_team(now, team);
  if (known && is_team_of(now, *known, league))
    return known;
  if (known && !known->relegated())
    return refuse(
      NOT_FOUND,
      phrase(
        "team.plays-elsewhere", "{team} play in {actual, division}, not in {division, division}.",
        {{"team", known->name()}, {"actual", known->league()}, {"division", excerpt(league)}}));
  return refuse(NOT_FOUND, team_phrases::not_in_division(team, league));
}

/// The same, of the present teams alone.
tl::expected<const TeamEntry*, refusal> find_member(const state& now, const std::string& league,
                                                    const std::string& team) {
  auto known = find_in(now, league, team);
  if (known && (*known)->relegated())
    return refuse(NOT_FOUND, phrase("team.has-left", "{team} have left {division, division}.",
                                    {{"team", (*known)->name()}, {"division", league}}));
  return known;
}

std::string season_of(const state& now, const std::string& league) {
  auto at = now.seasons().find(league);
  return at == now.seasons().end() ? std::string{} : at->second;
}

TeamRef reference_to(const TeamEntry& x) {
  TeamRef result;
  result.set_team(x.team());
  result.set_name(x.name());
  return result;
}

// -- checks ---------------------------------------------------------------------------------------

refusal name_taken_by(const TeamEntry& other) {
  return {
    ALREADY_EXISTS,
    phrase(
      "team.name-taken",
      "There is already a team called \"{name}\" in {division, division}. Choose a different name.",
      {{"name", other.name()}, {"division", other.league()}})};
}

std::optional<phrase> check_optional_name(const field_name& what, const std::string& name) {
  return name.empty() ? std::nullopt : check_name(what, name);
}

std::optional<phrase> check_names(const std::string& name, const std::string& short_name,
                                  const std::string& stadium) {
  constexpr field_name short_name_field{"team.short-name", "The team's short name"};
  if (auto wrong = check_name(field_names::team_name, name))
    return wrong;
  if (auto wrong = check_optional_name(short_name_field, short_name))
    return wrong;
  return check_optional_name(field_names::ground_name, stadium);
}

/// A squad may be unknown; one that is known has the size that the league wants.
std::optional<phrase> check_first_squad(const LeagueRules& rules, const squad_players& squad) {
  auto size = static_cast<uint32_t>(squad.size());
  if (size > squad_limit(rules))
    return phrase("squad.too-large",
                  "A squad can have at most {limit, plural, one {# player} other {# players}}, but "
                  "this one has {players}.",
                  {{"limit", squad_limit(rules)}, {"players", size}});
  if (size > 0 && size < rules.squad_min())
    return phrase("squad.too-small",
                  "A squad must have at least {limit} players, but this one has {players}.",
                  {{"limit", rules.squad_min()}, {"players", size}});
  return check_squad(squad);
}

/// A point in a player's key ends the key of the team that gave it.
std::optional<phrase> check_team_key(const std::string& key) {
  if (key.find('.') != std::string::npos)
    return phrase("team.key-has-dot",
                  "The team's key must be 1 to {limit} lower-case letters, digits or hyphens.",
                  {{"limit", max_key_bytes}});
  return check_key(field_names::team_key, key);
}

/// A cup has its own limit on teams.
std::optional<refusal> check_room(const state& now, const std::string& league,
                                  const std::string& key, bool is_cup, const header& head) {
  const auto present = std::ranges::count(teams_under(now, league), false, &TeamEntry::relegated);
  for (const auto& wrong :
       {check_division_room(league, static_cast<size_t>(present), is_cup ? 0 : 1),
        check_league_room(static_cast<size_t>(now.teams_size()), find_team(now, key) ? 0 : 1,
                          team_limit(head))})
    if (wrong)
      return refusal{INVALID_ARGUMENT, *wrong};
  return std::nullopt;
}

std::optional<refusal> check_new_team(const state& now, const TeamCreate& message,
                                      const std::string& key, const header& head) {
  constexpr field_name opening_balance{"team.opening-balance", "The opening balance"};
  for (auto& wrong :
       {check_key(field_names::division_key, message.league()),
        check_names(message.name(), message.short_name(), message.stadium()), check_team_key(key),
        check_first_squad(now.rules(), message.squad()),
        message.has_balance() ? check_amount(opening_balance, message.balance()) : std::nullopt})
    if (wrong)
      return refusal{INVALID_ARGUMENT, *wrong};
  // A guest may join a division, but a division's team cannot become a guest.
  const auto is_cup = latest_cup(now, message.league()) != nullptr;
  const auto is_taken
    = [is_cup](const TeamEntry& x) { return x.guest() == is_cup ? x.listed().empty() : is_cup; };
  if (const auto* known = find_team(now, key); known && !known->relegated() && is_taken(*known))
    return refusal{ALREADY_EXISTS,
                   phrase("team.key-taken",
                          "{team} in {division, division} already have the key \"{key}\". Choose a "
                          "different name or key.",
                          {{"team", known->name()}, {"division", known->league()}, {"key", key}})};
  if (const auto* known = find_team_named(now, message.name()); known && known->team() != key)
    return name_taken_by(*known);
  return check_room(now, message.league(), key, is_cup, head);
}

// -- messages -------------------------------------------------------------------------------------

InfoTeamCreated created_message(const TeamCreate& message, const std::string& key) {
  InfoTeamCreated info;
  info.set_league(message.league());
  info.set_team(key);
  info.set_name(message.name());
  info.set_short_name(message.short_name());
  info.set_stadium(message.stadium());
  *info.mutable_squad() = message.squad();
  if (message.has_balance())
    *info.mutable_balance() = message.balance();
  return info;
}

/// Whether a fixture list changes the registration of a team that the league knows.
bool is_entered_again(const TeamEntry& team, const InfoFixtureListGenerated& message) {
  if (team.guest())
    return team.relegated() || !message.rules().cup();
  if (team.relegated())
    return team.left_after() < message.season();
  // It was created under the cup's key before the cup existed.
  return message.rules().cup() && team.league() == message.league() && team.listed().empty();
}

/// The entry of a team that a fixture list names, if that says something new. A name that another
/// team has, and a key that team.create would refuse, are left to people.
std::optional<TeamEntry> listed_team(const state& now, const InfoFixtureListGenerated& message,
                                     const header& head) {
  const auto* known = find_team(now, message.team());
  const auto is_cup = message.rules().cup();
  if (known && !is_entered_again(*known, message))
    return std::nullopt;
  const auto* namesake = find_team_named(now, message.name());
  if (check_team_key(message.team())
      || check_room(now, message.league(), message.team(), is_cup, head)
      || (namesake && namesake != known))
    return std::nullopt;
  auto result = known ? *known : TeamEntry{};
  result.set_team(message.team());
  result.set_league(message.league());
  result.set_relegated(false);
  result.set_guest(is_cup);
  if (known) {
    result.set_revision(known->revision() + 1);
    if (known->guest() && known->relegated())
      result.set_name(message.name());
    if (known->guest() && !known->listed().empty())
      result.set_listed(message.season());
  } else {
    result.set_name(message.name());
    result.set_listed(message.season());
  }
  return result;
}

/// Records and publishes an entry that leaves the team's squad and money as they are.
void enter_team(TeamEntry entry, decision<event>& result) {
  InfoTeamCreated info;
  info.set_league(entry.league());
  info.set_team(entry.team());
  info.set_name(entry.name());
  info.set_short_name(entry.short_name());
  info.set_stadium(entry.stadium());
  info.set_revision(entry.revision());
  event fact;
  *fact.mutable_entered() = std::move(entry);
  result.send(std::move(info)).record(std::move(fact));
}

InfoTeamUpdated updated_message(const TeamEntry& x, const std::string& league,
                                const std::string& season) {
  InfoTeamUpdated result;
  result.set_league(league);
  result.set_team(x.team());
  result.set_name(x.name());
  result.set_short_name(x.short_name());
  result.set_stadium(x.stadium());
  result.set_season(season);
  result.set_revision(x.revision());
  return result;
}

/// `Info` is InfoTeamRelegated or InfoTeamPromoted, `Message` its request.
template <class Info, class Message>
void add_move(const TeamEntry& team, const Message& message, decision<event>& result) {
  event fact;
  fact.mutable_moved()->set_team(message.team());
  fact.mutable_moved()->set_to_league(message.to_league());
  fact.mutable_moved()->set_season(message.season());
  Info info;
  info.set_league(message.league());
  info.set_season(message.season());
  info.set_team(message.team());
  info.set_name(team.name());
  info.set_to_league(message.to_league());
  info.set_pyramid(message.pyramid());
  result.send(std::move(info)).record(std::move(fact));
}

template <class Info, class Message>
decided<event> moved_team(const TeamEntry& team, const Message& message) {
  decision<event> result;
  add_move<Info>(team, message, result);
  return result;
}

/// Moves a team and publishes it.
template <class Info, class Message>
decided<event> move_team(const state& now, const Message& message) {
  const auto* moving = find_team(now, message.team());
  const auto leaves_cup
    = moving && moving->league() != message.league() && is_team_of(now, *moving, message.league());
  if (leaves_cup
      || (latest_cup(now, message.to_league()) && season_of(now, message.to_league()).empty()))
    return refuse(INVALID_ARGUMENT,
                  phrase("team.move-in-cup", "Teams are not promoted or relegated in a cup. Change "
                                             "the cup's teams, or withdraw the team from it."));
  auto known = message.may_be_unknown() ? find_in(now, message.league(), message.team())
                                        : find_member(now, message.league(), message.team());
  if (message.may_be_unknown()) {
    auto stays = known && !(*known)->relegated() && message.to_league() == message.league();
    auto left = known && (*known)->relegated() && message.to_league().empty();
    if (!known || stays || left)
      return decision<event>{};
    return moved_team<Info>(**known, message);
  }
  if (!known)
    return tl::unexpected{known.error()};
  if (message.to_league() == message.league())
    return refuse(INVALID_ARGUMENT,
                  phrase("team.already-in-division", "{team} already play in {division, division}.",
                         {{"team", (*known)->name()}, {"division", message.league()}}));
  if (!message.to_league().empty()
      && pyramid_of(message.to_league()) != pyramid_of(message.league()))
    return refuse(INVALID_ARGUMENT,
                  phrase("team.different-leagues",
                         "{from, division} and {to, division} belong to different leagues, so "
                         "teams cannot move between them.",
                         {{"from", message.league()}, {"to", message.to_league()}}));
  return moved_team<Info>(**known, message);
}

/// A message to the squad of a team: `Request` for a command of type `Message`.
template <class Request, class Message>
Request squad_request(const Message& message, const header& head) {
  Request result;
  result.set_league(message.league());
  result.set_team(message.team());
  result.set_command(head.id);
  if (message.has_revision())
    result.set_revision(message.revision());
  return result;
}

template <class Request>
decided<event> ask_squad(Request request) {
  decision<event> result;
  return std::move(result.send(std::move(request)).defer());
}

/// Records and publishes the rules, when they are others than before.
decided<event> set_rules(const state& now, const std::string& league, LeagueRules rules) {
  if (auto wrong = check_key(field_names::division_key, league))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto wrong = check_choices(league, rules.disclosure()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (rules.has_disclosure())
    *rules.mutable_disclosure()->mutable_competitions()
      = with_choices(now.rules().disclosure(), rules.disclosure());
  if (auto wrong = check_league_rules(rules))
    return refuse(INVALID_ARGUMENT, *wrong);
  decision<event> result;
  rules.set_revision(now.rules().revision());
  if (now.has_rules() && now.rules().SerializeAsString() == rules.SerializeAsString())
    return result;
  rules.set_revision(rules.revision() + 1);
  event fact;
  *fact.mutable_configured() = rules;
  InfoLeagueConfigured info;
  info.set_league(league);
  *info.mutable_rules() = std::move(rules);
  return std::move(result.send(std::move(info)).record(std::move(fact)));
}

/// Tells a season that its league plays another one, or that the other one is gone.
InfoSeasonSucceeded succeeded_by(const std::string& league, const std::string& season,
                                 const std::string& next) {
  InfoSeasonSucceeded result;
  result.set_league(league);
  result.set_season(season);
  result.set_next_season(next);
  return result;
}

/// Tells a division's previous season that the next one has been removed. When it was the last to
/// have that season, the other divisions' previous seasons stop waiting for it.
void announce_removal(const state& now, const std::string& league, const std::string& removed,
                      const header& head, decision<event>& result) {
  // A Protobuf map has a different order in every process.
  std::map<std::string, std::string> others{now.seasons().begin(), now.seasons().end()};
  others.erase(league);
  const auto others_remain
    = std::ranges::any_of(others, [&removed](const auto& x) { return x.second == removed; });
  if (const auto own = now.earlier_seasons().find(league); own != now.earlier_seasons().end()) {
    auto info = succeeded_by(league, own->second, {});
    info.set_others_remain(others_remain && head.allows(4));
    result.send(std::move(info));
  }
  if (others_remain || !head.allows(4))
    return;
  for (const auto& [key, season] : others) {
    auto info = succeeded_by(key, season, {});
    info.set_removed_season(removed);
    result.send(std::move(info));
  }
}

state state_after(state now, const decision<event>& made) {
  for (const auto& fact : made.events)
    team_manager::apply(now, fact);
  return now;
}

// -- cups -----------------------------------------------------------------------------------------

/// A team that its competition no longer lists stays as a guest if it has entered a cup.
void release_team(const TeamEntry& team, const EnteredCup* cup, const std::string& season,
                  decision<event>& result) {
  if (cup) {
    auto guest = team;
    guest.set_league(cup->league());
    guest.set_guest(true);
    return enter_team(std::move(guest), result);
  }
  TeamRelegate leaves;
  leaves.set_league(team.league());
  leaves.set_season(season);
  leaves.set_team(team.team());
  add_move<InfoTeamRelegated>(team, leaves, result);
}

/// Releases the guests under a cup's key that no cup with this key lists any more. One that
/// team.create has registered stays as long as the key has a cup.
void release_guests(const state& now, const std::string& key, const std::string& season,
                    decision<event>& result) {
  for (const auto* registered : teams_under(now, key)) {
    const auto& team = *registered;
    if (!team.guest() || team.relegated())
      continue;
    const auto* cup = latest_cup_of(now, team.team());
    const auto stays = cup ? cup->league() == key : team.listed().empty() && latest_cup(now, key);
    if (!stays)
      release_team(team, cup, season, result);
  }
}

/// A cup sends its teams in order, so its list is complete with the last one.
decision<event> enter_cup(const state& now, const InfoFixtureListGenerated& message,
                          const header& head) {
  decision<event> result;
  const auto* before = find_cup(now, message.league(), message.season());
  const auto index = static_cast<int>(message.index());
  if (!before || before->teams_size() != static_cast<int>(message.teams())
      || index >= before->teams_size() || before->teams(index) != message.team()) {
    event fact;
    auto& entered = *fact.mutable_cup_entered();
    entered.set_league(message.league());
    entered.set_season(message.season());
    entered.set_team(message.team());
    entered.set_index(message.index());
    entered.set_teams(message.teams());
    result.record(std::move(fact));
  }
  if (auto entry = listed_team(now, message, head))
    enter_team(std::move(*entry), result);
  if (message.index() + 1 < message.teams())
    return result;
  const auto after = state_after(now, result);
  link_cup(after, *find_cup(after, message.league(), message.season()), result);
  if (head.allows(4) && message.rules().time_zone().empty())
    send_time_zone(league_time_zone(now), *find_cup(after, message.league(), message.season()),
                   result);
  return result;
}

decision<event> remove_cup(const state& now, const EnteredCup& cup) {
  decision<event> result;
  event fact;
  fact.mutable_cup_removed()->set_league(cup.league());
  fact.mutable_cup_removed()->set_season(cup.season());
  result.record(std::move(fact));
  const auto after = state_after(now, result);
  release_guests(after, cup.league(), cup.season(), result);
  unlink_desk(after, cup, result);
  link_previous_cup(after, cup, result);
  return result;
}

event resized(const std::string& team, int32_t change) {
  event fact;
  fact.mutable_resized()->set_team(team);
  fact.mutable_resized()->set_change(change);
  return fact;
}

} // namespace

// -- teams ----------------------------------------------------------------------------------------

decided<event> team_manager::decide(const state& now, const TeamCreate& given, const header& head) {
  if (!given.after_season().empty())
    if (auto wrong = check_key(field_names::season_key, given.after_season()))
      return refuse(INVALID_ARGUMENT, *wrong);
  auto message = given;
  number_squad(*message.mutable_squad());
  auto key = message.team().empty() ? league::team_key(message.name()) : message.team();
  if (auto wrong = check_new_team(now, message, key, head))
    return tl::unexpected{*wrong};
  event fact;
  auto& entry = *fact.mutable_entered();
  entry.set_team(key);
  entry.set_name(message.name());
  entry.set_short_name(message.short_name());
  entry.set_stadium(message.stadium());
  entry.set_league(message.league());
  entry.set_guest(latest_cup(now, message.league()) != nullptr);
  if (head.allows(5))
    entry.set_after_season(message.after_season());
  const auto* before = find_team(now, key);
  entry.set_players(message.squad().empty() && before
                      ? before->players()
                      : static_cast<uint32_t>(message.squad_size()));
  decision<event> result;
  if (before) {
    entry.set_revision(before->revision() + 1);
    *entry.mutable_aliases() = before->aliases();
  }
  auto info = created_message(message, key);
  info.set_revision(entry.revision());
  result.answer_with(reference_to(entry)).send(std::move(info));
  return std::move(result.record(std::move(fact)));
}

decided<event> team_manager::decide(const state& now, const TeamUpdate& message, const header&) {
  auto known = find_in(now, message.league(), message.team());
  if (!known)
    return tl::unexpected{known.error()};
  if (auto stale = check_seen_revision(
        message, [&] { return (*known)->revision(); }, (*known)->name()))
    return tl::unexpected{*stale};
  event fact;
  auto& entry = *fact.mutable_updated();
  entry = **known;
  entry.set_revision(entry.revision() + 1);
  if (!message.name().empty() && message.name() != entry.name()) {
    // Next week's file may have the old name still.
    if (entry.aliases_size() < max_aliases
        && std::ranges::count(entry.aliases(), entry.name()) == 0)
      entry.add_aliases(entry.name());
    entry.set_name(message.name());
  }
  if (message.has_short_name())
    entry.set_short_name(message.short_name());
  if (message.has_stadium())
    entry.set_stadium(message.stadium());
  if (auto wrong = check_names(entry.name(), entry.short_name(), entry.stadium()))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (const auto* other = find_team_named(now, entry.name());
      other && entry.name() != (*known)->name())
    return tl::unexpected{name_taken_by(*other)};
  decision<event> result;
  result.answer_with(reference_to(entry))
    .send(updated_message(entry, entry.league(), season_of(now, entry.league())));
  if (entry.name() != (*known)->name())
    for (const auto* cup : current_cups(now))
      if (has_entered(*cup, entry.team()))
        result.send(updated_message(entry, cup->league(), cup->season()));
  return std::move(result.record(std::move(fact)));
}

decided<event> team_manager::decide(const state& now, const TeamRelegate& message, const header&) {
  return move_team<InfoTeamRelegated>(now, message);
}

decided<event> team_manager::decide(const state& now, const TeamPromote& message, const header&) {
  if (message.to_league().empty())
    return refuse(INVALID_ARGUMENT, phrase("team.promotion-needs-division",
                                           "Choose the division that the team is promoted to."));
  return move_team<InfoTeamPromoted>(now, message);
}

decided<event> team_manager::decide(const state& now, const TeamList& message, const header&) {
  Teams reply;
  reply.set_league(message.league());
  const auto* cup = latest_cup(now, message.league());
  reply.set_season(cup ? cup->season() : season_of(now, message.league()));
  if (now.has_rules())
    *reply.mutable_rules() = now.rules();
  for (const auto* x : teams_of_competition(now, message.league())) {
    const auto is_former
      = cup ? !has_entered(*cup, x->team()) && (x->relegated() || !x->listed().empty())
            : x->relegated();
    auto& reference = *(is_former ? reply.add_former() : reply.add_teams());
    reference = reference_to(*x);
    reference.set_players(x->players());
  }
  if (reply.teams().empty() && reply.former().empty() && reply.season().empty())
    return refuse(NOT_FOUND, phrase("team.unknown-division", "There is no division \"{key}\".",
                                    {{"key", excerpt(message.league())}}));
  return decision<event>{}.answer_with(reply);
}

decided<event> team_manager::decide(const state& now, const EnteredCupList&, const header&) {
  EnteredCups reply;
  for (const auto* cup : current_cups(now))
    *reply.add_cups() = *cup;
  return decision<event>{}.answer_with(reply);
}

decided<event> team_manager::decide(const state& now, const InfoFixtureListGenerated& message,
                                    const header& head) {
  if (message.rules().cup())
    return enter_cup(now, message, head);
  decision<event> result;
  if (auto before = season_of(now, message.league()); before != message.season()) {
    event fact;
    fact.mutable_season_opened()->set_league(message.league());
    fact.mutable_season_opened()->set_season(message.season());
    if (!before.empty() && head.allows(2))
      result.send(succeeded_by(message.league(), before, message.season()));
    configure_new_season(now, message.league(), message.season(), result);
    if (head.allows(4) && league_time_zone(now).empty())
      adopt_time_zone(now, message.league(), time_zone_for_league(now, message.rules()), result);
    result.record(std::move(fact));
    if (is_fully_linked(now, message.season()))
      link_desks(state_after(now, result), message.season(), result);
    else if (has_moved_teams(now, message.league(), message.season()))
      link_division(state_after(now, result), message.league(), message.season(), result);
  }
  if (auto entry = listed_team(now, message, head))
    enter_team(std::move(*entry), result);
  // An entrant for next season has been given matches in this one after all.
  else if (const auto* team = find_team(now, message.team());
           team && team->after_season() == message.season())
    (*result.events.emplace_back().mutable_updated() = *team).clear_after_season();
  link_team(now, message.league(), message.season(), message.team(), result);
  return result;
}

decided<event> team_manager::decide(const state& now, const TeamMoveLink& message, const header&) {
  decision<event> result;
  const auto moved = moved_team_after(now, message);
  *result.events.emplace_back().mutable_move_linked() = moved;
  link_moved_team(state_after(now, result), moved, result);
  return result;
}

decided<event> team_manager::decide(const state& now, const InfoSeasonChanged& message,
                                    const header& head) {
  decision<event> result;
  const auto& league = message.removed_from();
  if (league.empty())
    return result;
  if (const auto* cup = find_cup(now, league, message.season()))
    return remove_cup(now, *cup);
  // No other division's list ever named them.
  for (const auto* x : teams_under(now, league))
    if (!x->relegated() && x->listed() == message.season())
      release_team(*x, latest_cup_of(now, x->team()), message.season(), result);
  const auto before = now.earlier_seasons().find(league);
  const auto has_earlier = before != now.earlier_seasons().end();
  const auto is_played = season_of(now, league) == message.season();
  if (!is_played && !(has_earlier && before->second == message.season()))
    return result;
  event fact;
  fact.mutable_season_removed()->set_league(league);
  fact.mutable_season_removed()->set_season(message.season());
  if (is_played)
    announce_removal(now, league, message.season(), head, result);
  result.record(std::move(fact));
  if (std::ranges::count(now.cups(), message.season(), &EnteredCup::season) > 0) {
    EnteredCup removed;
    removed.set_league(league);
    removed.set_season(message.season());
    for (const auto* x : teams_under(now, league))
      removed.add_teams(x->team());
    unlink_desk(state_after(now, result), removed, result);
  }
  return result;
}

decided<event> team_manager::decide(const state& now, const LeagueConfigure& message,
                                    const header&) {
  constexpr field_name subject{"league.configuration", "The league's configuration"};
  if (auto stale = check_seen_revision(
        message, [&] { return now.rules().revision(); }, subject))
    return tl::unexpected{*stale};
  auto rules = message.rules();
  if (!rules.has_disclosure() && now.rules().has_disclosure())
    *rules.mutable_disclosure() = now.rules().disclosure();
  return set_rules(now, message.league(), std::move(rules));
}

decided<event> team_manager::decide(const state& now, const LeagueUpdate& message, const header&) {
  auto rules = now.rules();
  if (message.has_squad_min())
    rules.set_squad_min(message.squad_min());
  if (message.has_squad_max())
    rules.set_squad_max(message.squad_max());
  if (!message.windows().empty() || message.without_windows())
    *rules.mutable_windows() = message.windows();
  if (message.has_disclosure()) {
    auto shown = with_masked(rules.disclosure(), message.disclosure(), message.mask());
    if (!shown)
      return tl::unexpected{shown.error()};
    *rules.mutable_disclosure() = std::move(*shown);
  }
  if (message.without_windows() && !message.windows().empty())
    return refuse(
      INVALID_ARGUMENT,
      phrase(
        "league.windows-and-none",
        "You cannot set transfer windows and remove them all (without_windows) at the same time."));
  auto result = set_rules(now, message.league(), rules);
  if (result)
    result->answer_with(result->events.empty() ? now.rules() : result->events.front().configured());
  return result;
}

decided<event> team_manager::decide(const state& now, const LeagueGet&, const header&) {
  return decision<event>{}.answer_with(now.rules());
}

// -- players --------------------------------------------------------------------------------------

decided<event> team_manager::decide(const state& now, const PlayerAdd& message,
                                    const header& head) {
  if (auto known = find_member(now, message.league(), message.team()); !known)
    return tl::unexpected{known.error()};
  // The team gives out the number, which nodes of an earlier release cannot do.
  auto numbered = message.player();
  if (numbered.shirt_number() == 0 && head.allows(3))
    numbered.set_shirt_number(1);
  if (auto wrong = check_player(numbered))
    return refuse(INVALID_ARGUMENT, *wrong);
  auto request = squad_request<SquadAdd>(message, head);
  *request.mutable_player() = message.player();
  request.set_squad_max(squad_limit(now.rules()));
  return ask_squad(std::move(request));
}

decided<event> team_manager::decide(const state& now, const PlayerUpdate& message,
                                    const header& head) {
  if (auto known = find_member(now, message.league(), message.team()); !known)
    return tl::unexpected{known.error()};
  auto request = squad_request<SquadUpdate>(message, head);
  request.set_shirt_number(message.shirt_number());
  request.set_without_position(message.without_position());
  *request.mutable_player() = message.player();
  return ask_squad(std::move(request));
}

decided<event> team_manager::decide(const state& now, const PlayerDelete& message,
                                    const header& head) {
  if (auto known = find_member(now, message.league(), message.team()); !known)
    return tl::unexpected{known.error()};
  auto request = squad_request<SquadRemove>(message, head);
  request.set_shirt_number(message.shirt_number());
  request.set_squad_min(now.rules().squad_min());
  if (head.allows(4))
    request.set_time_zone(league_time_zone(now));
  return ask_squad(std::move(request));
}

decided<event> team_manager::decide(const state& now, const SquadChanged& message, const header&) {
  decision<event> result;
  if (message.code() == OK)
    result.answer_later(message.command(), message.player());
  else
    result.refuse_later(message.command(), static_cast<ErrorCode>(message.code()),
                        phrase::restored(message.text(), message.phrase()));
  if (message.change() != 0 && find_team(now, message.team()))
    result.record(resized(message.team(), message.change()));
  return result;
}

decided<event> team_manager::decide(const state& now, const LeagueReserve& message,
                                    const header& head) {
  return reserve_league(now, message, head);
}

decided<event> team_manager::decide(const state& present, const LeagueHold& hold, const header&) {
  if (present.ByteSizeLong() > 0)
    return refuse(ALREADY_EXISTS, league_phrases::key_taken(hold.pyramid()));
  decision<event> result;
  result.events.emplace_back().set_held(true);
  return result;
}

decided<event> team_manager::decide(const state& present, const LeagueAbandon& abandon,
                                    const header&) {
  TeamManagerState unused;
  unused.set_held(true);
  if (present.SerializeAsString() != unused.SerializeAsString())
    return refuse(CONFLICT, "The league " + abandon.pyramid() + " has been used.");
  return decision<event>{}.delete_entity();
}

decided<event> team_manager::decide(const state& now, const InfoPlayerTransferredIn& message,
                                    const header&) {
  decision<event> result;
  if (find_team(now, message.team()))
    result.record(resized(message.team(), 1));
  return result;
}

decided<event> team_manager::decide(const state& now, const InfoPlayerTransferredOut& message,
                                    const header&) {
  decision<event> result;
  if (find_team(now, message.team()))
    result.record(resized(message.team(), -1));
  return result;
}

// -- applying -------------------------------------------------------------------------------------

decided<TeamManagerEvent> team_manager::decide(const state&, const YouthMark& message,
                                               const header&) {
  event marked;
  *marked.mutable_youth_marked() = message;
  return decision<event>{}.record(std::move(marked));
}

decided<TeamManagerEvent> team_manager::decide(const state& now, const YouthGet&, const header&) {
  return decision<event>{}.answer_with(youth_competitions(now));
}

void team_manager::apply(state& now, const event& fact) {
  const auto entry_of = [&now](const std::string& team) {
    const auto* known = find_team(now, team);
    return known ? *known : TeamEntry{};
  };
  switch (fact.event_case()) {
    case event::kEntered:
      store_team(fact.entered().team(), fact.entered(), now);
      break;
    case event::kUpdated:
      store_team(fact.updated().team(), fact.updated(), now);
      break;
    case event::kMoved: {
      auto entry = entry_of(fact.moved().team());
      entry.set_relegated(fact.moved().to_league().empty());
      entry.set_left_after(fact.moved().season());
      if (!fact.moved().to_league().empty()) {
        entry.set_league(fact.moved().to_league());
        entry.clear_guest();
      }
      store_team(fact.moved().team(), std::move(entry), now);
      break;
    }
    case event::kCupEntered:
      store_cup_entry(fact.cup_entered(), now);
      break;
    case event::kCupRemoved:
      forget_cup(fact.cup_removed(), now);
      break;
    case event::kSeasonOpened: {
      const auto& [league, season]
        = std::tie(fact.season_opened().league(), fact.season_opened().season());
      if (auto before = season_of(now, league); !before.empty())
        (*now.mutable_earlier_seasons())[league] = before;
      (*now.mutable_seasons())[league] = season;
      break;
    }
    case event::kSeasonRemoved: {
      const auto& league = fact.season_removed().league();
      release_reservation(league, now);
      forget_moves(league, fact.season_removed().season(), now);
      auto before = now.earlier_seasons().find(league);
      if (season_of(now, league) != fact.season_removed().season()) {
        now.mutable_earlier_seasons()->erase(league);
        break;
      }
      if (before == now.earlier_seasons().end())
        now.mutable_seasons()->erase(league);
      else
        (*now.mutable_seasons())[league] = before->second;
      now.mutable_earlier_seasons()->erase(league);
      break;
    }
    case event::kDivisionConfigured:
      store_division(fact.division_configured(), now);
      break;
    case event::kMoveLinked:
      store_moved_team(fact.move_linked(), now);
      break;
    case event::kTimeZone:
      now.set_time_zone(fact.time_zone());
      break;
    case event::kYouthMarked:
      store_youth_mark(fact.youth_marked(), now);
      break;
    case event::kAlerts:
      now.set_alerts(fact.alerts());
      break;
    case event::kHeld:
      now.set_held(true);
      break;
    case event::kReserved:
      store_reservation(fact.reserved(), now);
      break;
    case event::kCarried:
      *now.add_carried() = fact.carried();
      break;
    case event::kConfigured:
      *now.mutable_rules() = fact.configured();
      break;
    case event::kResized: {
      auto entry = entry_of(fact.resized().team());
      entry.set_players(entry.players() + static_cast<uint32_t>(fact.resized().change()));
      store_team(fact.resized().team(), std::move(entry), now);
      break;
    }
    case event::EVENT_NOT_SET:
      break;
  }
}

decided<TeamManagerEvent> team_manager::decide(const state& now, const DivisionRecheck& message,
                                               const header&) {
  return recheck_divisions(now, message);
}

decided<TeamManagerEvent> team_manager::decide(const state& now, const TeamSurvey& message,
                                               const header& head) {
  return survey_teams(now, message, head);
}

decided<TeamManagerEvent> team_manager::decide(const state& now, const DivisionConfigure& message,
                                               const header& head) {
  return configure_division(now, message, head);
}

decided<TeamManagerEvent> team_manager::decide(const state&, const replied<SeasonConfigure>& reply,
                                               const header&) {
  return relay_reply<event>(reply);
}

void team_manager::add_consequences(const state& before, const header& head,
                                    decision<event>& made) {
  follow_division_time_zone(before, head, made);
  if (before.alerts())
    extend_alerts(head, made);
}

} // namespace touchline::actors
