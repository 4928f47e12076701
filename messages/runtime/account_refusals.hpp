// Refusals that an account gives, and that the runtime gives for it once it has been deleted.
#pragma once

#include "messages/runtime/error.hpp"

#include <cstdint>
#include <string>

namespace touchline {

/// The same whether or not the account exists.
refusal wrong_password();

/// The password is correct, but the account's second factor is missing.
refusal code_required();

/// The password is correct, but the code for the second factor is not.
refusal wrong_code();

/// The refusal of the message with this catalogue number. Signing in does not reveal that the
/// account ever existed.
refusal account_deleted(const std::string& account, uint32_t number);

} // namespace touchline
