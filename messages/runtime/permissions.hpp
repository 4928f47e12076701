// Which account may send which message about whom: the table in the catalogue, and the one place
// that reads it.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/error.hpp"

#include <optional>

namespace touchline {

/// Why the account of a grant may not send a message, if so: FORBIDDEN. `what` must be the
/// catalogue's entry of `body`. The access policy says what a message is about.
/// A message that no permission names is for nobody.
std::optional<refusal> check_permission(const Grant& who, const message_info& what,
                                        const google::protobuf::Message& body);

} // namespace touchline
