#include "actors/runtime/identity/factor_codes.hpp"

#include "messages/runtime/account_refusals.hpp"
#include "touchline/entity.hpp"
#include "touchline/retry_policy.hpp"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

#include <sodium.h>

namespace touchline::actors {

namespace {

constexpr int64_t totp_step_ms = 30'000;
constexpr size_t totp_digits = 6;
constexpr size_t wrapping_overhead = crypto_secretbox_NONCEBYTES + crypto_secretbox_MACBYTES;

const unsigned char* octets(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

unsigned char* writable_octets(std::string& text) {
  return reinterpret_cast<unsigned char*>(text.data());
}

bool is_same_secret(std::string_view a, std::string_view b) {
  return !a.empty() && a.size() == b.size() && sodium_memcmp(a.data(), b.data(), a.size()) == 0;
}

/// Apps show codes in groups, and people copy them that way.
std::string normalised_code(std::string_view typed) {
  std::string out;
  for (const char c : typed)
    if (c != ' ' && c != '-')
      out += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return out;
}

std::string recovery_hash(std::string_view code) {
  constexpr std::string_view purpose = "touchline recovery code";
  std::string out(crypto_generichash_BYTES, '\0');
  crypto_generichash(writable_octets(out), out.size(), octets(code), code.size(), octets(purpose),
                     purpose.size());
  return out;
}

/// The nonce is a keyed hash of the content, because an entity must be deterministic.
std::string wrap_factor_key(std::string_view key, std::string_view wrapping_key) {
  std::string out(wrapping_overhead + key.size(), '\0');
  auto* nonce = writable_octets(out);
  crypto_generichash(nonce, crypto_secretbox_NONCEBYTES, octets(key), key.size(),
                     octets(wrapping_key), wrapping_key.size());
  crypto_secretbox_easy(nonce + crypto_secretbox_NONCEBYTES, octets(key), key.size(), nonce,
                        octets(wrapping_key));
  return out;
}

std::optional<std::string> unwrap_factor_key(std::string_view wrapped,
                                             std::string_view wrapping_key) {
  if (wrapped.size() <= wrapping_overhead || wrapping_key.size() != crypto_secretbox_KEYBYTES)
    return std::nullopt;
  std::string key(wrapped.size() - wrapping_overhead, '\0');
  const auto box = wrapped.substr(crypto_secretbox_NONCEBYTES);
  if (crypto_secretbox_open_easy(writable_octets(key), octets(box), box.size(), octets(wrapped),
                                 octets(wrapping_key))
      != 0)
    return std::nullopt;
  return key;
}

/// RFC 4226, section 5.3. Empty if OpenSSL does not offer HMAC-SHA-1.
std::string totp_code(std::string_view key, int64_t step) {
  std::array<unsigned char, sizeof(uint64_t)> counter{};
  for (size_t i = 0; i < counter.size(); ++i)
    counter[counter.size() - 1 - i]
      = static_cast<unsigned char>(static_cast<uint64_t>(step) >> (8 * i));
  std::array<unsigned char, EVP_MAX_MD_SIZE> mac{};
  unsigned length = 0;
  if (!HMAC(EVP_sha1(), key.data(), static_cast<int>(key.size()), counter.data(), counter.size(),
            mac.data(), &length))
    return {};
  const size_t offset = mac[length - 1] & 0x0fU;
  uint32_t number = 0;
  for (size_t i = 0; i < sizeof(number); ++i)
    number = (number << 8U) | mac[offset + i];
  const auto digits = std::string(totp_digits, '0') + std::to_string(number & 0x7fff'ffffU);
  return digits.substr(digits.size() - totp_digits);
}

/// Allows one step either way, for slow typing and for clocks that differ.
std::optional<int64_t> matching_step(std::string_view key, std::string_view code, int64_t time_ms) {
  const auto current = time_ms / totp_step_ms;
  for (auto step = current - 1; step <= current + 1; ++step)
    if (is_same_secret(totp_code(key, step), code))
      return step;
  return std::nullopt;
}

std::optional<refusal> check_code_wait(const SecondFactor& factor, int64_t time_ms) {
  if (factor.failures() < free_code_guesses)
    return std::nullopt;
  constexpr retry_policy waits{first_code_wait_ms, longest_code_wait_ms};
  const auto wait_ms = waits.delay_ms(factor.failures() - free_code_guesses + 1);
  const auto until_ms = factor.failed_ms() + wait_ms;
  if (is_due_or_misdated(until_ms, time_ms, wait_ms))
    return std::nullopt;
  constexpr int64_t one_minute_ms = 60'000;
  return refusal{TOO_MANY_ATTEMPTS,
                 phrase("sign-in.too-many-codes",
                        "Too many incorrect codes have been entered. Try again in {minutes, "
                        "plural, one {# minute} other {# minutes}}, or use a recovery code.",
                        {{"minutes", (until_ms - time_ms + one_minute_ms - 1) / one_minute_ms}})};
}

} // namespace

tl::expected<SecondFactor, refusal> enrol_factor(const AccountAddFactor& request, int64_t time_ms) {
  const auto& key = request.key();
  if (key.size() < min_factor_key_bytes || key.size() > max_factor_key_bytes)
    return refuse(INVALID_ARGUMENT, "The key must be " + std::to_string(min_factor_key_bytes)
                                      + " to " + std::to_string(max_factor_key_bytes)
                                      + " random bytes, written in Base32.");
  const auto is_complete
    = [](const std::string& code) { return normalised_code(code).size() == recovery_code_digits; };
  if (request.wrapping_key().size() != crypto_secretbox_KEYBYTES
      || request.recovery_codes_size() != recovery_code_count
      || !std::ranges::all_of(request.recovery_codes(), is_complete))
    return refuse(INVALID_ARGUMENT, "The wrapping key or the recovery codes are not valid. Send "
                                    "this command through the HTTP API, which supplies them.");
  const auto step = matching_step(key, normalised_code(request.code()), time_ms);
  if (!step)
    return refuse(INVALID_ARGUMENT,
                  phrase("account.code-mismatch",
                         "The code does not match. Check the key in your authenticator app and the "
                         "time on your phone, then enter the current code."));
  SecondFactor factor;
  factor.set_wrapped_key(wrap_factor_key(key, request.wrapping_key()));
  factor.add_used_steps(*step);
  for (const auto& code : request.recovery_codes())
    factor.add_recovery_hashes(recovery_hash(normalised_code(code)));
  return factor;
}

tl::expected<IdentityEvent, refusal> try_factor_code(const SecondFactor& factor,
                                                     const std::string& typed,
                                                     const std::string& wrapping_key,
                                                     int64_t time_ms) {
  const auto code = normalised_code(typed);
  if (code.empty())
    return tl::unexpected{code_required()};
  IdentityEvent attempt;
  // Recovery codes are too long to guess, so they never wait. Someone who has only the password
  // therefore cannot keep the holder out by entering incorrect codes.
  const auto hash = recovery_hash(code);
  for (int i = 0; i < factor.recovery_hashes_size(); ++i)
    if (is_same_secret(factor.recovery_hashes(i), hash)) {
      attempt.set_recovery_code_used(static_cast<uint32_t>(i));
      return attempt;
    }
  if (auto waiting = check_code_wait(factor, time_ms))
    return tl::unexpected{*waiting};
  const auto key = unwrap_factor_key(factor.wrapped_key(), wrapping_key);
  if (!key && code.size() == totp_digits)
    return refuse(CONFLICT, phrase("sign-in.factor-of-other-server",
                                   "Your authenticator app was set up before this account was "
                                   "moved or restored, so its codes no longer work. Use a "
                                   "recovery code, then set up two-step sign-in again."));
  const auto step = key ? matching_step(*key, code, time_ms) : std::nullopt;
  if (step && std::ranges::count(factor.used_steps(), *step) == 0)
    attempt.set_code_used(*step);
  else
    attempt.set_wrong_code_ms(time_ms);
  return attempt;
}

void apply_code_attempt(SecondFactor& factor, const IdentityEvent& attempt) {
  factor.set_failures(attempt.has_wrong_code_ms() ? factor.failures() + 1 : 0);
  factor.set_failed_ms(attempt.wrong_code_ms());
  if (attempt.has_code_used()) {
    auto& steps = *factor.mutable_used_steps();
    if (steps.size() >= max_used_code_steps)
      steps.erase(steps.begin());
    steps.Add(attempt.code_used());
  }
  auto& hashes = *factor.mutable_recovery_hashes();
  if (attempt.has_recovery_code_used()
      && attempt.recovery_code_used() < static_cast<uint32_t>(hashes.size()))
    hashes.DeleteSubrange(static_cast<int>(attempt.recovery_code_used()), 1);
}

} // namespace touchline::actors
