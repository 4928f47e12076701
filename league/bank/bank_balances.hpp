// Checks a statement's amounts against its running balance.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

namespace touchline::league::bank {

/// A transaction's effect on the account.
struct balance_step {
  std::size_t line = 0;
  std::string_view date{};
  std::int64_t change = 0;
  std::optional<std::int64_t> balance{}; ///< some banks give only one for each day
};

/// How well the balances follow from the amounts.
struct balance_check {
  std::vector<std::size_t> fits{}; ///< lines whose balance follows from the previous one
  std::vector<std::size_t> gaps{}; ///< lines that do not fit, perhaps because rows were deleted
  /// The gaps that the opposite sign or a misplaced decimal mark would explain.
  std::vector<std::size_t> contradictions{};
};

/// The steps may be oldest first or newest first.
balance_check check_balances(std::span<const balance_step> steps);

/// Whether the balances could follow from the amounts if the rows were sorted differently.
bool balances_fit_in_any_order(std::span<const balance_step> steps);

} // namespace touchline::league::bank
