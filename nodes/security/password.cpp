#include "nodes/security/password.hpp"

#include "actors/runtime/identity/identity.hpp"
#include "messages/runtime/text.hpp"

#include <sodium.h>

namespace touchline::nodes {

static_assert(actors::salt_bytes == crypto_pwhash_argon2id_SALTBYTES);
static_assert(actors::min_password_memory == crypto_pwhash_argon2id_MEMLIMIT_MIN);
static_assert(actors::min_password_operations == crypto_pwhash_argon2id_OPSLIMIT_MIN);

namespace {

std::string random_bytes(size_t bytes) {
  std::string result(bytes, '\0');
  randombytes_buf(result.data(), result.size());
  return result;
}

} // namespace

std::optional<phrase> check_password(std::string_view password) {
  if (password.size() < min_password_bytes)
    return phrase("sign-in.password-too-short",
                  "The password is too short. Use at least {limit} characters.",
                  {{"limit", min_password_bytes}});
  if (password.size() > max_password_bytes)
    return phrase("sign-in.password-too-long",
                  "The password is too long. The limit is {limit} bytes.",
                  {{"limit", max_password_bytes}});
  if (!count_code_points(password))
    return phrase("sign-in.password-not-utf-8", "The password is not valid UTF-8.");
  return std::nullopt;
}

PasswordParameters draw_parameters(const password_cost& cost) {
  PasswordParameters result;
  result.set_salt(random_bytes(actors::salt_bytes));
  result.set_operations(cost.operations);
  result.set_memory_bytes(cost.memory_bytes);
  return result;
}

tl::expected<std::string, refusal> derive_proof(std::string_view password,
                                                const PasswordParameters& parameters) {
  if (auto wrong = check_password(password))
    return tl::unexpected<refusal>{refusal{INVALID_ARGUMENT, *wrong}};
  if (auto wrong = actors::check_password_parameters(parameters))
    return tl::unexpected<refusal>{refusal{INVALID_ARGUMENT, *wrong}};
  std::string proof(actors::proof_bytes, '\0');
  auto failed = crypto_pwhash_argon2id(
    reinterpret_cast<unsigned char*>(proof.data()), proof.size(), password.data(), password.size(),
    reinterpret_cast<const unsigned char*>(parameters.salt().data()), parameters.operations(),
    parameters.memory_bytes(), crypto_pwhash_argon2id_ALG_ARGON2ID13);
  if (failed)
    return tl::unexpected<refusal>{
      refusal{UNAVAILABLE, "There is not enough memory to hash the password: "
                             + std::to_string(parameters.memory_bytes()) + " bytes are needed."}};
  return proof;
}

} // namespace touchline::nodes
