#include "messages/runtime/permissions.hpp"

#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <vector>

namespace touchline {

namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

/// Operators, and accounts of no tenant, are made and changed by operators, or they would be no
/// more than the next administrator lets them be.
bool is_about_operators(const Grant& who, const message_info& what, const Message& body) {
  const auto* role = body.GetDescriptor()->FindFieldByName("role");
  if (role && role->cpp_type() == FieldDescriptor::CPPTYPE_ENUM && !role->is_repeated()
      && body.GetReflection()->GetEnumValue(body, role) == OPERATOR)
    return true;
  auto account = text_field(body, "account");
  return what.mode != message_mode::read && !account.empty() && account != who.account()
         && tenant_of_account(account).empty();
}

/// An operator or administrator who suspends or demotes himself, or ends his password with an
/// invitation, may be the last one, and nobody could undo it. Whoever does it to another one is
/// still there.
bool ends_own_office(const Grant& who, const Message& body) {
  auto has_office = who.role() == OPERATOR || who.role() == LEAGUE_ADMINISTRATOR;
  if (!has_office || who.account().empty() || text_field(body, "account") != who.account())
    return false;
  const auto* update = dynamic_cast<const AccountUpdate*>(&body);
  return dynamic_cast<const AccountInvite*>(&body) != nullptr
         || (update
             && (update->suspended()
                 || (update->role() != ROLE_UNSPECIFIED && update->role() != who.role())));
}

/// `scopes` are the things that the account's role may send this message about.
phrase not_permitted(const Grant& who, const message_info& what,
                     const std::vector<field_name>& scopes) {
  if (who.account().empty())
    return phrase("permission.sign-in-first", "You must sign in to do this ({command}).",
                  {{"command", what.name}});
  const auto account = excerpt(who.account());
  if (!who.duties().empty())
    return phrase("permission.beyond-duties",
                  "You do not have permission to do this. The duties of the account {account} do "
                  "not include this use of {command}. Ask an administrator.",
                  {{"account", account}, {"command", what.name}});
  if (!scopes.empty()) {
    std::vector<phrase> list;
    list.reserve(scopes.size());
    for (const auto& scope : scopes)
      list.push_back(scope.to_phrase());
    return phrase("permission.out-of-scope",
                  "You do not have permission to do this. The account {account} can use {command} "
                  "only for {scopes, list}.",
                  {{"account", account}, {"command", what.name}, {"scopes", list}});
  }
  if (const auto* role = policy().find_role(who.role()))
    return phrase("permission.wrong-role",
                  "You do not have permission to do this. The account {account} has the role "
                  "\"{role}\", which cannot use {command}.",
                  {{"account", account}, {"role", role->name}, {"command", what.name}});
  return phrase("permission.no-role",
                "You do not have permission to do this. The account {account} has no role, so it "
                "cannot use {command}.",
                {{"account", account}, {"command", what.name}});
}

} // namespace

bool is_open_to_services(const message_info& what) {
  return !what.allowed.empty() && !what.goes_to_any_kind() && !is_for_built_in(what);
}

bool is_open_to_viewers(const message_info& what) {
  return std::ranges::any_of(what.allowed, [](const message_permission& x) {
    return x.role == VIEWER && x.about == ANYONE;
  });
}

refusal beyond_service_token(std::string_view account, std::string_view what) {
  return {FORBIDDEN, "The token of " + std::string{account} + " does not allow " + std::string{what}
                       + ". A service token can only send the messages that it was created for."};
}

std::optional<refusal> check_permission(const Grant& who, const message_info& what,
                                        const Message& body) {
  const auto& rules = policy();
  const bool is_from_service = is_service(who.account());
  if (is_from_service
      && (std::ranges::count(who.messages(), what.number) == 0 || !is_open_to_services(what)))
    return beyond_service_token(who.account(), what.name);
  if (ends_own_office(who, body))
    return refusal{
      FORBIDDEN, phrase("permission.self-lockout",
                        "You cannot suspend your own account, change its role or send yourself an "
                        "invitation, because you could lock everyone out. Ask another {operator, "
                        "select, true {server administrator} other {administrator}} to do it.",
                        {{"operator", who.role() == OPERATOR}})};
  if (who.role() != OPERATOR && rules.acts_on_accounts(what) && is_about_operators(who, what, body))
    return refusal{FORBIDDEN, "Only an operator can use " + what.name + " for "
                                + std::string{rules.operators_accounts()} + ". The account "
                                + excerpt(who.account()) + " is not an operator."};
  if (is_from_service)
    return rules.check_consent(who, body);
  if (rules.is_duty_of(who, what, body))
    return std::nullopt;
  std::vector<field_name> scopes;
  for (const auto& permission : what.allowed) {
    if (permission.role != who.role() || who.role() == ROLE_UNSPECIFIED)
      continue;
    if (rules.is_about(who, permission.about, body))
      return rules.check_consent(who, body);
    scopes.push_back(rules.words_for(permission.about).in_refusals);
  }
  if (auto without_word = rules.check_consent(who, body))
    return without_word;
  return refusal{FORBIDDEN, not_permitted(who, what, scopes)};
}

} // namespace touchline
