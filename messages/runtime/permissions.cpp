#include "messages/runtime/permissions.hpp"

#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/text.hpp"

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

} // namespace

std::optional<refusal> check_permission(const Grant& who, const message_info& what,
                                        const Message& body) {
  const auto& rules = policy();
  if (ends_own_office(who, body))
    return refusal{FORBIDDEN,
                   std::string{who.role() == OPERATOR ? "An operator" : "An administrator"}
                     + " neither suspends, demotes nor invites himself: he might be the "
                       "last one. Another one does."};
  if (who.role() != OPERATOR && rules.acts_on_accounts(what) && is_about_operators(who, what, body))
    return refusal{FORBIDDEN, "The account " + excerpt(who.account()) + " may not send " + what.name
                                + " about " + std::string{rules.operators_accounts()}
                                + "; it takes the role operator."};
  std::string allowed;
  for (const auto& permission : what.allowed) {
    if (permission.role != who.role() || who.role() == ROLE_UNSPECIFIED)
      continue;
    if (rules.is_about(who, permission.about, body))
      return rules.check_consent(who, body);
    allowed += allowed.empty() ? "" : ", or about ";
    allowed += rules.words_for(permission.about).in_refusals;
  }
  if (auto without_word = rules.check_consent(who, body))
    return without_word;
  auto subject = who.account().empty() ? std::string{"Who shows no token"}
                                       : "The account " + excerpt(who.account());
  const auto* role = rules.find_role(who.role());
  if (allowed.empty())
    return refusal{FORBIDDEN, subject + " is " + std::string{role ? role->phrase : "without a role"}
                                + " and may not send " + what.name + "."};
  return refusal{FORBIDDEN, subject + " may send " + what.name + " about " + allowed + " only."};
}

} // namespace touchline
