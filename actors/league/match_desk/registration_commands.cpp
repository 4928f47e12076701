// Clubs ask to register players, teams check their ages, and the league decides.
#include "actors/league/age_limits.hpp"
#include "actors/league/match_desk/age_checks.hpp"
#include "actors/league/match_desk/desk_commands.hpp"
#include "actors/league/match_desk/desk_links.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/match_desk.hpp"
#include "actors/league/match_desk/named_players.hpp"
#include "actors/league/match_desk/registrations.hpp"
#include "actors/league/match_values.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <optional>

namespace touchline::actors {

namespace {

using event = MatchDeskEvent;
using state = MatchDeskState;

std::optional<Registration> own_registration(const state& now, const earlier_decisions& earlier,
                                             const std::string& team, const std::string& player) {
  const auto at = std::ranges::find_if(now.registrations(), [&](const Registration& x) {
    return x.team() == team && x.player() == player;
  });
  if (at != now.registrations().end())
    return *at;
  for (auto& x : earlier.approvals_for(team))
    if (x.player() == player)
      return std::move(x);
  return std::nullopt;
}

/// A dispensation can also be for a player whom a cup knows only from their division, or whom a
/// competition without registration knows only from a line-up.
std::optional<Registration> dispensation_subject(const state& now, const std::string& team,
                                                 const std::string& player) {
  for (auto& x : registrations_for(now, team))
    if (x.player() == player)
      return std::move(x);
  for (const auto& match : now.matches()) {
    const auto is_away = match.fixture().away() == team;
    if (!is_away && match.fixture().home() != team)
      continue;
    for (const auto& x : is_away ? match.away_players() : match.home_players())
      if (!player.empty() && x.player() == player) {
        Registration made;
        made.set_team(team);
        made.set_player(player);
        made.set_name(x.name());
        return made;
      }
  }
  return std::nullopt;
}

/// The registration after the league's decision, or why it cannot be approved.
tl::expected<Registration, refusal> decided_registration(const state& now, const team_ages& ages,
                                                         const earlier_decisions& earlier,
                                                         const Registration& stored,
                                                         const PlayerApprove& message) {
  auto x = ages.shown(earlier.with_dispensation(stored));
  if (message.approved() && needs_dispensation(x) && !message.dispensation())
    return refuse(CONFLICT,
                  phrase("age.dispensation-needed",
                         "{player} does not pass the age check ({finding}). Players must be "
                         "{limits}. Correct the date of birth, or grant a dispensation{hint, api}.",
                         {{"player", x.name()},
                          {"finding", age_finding_phrase(x.age())},
                          {"limits", age_limits_phrase(now.rules().age_limits())},
                          {"hint", " (dispensation=true)"}}));
  x.set_state(message.approved() ? REGISTERED : REJECTED);
  x.set_reason(message.reason());
  x.set_dispensation(message.approved() && x.age() != WITHIN_LIMITS);
  if (!x.dispensation())
    x.clear_age();
  x.clear_rejected_before();
  if (const auto rejection = earlier.rejection_of(x))
    x.mutable_rejected_before()->set_team(rejection->team());
  return x;
}

/// Records registrations and answers with all of the team's.
decided<event> registered(const state& now, const std::string& team,
                          std::vector<Registration> changed) {
  decision<event> result;
  auto next = now;
  for (auto& x : changed) {
    event change;
    *change.mutable_registered() = std::move(x);
    match_desk::apply(next, change);
    result.record(std::move(change));
  }
  if (next.registrations_size() > std::max(max_registrations, now.registrations_size()))
    return refuse(CONFLICT,
                  phrase("sheet.too-many-registrations",
                         "A division can have at most {most} player registrations in a season.",
                         {{"most", max_registrations}}));
  Registrations reply;
  for (auto& x : shown_registrations(next, team))
    *reply.add_registrations() = std::move(x);
  return std::move(result.answer_with(reply));
}

} // namespace

decided<event> match_desk::decide(const state& now, const PlayerRegister& message,
                                  const header& head) {
  if (!now.known() || team_ages{now, message.team()}.is_pending())
    return wait_for_season(now, message, head);
  if (!rules_of(now).registration() && awaits_division_settings(now))
    return wait_for_season(now, message, head);
  if (!rules_of(now).registration())
    return refuse(CONFLICT,
                  phrase("sheet.registration-off",
                         "Player registration is switched off in this division. An administrator "
                         "can switch it on under \"Match reports, cards and referees\"{hint, api}.",
                         {{"hint", " (rules.registration=true)"}}));
  const auto existing = registrations_for(now, message.team());
  std::vector<Registration> wanted;
  for (auto& x : message.players()) {
    if (auto wrong = check_key(field_names::player_key, x.player()))
      return refuse(INVALID_ARGUMENT, *wrong);
    if (auto wrong = check_name(field_names::player_name, x.name()))
      return refuse(INVALID_ARGUMENT, *wrong);
    const auto known = std::ranges::find(existing, x.player(), &Registration::player);
    if (known != existing.end() && known->state() != REJECTED)
      continue;
    auto& made = wanted.emplace_back();
    made.set_team(message.team());
    made.set_player(x.player());
    made.set_name(x.name());
  }
  auto result = registered(now, message.team(), std::move(wanted));
  if (auto asked = result ? ask_about_players(now, message, head) : std::nullopt)
    return std::move(*asked);
  return result;
}

decided<event> match_desk::decide(const state& now, const PlayerApprove& message,
                                  const header& head) {
  const auto& team = message.team();
  const team_ages ages{now, team};
  if (!now.known() || ages.is_pending())
    return wait_for_season(now, message, head);
  if (const auto length = count_code_points(message.reason());
      !length || *length > max_reason_code_points)
    return refuse(INVALID_ARGUMENT, reason_too_long());
  if (message.dispensation() && (message.players().empty() || !message.approved()))
    return refuse(INVALID_ARGUMENT,
                  phrase("age.dispensation-for-whom",
                         "To grant a dispensation, name the players and approve them."));
  const earlier_decisions earlier{now};
  std::vector<Registration> changed;
  for (const auto& player : message.players()) {
    auto known = own_registration(now, earlier, team, player);
    if (!known && message.dispensation())
      known = dispensation_subject(now, team, player);
    if (!known)
      return refuse(
        NOT_FOUND,
        phrase("sheet.registration-not-found",
               "There is no request to register the player \"{player}\" for {team, team}.",
               {{"player", excerpt(player)}, {"team", excerpt(team)}}));
    auto made = decided_registration(now, ages, earlier, *known, message);
    if (!made)
      return tl::unexpected{made.error()};
    changed.push_back(std::move(*made));
  }
  if (message.players().empty())
    for (const auto& x : now.registrations())
      if (x.team() == team && x.state() == WANTED
          && !(message.approved() && earlier.rejection_of(x)))
        if (auto made = decided_registration(now, ages, earlier, x, message))
          changed.push_back(std::move(*made));
  return registered(now, team, std::move(changed));
}

decided<event> match_desk::decide(const state& now, const AgeChecked& message, const header& head) {
  decision<event> result;
  event checked;
  *checked.mutable_ages_checked() = message;
  result.record(checked);
  if (now.known() && !now.waiting().empty()) {
    auto next = now;
    apply(next, checked);
    answer_waiting(now, std::move(next), head.revision, result);
  }
  return result;
}

} // namespace touchline::actors
