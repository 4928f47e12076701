// The league's access policy. A pyramid is a tenant. What a message is about is read from its
// fields `league`, `pyramid`, `team`, `sponsor` and `account`; for a league administrator, leagues
// and pyramids in parts of the message count as well. Reads and events are filtered with the rules
// of a league that publishes nothing; the HTTP gateway looks up the league's own rules.
#pragma once

#include "messages/runtime/access_policy.hpp"

namespace touchline {

/// Teams of an owner, and sponsors of a sponsor's account.
inline constexpr int max_account_subjects = 64;

class league_policy final : public access_policy {
public:
  using message = google::protobuf::Message;

  std::span<const role_info> roles() const override;
  bool uses_field(const google::protobuf::FieldDescriptor&) const override { return true; }
  std::optional<std::string_view> key_part(std::string_view function,
                                           std::string_view value) const override;
  std::string tenant_of(std::string_view address) const override;
  std::optional<phrase> check_tenant(std::string_view tenant) const override;
  phrase deleted_tenant_text(const std::string& tenant) const override;
  std::optional<phrase> check_rights(const std::string& account, Role role, const key_list& teams,
                                     const key_list& sponsors) const override;
  std::optional<phrase> check_duties(const std::string& account, Role role,
                                     const key_list& duties) const override;

  about_words words_for(int about) const override;
  bool is_about(const Grant& who, int about, const message& body) const override;
  bool is_duty_of(const Grant& who, const message_info& info, const message& body) const override;
  bool acts_on_accounts(const message_info& info) const override;
  std::string_view operators_accounts() const override;
  std::optional<refusal> check_consent(const Grant& who, const message& body) const override;

  bool sees_all(const Grant& who, std::string_view tenant) const override;
  std::optional<refusal> check_audience(const Grant& who, const message_info& info,
                                        const message& body) const override;
  answer_filter filter_for(const message_info& info, const message& body) const override;
  bool has_live_events(std::string_view kind) const override;
  bool may_follow(const Grant& who, std::string_view address) const override;
  bool filter_event(const Grant& who, std::string_view address, message& event) const override;
};

} // namespace touchline
