// Who sees what. The catalogue says which fields are confidential, and the rules of a pyramid what
// it shows to whom; this is the one place that reads both, for every way out.
#pragma once

#include "messages/league/privacy/account_rights.hpp"
#include "messages/league/values.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/runtime/catalogue.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace google::protobuf {
class Descriptor;
class Message;
} // namespace google::protobuf

namespace touchline {

/// The `token` of the grant that a link's key gives. Links are passed around, so such a grant opens
/// its pyramid but sees no more of it than a visitor would.
inline constexpr const char* link_token = "link";

/// Whether an account belongs to a pyramid, or to none and therefore to all. A link does not.
bool is_insider(const Grant& who, std::string_view pyramid);

/// Whether a message names one of the account's own teams or sponsors. Nothing when it names no
/// team or sponsor.
std::optional<bool> is_about_own(const Grant& who, std::string_view pyramid,
                                 const google::protobuf::Message& message);

/// Whether an account may read anything at all of a pyramid. `is_public` is whether everybody may
/// read where it asks, with or without an account.
bool may_read(const Grant& who, std::string_view pyramid, const Disclosure& shown, bool is_public);

/// Whether an account sees everything of a pyramid: its administrators, those of no pyramid, and
/// operators.
bool sees_all(const Grant& who, std::string_view pyramid);

/// Whom the records of an entity are about: the pyramid in "team/en/alpha" and
/// "fixture-manager/en.1/2022-23", and the team; empty for no team.
std::string pyramid_of_address(std::string_view address);
std::string team_of_address(std::string_view address);

/// Whom a message to an entity is about: a pyramid, and a team if it names one.
struct message_subject {
  std::string pyramid;
  std::string team;
};

message_subject subject_of(const message_info& info, const google::protobuf::Message& message);

/// Whether messages of this type, or messages in them, have a confidential field.
bool may_be_confidential(const google::protobuf::Descriptor& type);

/// Empties the confidential fields that an account does not see. They are about the teams and
/// sponsors that the message names nearest to them, in its fields `team`, `from_team`, `to_team`,
/// `with` and `sponsor`; `team` is whom the message is about when it names nobody. Whether anything
/// was emptied.
bool conceal(const Grant& who, std::string_view pyramid, const Disclosure& shown,
             google::protobuf::Message& message, const std::string& team = {});

} // namespace touchline
