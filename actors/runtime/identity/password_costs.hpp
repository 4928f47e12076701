// What a proof of a password is made with, for those who derive one and for the account that checks
// it.
#pragma once

#include <cstddef>
#include <cstdint>

namespace touchline::actors {

/// Bytes of a proof: what Argon2id makes of a password.
inline constexpr size_t proof_bytes = 32;
/// Bytes of a salt, as Argon2id takes it.
inline constexpr size_t salt_bytes = 16;
/// Bounds of the costs of a password, so that no message makes its reader run out of memory or
/// time. The smallest ones are libsodium's.
inline constexpr uint64_t min_password_memory = 8'192;
inline constexpr uint64_t max_password_memory = uint64_t{256} << 20;
inline constexpr uint64_t min_password_operations = 1;
inline constexpr uint64_t max_password_operations = 8;
/// What a password costs when nobody says anything else: RFC 9106, section 4, second recommended
/// option, but for the four lanes, of which libsodium has one.
inline constexpr uint64_t default_password_memory = uint64_t{64} << 20;
inline constexpr uint64_t default_password_operations = 3;

} // namespace touchline::actors
