// How much of what happens to a team its state keeps.
#pragma once

#include <cstdint>

namespace touchline::actors {

/// Transfers that a team takes part in at the same time.
inline constexpr int max_team_transfers = 64;
/// Entries of the ledger and former players that the state keeps, the newest ones: all earlier ones
/// are in the stream.
inline constexpr int max_kept_entries = 64;
inline constexpr int max_former_players = 128;
/// Present and former teams that team.directory lists. A larger league cannot use club accounts.
inline constexpr int max_directory_teams = 4'096;
/// What a team can have in one currency, in minor units, on either side of zero. It keeps sums
/// within 64 bits.
inline constexpr int64_t max_balance = 4'000'000'000'000'000'000;

} // namespace touchline::actors
