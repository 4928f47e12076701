#include "messages/runtime/access_policy.hpp"

#include <algorithm>
#include <array>

namespace touchline {

namespace {

using google::protobuf::Message;

std::shared_ptr<const access_policy>& policy_of_process() {
  static auto installed = std::make_shared<const access_policy>();
  return installed;
}

} // namespace

const access_policy& policy() {
  return *policy_of_process();
}

void install_policy(std::shared_ptr<const access_policy> own) {
  policy_of_process() = own ? std::move(own) : std::make_shared<const access_policy>();
}

std::string text_field(const Message& body, const char* name) {
  const auto* field = body.GetDescriptor()->FindFieldByName(name);
  if (!field || field->type() != google::protobuf::FieldDescriptor::TYPE_STRING
      || field->is_repeated())
    return {};
  return body.GetReflection()->GetString(body, field);
}

std::span<const role_info> access_policy::roles() const {
  static constexpr std::array<role_info, 3> all{{{MEMBER, "member", "a member"},
                                                 {VIEWER, "viewer", "a viewer"},
                                                 {OPERATOR, "operator", "an operator"}}};
  return all;
}

const role_info* access_policy::find_role(int role) const {
  const auto all = roles();
  const auto at = std::ranges::find_if(all, [role](const auto& x) { return x.role == role; });
  return at == all.end() ? nullptr : &*at;
}

bool access_policy::uses_field(const google::protobuf::FieldDescriptor& field) const {
  constexpr std::array<std::string_view, 9> of_league{"duties",  "without_duties", "language",
                                                      "teams",   "sponsors",       "league",
                                                      "notices", "mail",           "without_mail"};
  return field.file() != AccountDetails::descriptor()->file()
         || std::ranges::find(of_league, field.name()) == of_league.end();
}

std::optional<std::string_view> access_policy::key_part(std::string_view, std::string_view) const {
  return std::nullopt;
}

std::string access_policy::tenant_of(std::string_view) const {
  return {};
}

std::optional<phrase> access_policy::check_tenant(std::string_view) const {
  return "An account's name cannot contain a slash.";
}

phrase access_policy::deleted_tenant_text(const std::string& tenant) const {
  return "The tenant " + tenant + " has been deleted.";
}

std::optional<phrase> access_policy::check_rights(const std::string&, Role, const key_list& teams,
                                                  const key_list& sponsors) const {
  if (teams.empty() && sponsors.empty())
    return std::nullopt;
  return "This application does not use the fields `teams` and `sponsors`. Leave them out.";
}

std::optional<phrase> access_policy::check_duties(const std::string&, Role,
                                                  const key_list& duties) const {
  if (duties.empty())
    return std::nullopt;
  return "This application does not use the field `duties`. Leave it out.";
}

bool access_policy::is_duty_of(const Grant&, const message_info&, const Message&) const {
  return false;
}

access_policy::about_words access_policy::words_for(int about) const {
  constexpr field_name itself{"permission.own-account", "itself"};
  if (about == ANYONE)
    return {"all", "anyone"};
  return about == OWN_ACCOUNT ? about_words{"own account", itself} : about_words{};
}

bool access_policy::is_about(const Grant& who, int about, const Message& body) const {
  return about == ANYONE
         || (about == OWN_ACCOUNT && !who.account().empty()
             && text_field(body, "account") == who.account());
}

bool access_policy::acts_on_accounts(const message_info& info) const {
  return is_for_built_in(info);
}

std::string_view access_policy::operators_accounts() const {
  return "operators or other accounts";
}

std::optional<refusal> access_policy::check_consent(const Grant&, const Message&) const {
  return std::nullopt;
}

bool access_policy::sees_all(const Grant& who, std::string_view) const {
  return who.role() == OPERATOR;
}

std::optional<refusal> access_policy::check_audience(const Grant&, const message_info&,
                                                     const Message&) const {
  return std::nullopt;
}

answer_filter access_policy::filter_for(const message_info&, const Message&) const {
  return {};
}

bool access_policy::has_live_events(std::string_view kind) const {
  const auto* declared = catalogue_data::context_of_kind(kind);
  return declared && !declared->is_built_in;
}

bool access_policy::may_follow(const Grant& who, std::string_view address) const {
  if (sees_all(who, tenant_of(address)))
    return true;
  const auto* declared = catalogue_data::context_of_kind(kind_of(address));
  const auto key = address.substr(address.find('/') + 1);
  return declared && std::ranges::any_of(declared->followers, [&](const message_permission& x) {
           return x.role == who.role()
                  && (x.about == ANYONE || (x.about == OWN_ACCOUNT && key == who.account()));
         });
}

bool access_policy::filter_event(const Grant&, std::string_view, Message&) const {
  return false;
}

} // namespace touchline
