// Checks the codes of a second sign-in factor: time-based one-time passwords (RFC 6238, with
// HMAC-SHA-1, six digits and 30-second steps) and single-use recovery codes.
#pragma once

#include "actors/runtime/identity/identity.pb.h"
#include "messages/runtime/error.hpp"
#include "messages/runtime/second_factor.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <cstdint>
#include <string>

namespace touchline::actors {

/// The length of an authenticator app's key. RFC 4226 requires at least 128 bits.
inline constexpr size_t min_factor_key_bytes = 16;
inline constexpr size_t max_factor_key_bytes = 64;

/// The number of recovery codes that come with a factor, and the hexadecimal digits in each.
inline constexpr int recovery_code_count = 10;
inline constexpr size_t recovery_code_digits = 20;

/// After this many incorrect codes, from any address, each further attempt must wait. The wait
/// doubles each time. In milliseconds.
inline constexpr uint32_t free_code_guesses = 5;
inline constexpr int64_t first_code_wait_ms = 60'000;
inline constexpr int64_t longest_code_wait_ms = int64_t{4} * 60 * 60'000;

/// The number of accepted codes that an account remembers, to refuse them if they are replayed.
inline constexpr int max_used_code_steps = 16;

/// The factor to store, if the request's code matches its key at `time_ms`.
tl::expected<SecondFactor, refusal> enrol_factor(const AccountAddFactor& request, int64_t time_ms);

/// The event that uses up a correct code or counts an incorrect one (`wrong_code_ms`). Refuses a
/// code that cannot be checked now.
tl::expected<IdentityEvent, refusal> try_factor_code(const SecondFactor& factor,
                                                     const std::string& typed,
                                                     const std::string& wrapping_key,
                                                     int64_t time_ms);

/// Applies an event from `try_factor_code`.
void apply_code_attempt(SecondFactor& factor, const IdentityEvent& attempt);

} // namespace touchline::actors
