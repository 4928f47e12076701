// The limits of a league's club accounts.
#pragma once

#include <cstddef>
#include <cstdint>

namespace touchline::actors {

/// The size of a league's entries, which is about 50,000 typical ones. Further ones are refused
/// until a financial year is closed.
inline constexpr size_t max_treasury_bytes = size_t{8} << 20U;
/// Further room for fines, carried balances and reversals.
inline constexpr size_t treasury_reserve_bytes = size_t{2} << 20U;
/// One team's fee, or one payment, in minor units.
inline constexpr int64_t max_entry_amount = 100'000'000'000;
/// Payments in one command.
inline constexpr int max_recorded_payments = 5'000;
/// Commands that wait for the list of teams, which takes milliseconds.
inline constexpr int max_treasury_commands = 64;
/// Characters of the bank details, the payment link, the address and the tax note.
inline constexpr size_t max_payment_details = 500;
/// The time for paying, and between reminders, in days.
inline constexpr uint32_t max_payment_days = 365;
inline constexpr uint32_t default_payment_days = 14;
inline constexpr uint32_t max_document_number = 999'999'999;
/// Documents from before release 0.5.0 that get their headings with one command.
inline constexpr int max_late_headings = 5'000;
/// For how many years before a closing the treasury remembers bank lines and forgiven fines.
inline constexpr int remembered_money_years = 3;
/// The size of the paid fees and forgiven fines that stay when a year is closed, newest first.
inline constexpr size_t max_remembered_bytes = size_t{1} << 20U;
/// The newest proposed fines, which a closing keeps even if they were dismissed or withdrawn.
inline constexpr uint32_t remembered_proposals = 5'000;

} // namespace touchline::actors
