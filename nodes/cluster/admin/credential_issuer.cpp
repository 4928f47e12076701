#include "nodes/cluster/admin/credential_issuer.hpp"

#include "messages/runtime/account_name.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/permissions.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "nodes/security/authentication.hpp"
#include "touchline/signing.hpp"

#include <optional>
#include <utility>

namespace touchline::cluster {

namespace {

Reply credential(const std::string& text) {
  Reply reply;
  reply.mutable_admin()->set_credential(text);
  return reply;
}

tl::unexpected<refusal> invalid(std::string why) {
  return tl::unexpected<refusal>{{INVALID_ARGUMENT, std::move(why)}};
}

/// Why somebody may not invite an account, if so.
std::optional<refusal> check_inviting(const AccountInvite& invite, const Authority& who) {
  if (who.may_act() || who.unguarded())
    return std::nullopt;
  Grant grant;
  grant.ParseFromString(who.grant());
  return grant.account().empty()
           ? check_authority(who, need::act)
           : check_permission(grant, *catalogue_data::find(number_of<AccountInvite>), invite);
}

} // namespace

/// The identity context checks the password; nothing is signed but what was asked for.
credential_request<TokenIssue> credential_issuer::log_in(const std::string& log_in) const {
  TokenIssue issue;
  if (!issue.ParseFromString(log_in) || check_account(issue.account()).has_value())
    return invalid("The token request cannot be parsed.");
  if (!issue.code().empty())
    issue.set_wrapping_key(nodes::factor_wrapping_key(key_, issue.account()));
  auto reply = [key = key_, account = issue.account(), token = issue.token()](const answer& x) {
    auto grant = read_identity<Grant>(x);
    if (!grant)
      return failed(grant.error());
    if (grant->account() != account || grant->token() != token)
      return failed(
        DAMAGED,
        "The identity context granted a different account or token from the one requested.");
    return credential(nodes::sign_token(key, *grant));
  };
  return credential_question<TokenIssue>{random_hex(16), std::move(issue), reply};
}

credential_request<AccountActivate> credential_issuer::activate(const Activation& asked) const {
  auto shown = nodes::read_invitation(key_, asked.code());
  if (!shown)
    return tl::unexpected{shown.error()};
  AccountActivate message;
  if (!message.ParseFromString(asked.activate()))
    return invalid("The activation request cannot be parsed.");
  message.set_account(shown->account);
  message.set_invitation(shown->number);
  auto reply = [account = shown->account](const answer& x) {
    return x.ok() ? credential(account) : failed(x.code, x.text);
  };
  return credential_question<AccountActivate>{random_hex(16), std::move(message), reply};
}

/// Whoever may invite may see the code.
credential_request<AccountGet> credential_issuer::show_invitation(const std::string& account,
                                                                  const Authority& who) const {
  AccountInvite invite;
  invite.set_account(account);
  if (auto wrong = check_account(account))
    return invalid(*wrong);
  if (auto refused = check_inviting(invite, who))
    return tl::unexpected{*refused};
  AccountGet get;
  get.set_account(account);
  auto reply = [key = key_](const answer& x) {
    auto details = read_identity<AccountDetails>(x);
    if (!details)
      return failed(details.error());
    if (details->invitation() == 0)
      return failed(CONFLICT, "The account " + details->account() + " has no pending invitation.");
    return credential(nodes::invitation_code(key, {details->account(), details->invitation()}));
  };
  return credential_question<AccountGet>{"read", std::move(get), reply};
}

} // namespace touchline::cluster
