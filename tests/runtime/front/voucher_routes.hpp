// Routes of the depot that are written with installed headers only.
#pragma once

#include <touchline/application.hpp>

namespace touchline::testing {

/// A visitor gets a voucher for a text, and redeems it to post the text on a board.
void add_voucher_routes(application& app);

} // namespace touchline::testing
