#include "actors/league/league_accounts/league_accounts.hpp"

#include "actors/league/league_accounts/account_mail.hpp"
#include "actors/runtime/identity/factor_codes.hpp"
#include "actors/runtime/subscriptions/feed.hpp"
#include "messages/league/privacy/account_rights.hpp"
#include "messages/league/privacy/league_policy.hpp"
#include "messages/league/privacy/retention.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/account_refusals.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

using event = IdentityEvent;

/// Whether the account is that of the team's owner, and no other one of the same name.
bool is_owner(const IdentityState& now, const std::string& team) {
  const auto& teams = now.rights().teams();
  return now.rights().role() == TEAM_OWNER && std::ranges::find(teams, team) != teams.end();
}

event notice(std::string text) {
  event fact;
  fact.set_notice(std::move(text));
  return fact;
}

event moved_to(const std::string& league) {
  event fact;
  fact.mutable_team_moved()->set_league(league);
  return fact;
}

event changed(AccountRights rights) {
  event fact;
  *fact.mutable_changed() = std::move(rights);
  return fact;
}

IdentityState state_after(IdentityState state, const decision<event>& result) {
  for (const auto& x : result.events)
    identity::apply(state, x);
  return state;
}

/// Adds the messages that tell the mail manager what a decision changes.
decided<event> with_mail(const IdentityState& now, const std::string& account,
                         decided<event> result) {
  if (result)
    tell_of_mail(now, state_after(now, *result), account, *result);
  return result;
}

/// For a decision that may change the email address or the second factor.
decided<event> with_security_notice(const IdentityState& before, const std::string& account,
                                    const header& head, decided<event> result) {
  if (result && head.allows(5))
    tell_of_security_change(before, state_after(before, *result), account, *result);
  return with_mail(before, account, std::move(result));
}

decided<event> without_reply(decided<event> result) {
  if (result) {
    result->reply.clear();
    result->reply_type = nullptr;
  }
  return result;
}

decided<event> tell_of_deletion(const IdentityState& now, const std::string& account,
                                decided<event> result) {
  if (!result)
    return result;
  tell_of_mail(now, {}, account, *result);
  InfoAccountDeleted info;
  info.set_pyramid(std::string{tenant_of_account(account)});
  info.set_account(account);
  if (exists(now) && !info.pyramid().empty())
    result->send(std::move(info));
  return result;
}

template <class Message>
std::string owner_of_team(const Message& message) {
  return std::string{pyramid_of(message.league())} + '/' + message.team();
}

/// "to other" or "from other"; nothing for outside the league.
std::string other_side(const std::string& preposition, const InfoPlayerTransferredIn& message) {
  return message.other_team().empty() ? "" : ' ' + preposition + ' ' + message.other_team();
}

std::string other_side(const std::string& preposition, const InfoPlayerTransferredOut& message) {
  return message.other_team().empty() ? "" : ' ' + preposition + ' ' + message.other_team();
}

template <class Message>
decided<event> tell_of_transfer(const IdentityState& now, const Message& message,
                                const std::string& what, const std::string& preposition) {
  decision<event> result;
  // The transfer manager and the team manager are two senders: a player may come first.
  if (exists(now) && !is_owner(now, message.team()))
    return result;
  auto season = message.season().empty() ? "" : ' ' + message.season();
  return std::move(
    result.record(notice(message.league() + season + ": " + message.player() + " was transferred "
                         + what + other_side(preposition, message) + '.')));
}

template <class Message>
decided<event> follow_team(const IdentityState& now, const Message& message,
                           const std::string& what) {
  decision<event> result;
  if (!is_owner(now, message.team()))
    return result;
  const auto& to = message.to_league();
  // A club's official goes on acting for its other teams.
  if (to.empty() && now.rights().teams_size() > 1)
    return std::move(result.record(notice(message.name() + " left the league.")));
  result.record(moved_to(to));
  result.record(notice(message.league() + ' ' + message.season() + ": " + message.name()
                       + (to.empty() ? " left the league, so this account no longer has access."
                                     : ' ' + what + " to " + to + '.')));
  return with_mail(now, owner_of_team(message), std::move(result));
}

} // namespace

decided<event> league_accounts::decide(const state& now, const InfoTeamCreated& message,
                                       const header&) {
  decision<event> result;
  if (!exists(now)) {
    event fact;
    auto& rights = *fact.mutable_created();
    rights.set_name(message.name());
    rights.set_role(TEAM_OWNER);
    rights.add_teams(message.team());
    result.record(std::move(fact)).record(moved_to(message.league()));
    return result;
  }
  if (!is_owner(now, message.team()))
    return std::move(result.record(
      notice(message.league() + ": the team " + message.name()
             + " was created. This account has the same name but does not own the team.")));
  auto rights = now.rights();
  rights.set_name(message.name());
  if (rights.name() != now.rights().name())
    result.record(changed(std::move(rights)));
  if (now.league() != message.league())
    result.record(moved_to(message.league()));
  if (now.team_left())
    result.record(notice(message.league() + ": " + message.name()
                         + " rejoined the league, so this account has access again."));
  return with_mail(now, owner_of_team(message), std::move(result));
}

