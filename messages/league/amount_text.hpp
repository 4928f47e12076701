// Amounts of money for people.
#pragma once

#include "messages/league/values.hpp"

#include <string>

namespace touchline {

/// "12.50 GBP" of 1250 minor units: every currency is shown with two decimals.
std::string amount_text(const Money& x);

} // namespace touchline
