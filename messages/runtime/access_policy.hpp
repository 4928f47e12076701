// Who may send, read and follow what. One policy serves the HTTP gateway, the connections of
// programs and live events. This class is the default: one tenant, and nothing is shown unless the
// catalogue allows it. An application with tenants or confidential fields derives from it and
// passes its policy to application::extend<access_policy>.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/error.hpp"
#include "messages/runtime/text.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace touchline {

/// A role that an application offers.
struct role_info {
  Role role = ROLE_UNSPECIFIED;
  /// On the command line and in certificates: "operator".
  std::string_view name;
  /// In sentences: "an operator".
  std::string_view phrase;
};

/// What may follow a tenant's name in the key of one of its entities.
inline constexpr std::string_view tenant_separators = "./";

/// Removes from the bytes of an answer what an account may not see.
using answer_filter = std::function<void(const Grant& who, std::string& reply)>;

/// Stateless and thread safe. Entities call it too, so it must be deterministic.
class access_policy {
public:
  using key_list = google::protobuf::RepeatedPtrField<std::string>;

  access_policy() = default;
  access_policy(const access_policy&) = delete;
  access_policy& operator=(const access_policy&) = delete;
  virtual ~access_policy() = default;

  // -- roles and tenants --------------------------------------------------------------------------

  /// The roles that accounts can have. OPERATOR is always among them.
  virtual std::span<const role_info> roles() const;

  /// Null for a role that the application does not offer.
  const role_info* find_role(int role) const;

  /// False for a field of the runtime's account messages that the application has no use for. Such
  /// a field is left out of help, documents and HTTP responses.
  virtual bool uses_field(const google::protobuf::FieldDescriptor& field) const;

  /// What `{field:function}` in a receiver's key stands for; nothing for an unknown function.
  virtual std::optional<std::string_view> key_part(std::string_view function,
                                                   std::string_view value) const;

  /// The tenant that an entity belongs to; empty for none. The entity's key must be the tenant's
  /// name, or begin with it and one of `tenant_separators`.
  virtual std::string tenant_of(std::string_view address) const;

  /// What is wrong with the part of an account's name before the slash, if anything.
  virtual std::optional<phrase> check_tenant(std::string_view tenant) const;

  /// Why a deleted tenant accepts no commands.
  virtual phrase deleted_tenant_text(const std::string& tenant) const;

  /// What is wrong with the teams and sponsors of an account in a role, if anything.
  virtual std::optional<phrase> check_rights(const std::string& account, Role role,
                                             const key_list& teams, const key_list& sponsors) const;

  /// What is wrong with the duties of an account in a role, if anything. Duties add rights to a
  /// role, and only the policy knows what they mean. By default there are none.
  virtual std::optional<phrase> check_duties(const std::string& account, Role role,
                                             const key_list& duties) const;

  // -- sending; see check_permission --------------------------------------------------------------

  /// How `about` of a permission reads in documents ("own account") and in refusals ("itself").
  /// Empty for a value that the policy does not define.
  struct about_words {
    std::string_view short_form;
    field_name in_refusals{""};
  };
  virtual about_words words_for(int about) const;

  /// Whether a message is about what `about` names for this account.
  virtual bool is_about(const Grant& who, int about, const google::protobuf::Message& body) const;

  /// Whether the account's duties permit a message, whatever its `allow` options say.
  virtual bool is_duty_of(const Grant& who, const message_info& info,
                          const google::protobuf::Message& body) const;

  /// Whether the message's fields `account` and `role` name an account that it acts on.
  virtual bool acts_on_accounts(const message_info& info) const;

  /// In refusals: the accounts that only operators may change.
  virtual std::string_view operators_accounts() const;

  /// Refuses a message for a reason that `allow` cannot express.
  virtual std::optional<refusal> check_consent(const Grant& who,
                                               const google::protobuf::Message& body) const;

  // -- reading ------------------------------------------------------------------------------------

  /// Whether an account sees everything of a tenant; with an empty tenant, of the whole cluster.
  virtual bool sees_all(const Grant& who, std::string_view tenant) const;

  /// Refuses a permitted read because its tenant does not show itself to this account.
  virtual std::optional<refusal> check_audience(const Grant& who, const message_info& info,
                                                const google::protobuf::Message& body) const;

  /// The filter for the answer to a message; empty if the answer needs none.
  virtual answer_filter filter_for(const message_info& info,
                                   const google::protobuf::Message& body) const;

  /// Whether entities of a kind have live events.
  virtual bool has_live_events(std::string_view kind) const;

  /// Whether an account may see the events of an entity that has live events.
  virtual bool may_follow(const Grant& who, std::string_view address) const;

  /// Removes from an event what an account may not see, and returns whether there was anything.
  virtual bool filter_event(const Grant& who, std::string_view address,
                            google::protobuf::Message& event) const;
};

/// The policy of this process.
const access_policy& policy();

/// Sets it, before any thread starts; null for the default. `install` in nodes/application/ calls
/// this.
void install_policy(std::shared_ptr<const access_policy> own);

/// The value of a singular string field; empty when the message has no such field.
std::string text_field(const google::protobuf::Message& body, const char* name);

} // namespace touchline