decided<event> league_accounts::decide(const state& now, const InfoTeamUpdated& message,
                                       const header&) {
  decision<event> result;
  if (!is_owner(now, message.team()) || now.rights().name() == message.name())
    return result;
  auto rights = now.rights();
  rights.set_name(message.name());
  return std::move(result.record(changed(std::move(rights))));
}

decided<event> league_accounts::decide(const state& now, const InfoTeamRelegated& message,
                                       const header&) {
  return follow_team(now, message, "was relegated");
}

decided<event> league_accounts::decide(const state& now, const InfoTeamPromoted& message,
                                       const header&) {
  return follow_team(now, message, "was promoted");
}

decided<event> league_accounts::decide(const state& now, const InfoTeamCarried& message,
                                       const header&) {
  decision<event> result;
  if (is_owner(now, message.team()) && now.league() != message.to_league())
    result.record(moved_to(message.to_league()));
  return with_mail(now, owner_of_team(message), std::move(result));
}

decided<event> league_accounts::decide(const state& now, const InfoClubTeams& message,
                                       const header&) {
  decision<event> result;
  if (now.rights().role() != TEAM_OWNER
      || tenant_of_account(message.account()) != message.pyramid())
    return result;
  auto rights = now.rights();
  rights.clear_teams();
  // A change of teams is what ends a lock-out.
  if (now.team_left() && !message.teams().empty())
    result.record(changed(rights));
  for (const auto& id : message.teams())
    if (!check_team_id(id) && rights.teams_size() < max_account_subjects)
      rights.add_teams(id);
  if (rights.teams().empty())
    result.record(moved_to({}));
  else if (now.team_left() || !std::ranges::equal(rights.teams(), now.rights().teams()))
    result.record(changed(std::move(rights)));
  return with_mail(now, message.account(), std::move(result));
}

decided<event> league_accounts::decide(const state& now, const OfficialReassign& message,
                                       const header&) {
  const auto& change = message.change();
  const auto& team = change.team();
  decision<event> result;
  auto rights = now.rights();
  auto& teams = *rights.mutable_teams();
  auto undo = change;
  undo.clear_kind();
  const auto kind = rights.role() == TEAM_OWNER ? change.kind() : OfficialChange::NO_CHANGE;
  if (kind == OfficialChange::ADD_TEAM && !now.team_left() && !is_owner(now, team)
      && !check_team_id(team) && teams.size() < max_account_subjects) {
    *teams.Add() = team;
    result.record(changed(rights));
    undo.set_kind(OfficialChange::REMOVE_TEAM);
  } else if (kind == OfficialChange::REMOVE_TEAM && !now.team_left() && is_owner(now, team)
             && teams.size() > 1) {
    teams.erase(std::ranges::find(teams, team));
    result.record(changed(rights));
    undo.set_kind(OfficialChange::ADD_TEAM);
  } else if (kind == OfficialChange::END_ACCESS && !now.team_left()) {
    result.record(moved_to({}));
    undo.set_kind(OfficialChange::RESTORE_ACCESS);
    undo.set_league(now.league());
  } else if (kind == OfficialChange::RESTORE_ACCESS && now.team_left()) {
    // Only a division or a change of teams ends a lock-out.
    teams.Clear();
    if (change.league().empty())
      result.record(changed(rights)).record(changed(now.rights()));
    else
      result.record(moved_to(change.league()));
    undo.set_kind(OfficialChange::END_ACCESS);
  }
  result.answer_with(undo);
  return with_mail(now, message.account(), std::move(result));
}

decided<event> league_accounts::decide(const state& now, const InfoPlayerTransferredIn& message,
                                       const header&) {
  return tell_of_transfer(now, message, "in", "from");
}

decided<event> league_accounts::decide(const state& now, const InfoPlayerTransferredOut& message,
                                       const header&) {
  return tell_of_transfer(now, message, "out", "to");
}

decided<event> league_accounts::decide(const state& now, const AccountCreate& message,
                                       const header& head) {
  return with_mail(now, message.account(), identity::decide(now, message, head));
}

decided<event> league_accounts::decide(const state& now, const AccountSignUp& message,
                                       const header& head) {
  AccountCreate create;
  create.set_account(message.account());
  create.set_name(message.name());
  create.set_role(LEAGUE_ADMINISTRATOR);
  create.set_mail(message.mail());
  create.set_language(message.language());
  auto result = without_reply(decide(now, create, head));
  if (result)
    std::erase_if(result->messages, [](const auto& x) { return x.number == number_of<MailWrite>; });
  return result;
}

