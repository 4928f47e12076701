// Accounts in a league: the built-in identity context, whose accounts also follow their teams and
// get email.
#pragma once

#include "actors/runtime/identity/identity.hpp"
#include "messages/league/administration/joining.hpp"
#include "messages/league/administration/mail.hpp"
#include "messages/league/administration/own_account.hpp"
#include "messages/league/administration/sign_up.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/clubs/transfers.hpp"
#include "messages/league/decisions/decision_steps.hpp"
#include "messages/league/matches/match_contacts.hpp"
#include "messages/league/privacy/link_accounts.hpp"

namespace touchline::actors {

using touchline::link_account_part;

/// Takes the place of `identity`, with the same kind, state and events.
struct league_accounts : identity {
  using messages = message_list<
    InfoTeamCreated, InfoTeamUpdated, InfoTeamRelegated, InfoTeamPromoted, InfoPlayerTransferredIn,
    InfoPlayerTransferredOut, AccountCreate, AccountUpdate, AccountInvite, AccountUnlock,
    AccountActivate, AccountSetPassword, AccountSetMail, AccountLosePassword, AccountChallenge,
    AccountGet, TokenIssue, TokenRevoke, TokenCheck, InfoTeamCarried, InfoClubTeams, AccountDelete,
    EntityDelete, WebhookPaused, AccountAddFactor, AccountRemoveFactor, AccountResetFactor,
    AccountSignUp, AccountForgetMail, AccountConfirm, PhoneShare, PhoneGet, OfficialReassign>;

  using identity::decide;

  /// Creates the account of the team's owner, or gives its rights back. An account that has the
  /// name and does not own the team is told and left as it is.
  static decided<event> decide(const state&, const InfoTeamCreated&, const header&);

  /// The owner's account is called as the team.
  static decided<event> decide(const state&, const InfoTeamUpdated&, const header&);

  /// The owner's account follows the team to its new league; out of the pyramid it loses its
  /// rights and its tokens.
  static decided<event> decide(const state&, const InfoTeamRelegated&, const header&);
  static decided<event> decide(const state&, const InfoTeamPromoted&, const header&);

  /// The owner's account follows a carried team, even if its old league had relegated it.
  static decided<event> decide(const state&, const InfoTeamCarried&, const header&);

  /// A club's official acts for exactly the club's teams, and cannot sign in while it has none.
  /// Ignored by an account of another league or role.
  static decided<event> decide(const state&, const InfoClubTeams&, const header&);

  /// Changes nothing in an account of another role, or one that is already as it should be.
  static decided<event> decide(const state&, const OfficialReassign&, const header&);

  /// Tells the owner.
  static decided<event> decide(const state&, const InfoPlayerTransferredIn&, const header&);
  static decided<event> decide(const state&, const InfoPlayerTransferredOut&, const header&);

  /// As in `identity`, and the mail manager hears of the change.
  static decided<event> decide(const state&, const AccountCreate&, const header&);
  static decided<event> decide(const state&, const AccountUpdate&, const header&);
  static decided<event> decide(const state&, const AccountInvite&, const header&);

  /// As in `identity`, with a security notice to the holder.
  static decided<event> decide(const state&, const AccountAddFactor&, const header&);
  static decided<event> decide(const state&, const AccountRemoveFactor&, const header&);
  static decided<event> decide(const state&, const AccountResetFactor&, const header&);

  /// The code is checked and counted as in token.issue.
  static decided<event> decide(const state&, const AccountConfirm&, const header&);

  /// The only change of address that sends no security notice.
  static decided<event> decide(const state&, const AccountForgetMail&, const header&);

  /// Like account.create, but the invitation is not emailed.
  static decided<event> decide(const state&, const AccountSignUp&, const header&);

  /// As in `identity`, and the account's league is told.
  static decided<event> decide(const state&, const EntityDelete&, const header&);

  /// The same, but it refuses a link and the account of a team that is in the league. Their names
  /// are fixed, so neither could be replaced.
  static decided<event> decide(const state&, const AccountDelete&, const header&);

  /// As in `identity`, with an email. If the owner has lost their rights, the league's
  /// administrators get it.
  static decided<event> decide(const state&, const WebhookPaused&, const header&);

  /// Refuses what is no address.
  static decided<event> decide(const state&, const AccountSetMail&, const header&);

  /// Stores or removes the number that the officials of the holder's matches may see.
  static decided<event> decide(const state&, const PhoneShare&, const header&);
  static decided<event> decide(const state&, const PhoneGet&, const header&);

  /// The same answer for every name, whether or not a letter is sent.
  static decided<event> decide(const state&, const AccountLosePassword&, const header&);
};

} // namespace touchline::actors
