// Matches a bank statement to a league's clubs, and to the payments that are already recorded.
#pragma once

#include "messages/league/money/bank_statements.pb.h"
#include "server/money/league_money.hpp"

#include <tl/expected.hpp>

namespace touchline::server {

/// Fails if the file cannot be read and no answer to a question would help.
tl::expected<BankMatches, phrase> preview_bank_statement(const BankPreview& request,
                                                         const league_money& money);

} // namespace touchline::server
