// The limits of a league's club accounts.
#pragma once

#include <cstddef>
#include <cstdint>

namespace touchline::actors {

/// The size of a league's entries, which is about 60,000 typical ones. Further ones are refused.
inline constexpr size_t max_treasury_bytes = size_t{8} << 20U;
/// Further room for fines, carried balances and reversals.
inline constexpr size_t treasury_reserve_bytes = size_t{2} << 20U;
/// One team's fee, or one payment, in minor units.
inline constexpr int64_t max_entry_amount = 100'000'000'000;
/// Payments in one command.
inline constexpr int max_recorded_payments = 5'000;
/// Commands that wait for the list of teams, which takes milliseconds.
inline constexpr int max_treasury_commands = 64;
/// Characters of the bank details, and of the payment link.
inline constexpr size_t max_payment_details = 500;
/// The time for paying, and between reminders, in days.
inline constexpr uint32_t max_payment_days = 365;
inline constexpr uint32_t default_payment_days = 14;

} // namespace touchline::actors
