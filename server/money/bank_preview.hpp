// Matches a bank statement to a league's clubs, and to the payments that are already recorded.
#pragma once

#include "messages/league/money/bank_statements.pb.h"
#include "server/money/league_money.hpp"

#include <tl/expected.hpp>

namespace touchline::server {

/// A payment that was recorded by hand may be on the statement this many days earlier or later.
inline constexpr int similar_payment_days = 14;

/// Fails if the file cannot be read and no answer to a question would help.
tl::expected<BankMatches, phrase> preview_bank_statement(const BankPreview& request,
                                                         const league_money& money);

} // namespace touchline::server