decided<event> league_accounts::decide(const state& now, const AccountUpdate& message,
                                       const header& head) {
  return with_security_notice(now, message.account(), head, identity::decide(now, message, head));
}

decided<event> league_accounts::decide(const state& now, const AccountAddFactor& message,
                                       const header& head) {
  return with_security_notice(now, message.account(), head, identity::decide(now, message, head));
}

decided<event> league_accounts::decide(const state& now, const AccountRemoveFactor& message,
                                       const header& head) {
  return with_security_notice(now, message.account(), head, identity::decide(now, message, head));
}

decided<event> league_accounts::decide(const state& now, const AccountResetFactor& message,
                                       const header& head) {
  return with_security_notice(now, message.account(), head, identity::decide(now, message, head));
}

decided<event> league_accounts::decide(const state& now, const AccountConfirm& message,
                                       const header& head) {
  if (!now.has_second_factor())
    return refuse(CONFLICT, phrase("account.nothing-to-confirm",
                                   "Your account does not use two-step sign-in, so no code is "
                                   "needed."));
  auto attempt
    = try_factor_code(now.second_factor(), message.code(), message.wrapping_key(), head.time_ms);
  if (!attempt)
    return tl::unexpected{attempt.error()};
  decision<event> result;
  if (attempt->has_wrong_code_ms())
    result.refused = wrong_code();
  return std::move(result.record(std::move(*attempt)));
}

decided<event> league_accounts::decide(const state& now, const AccountForgetMail& message,
                                       const header& head) {
  AccountUpdate update;
  update.set_account(message.account());
  update.set_mail("");
  return without_reply(with_mail(now, message.account(), identity::decide(now, update, head)));
}

decided<event> league_accounts::decide(const state& now, const AccountInvite& message,
                                       const header& head) {
  return with_mail(now, message.account(), identity::decide(now, message, head));
}

decided<event> league_accounts::decide(const state& now, const EntityDelete& message,
                                       const header& head) {
  return tell_of_deletion(now, message.key(), identity::decide(now, message, head));
}

decided<event> league_accounts::decide(const state& now, const AccountDelete& message,
                                       const header& head) {
  if (!now.league().empty())
    return refuse(CONFLICT, phrase("account.team-not-deleted",
                                   "{account} is the team's own account and receives its notices, "
                                   "so it cannot be deleted while the team is in the league. An "
                                   "administrator can hand it over or suspend it.",
                                   {{"account", message.account()}}));
  if (now.rights().role() == VIEWER && !now.has_password()
      && message.account().find(link_account_part) != std::string::npos)
    return refuse(CONFLICT, phrase("account.link-not-deleted",
                                   "{account} is a read-only link. Revoke the link instead.",
                                   {{"account", message.account()}}));
  return tell_of_deletion(now, message.account(), identity::decide(now, message, head));
}

decided<event> league_accounts::decide(const state& now, const WebhookPaused& message,
                                       const header& head) {
  MailAlert alert;
  auto& item = *alert.add_items();
  item.set_topic(MailItem::WEBHOOK_PAUSED);
  item.set_league(tenant_of_feed(message.feed()));
  item.set_webhook(message.name());
  if (message.pause() == WebhookStatus::RIGHTS) {
    item.set_to_administrators(true);
    alert.set_pyramid(item.league().empty() ? mail_of_no_pyramid : item.league());
  } else {
    item.set_to_account(message.owner());
    alert.set_pyramid(mail_queue_of(message.owner()));
  }
  auto result = identity::decide(now, message, head);
  if (result)
    result->send(std::move(alert));
  return result;
}

decided<event> league_accounts::decide(const state& now, const AccountSetMail& message,
                                       const header& head) {
  std::set<int> without{now.rights().without_mail().begin(), now.rights().without_mail().end()};
  for (auto mail_kind : message.off())
    if (MailKind_IsValid(mail_kind) && mail_kind != MAIL_KIND_UNSPECIFIED
        && can_unsubscribe(mail_kind))
      without.insert(mail_kind);
  for (auto mail_kind : message.on())
    without.erase(mail_kind);
  const auto* address = message.has_mail() ? &message.mail() : nullptr;
  const auto* language = message.has_language() ? &message.language() : nullptr;
  return with_security_notice(
    now, message.account(), head,
    change_mail(now, message.account(), address, language, without, head));
}

decided<event> league_accounts::decide(const state& now, const AccountLosePassword& message,
                                       const header& head) {
  if (auto wrong = check_account(message.account()))
    return refuse(INVALID_ARGUMENT, *wrong);
  return lose_password(now, message.account(), head.time_ms);
}

} // namespace touchline::actors
