// Which account may send which message about whom: the table in the catalogue, and the one place
// that reads it.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/error.hpp"

#include <optional>
#include <string_view>

namespace touchline {

/// Begins the name under which a service token acts. No account's name contains a colon.
inline constexpr std::string_view service_prefix = "service:";

/// Whether a name in a grant or a record is that of a service.
inline bool is_service(std::string_view account) {
  return account.starts_with(service_prefix);
}

/// Whether a service token can be given a message. Built-in contexts are excluded, because their
/// messages manage rights or reach other entities.
bool is_open_to_services(const message_info& what);

/// Whether any viewer may send a message, and therefore a visitor where reads are public.
bool is_open_to_viewers(const message_info& what);

/// The refusal of everything that is not one of a service token's messages.
refusal beyond_service_token(std::string_view account, std::string_view what);

/// Why the account of a grant may not send a message, if so: FORBIDDEN. `what` must be the
/// catalogue's entry of `body`. The access policy says what a message is about.
/// A message that no permission names is for nobody. A service may send only the messages in its
/// grant.
std::optional<refusal> check_permission(const Grant& who, const message_info& what,
                                        const google::protobuf::Message& body);

} // namespace touchline
