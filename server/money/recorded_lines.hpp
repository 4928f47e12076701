// Recognises the lines of a bank statement that are already recorded (ADR 147).
#pragma once

#include "messages/league/money/bank_statements.pb.h"
#include "server/money/bank_records.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// A payment that was recorded by hand may be on the statement this many days earlier or later.
inline constexpr int similar_payment_days = 14;

/// Whether a line was matched by a reference or a name, and nothing speaks against that so far.
bool names_payer(const BankMatches::Line& line);

/// Sets each line's `bank_line`, and changes its outcome if it is, or may be, recorded.
/// @param period that of the whole statement, including the money paid out
/// @param matches has a line, with its suggested club, for each line of `statement`
void mark_recorded_lines(const league::bank_statement& statement, const money_period& period,
                         const std::vector<recorded_payment>& payments, BankMatches& matches);

} // namespace touchline::server
