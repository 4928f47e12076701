// What the import of a bank statement needs to know from the treasury.
#pragma once

#include "league/bank/bank_matching.hpp"
#include "server/money/league_money.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace touchline::server {

/// A payment that was recorded, even if it has been reversed since.
struct recorded_payment {
  std::string bank_line{}; ///< empty if it was entered by hand
  std::string team{};      ///< the key of its account
  /// This and the following are empty if the payment is in a closed year or another league.
  std::string document{};
  std::string date{};
  std::string currency{};
  std::int64_t amount = 0;
  std::string reversal{}; ///< the number of the note that reversed it
  std::string reversal_date{};
};

/// Oldest first.
std::vector<recorded_payment> recorded_payments(const league_money& money,
                                                const actors::club_accounts& accounts);

/// In the order of `accounts.all()`. The first amount is the balance.
std::vector<league::bank_payer> payers_of(const league_money& money,
                                          const actors::club_accounts& accounts);

} // namespace touchline::server
