#include "nodes/security/web_push.hpp"

#include "nodes/security/openssl_objects.hpp"
#include "touchline/signing.hpp"

#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/kdf.h>
#include <openssl/param_build.h>
#include <openssl/rand.h>

namespace touchline::nodes {

namespace {

using key_context_object = openssl_object<EVP_PKEY_CTX, EVP_PKEY_CTX_free>;

constexpr size_t p256_scalar_bytes = 32;
constexpr size_t p256_point_bytes = 65;

const unsigned char* input_bytes(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

unsigned char* output_bytes(std::string& text) {
  return reinterpret_cast<unsigned char*>(text.data());
}

int input_size(std::string_view text) {
  return static_cast<int>(text.size());
}

/// A public key, or with `scalar` a pair. Null if the point is not on the curve.
key_object p256_key(std::string_view point, const BIGNUM* scalar = nullptr) {
  const openssl_object<OSSL_PARAM_BLD, OSSL_PARAM_BLD_free> builder{OSSL_PARAM_BLD_new()};
  auto* list = builder.get();
  if (!list || OSSL_PARAM_BLD_push_utf8_string(list, OSSL_PKEY_PARAM_GROUP_NAME, "P-256", 0) != 1
      || OSSL_PARAM_BLD_push_octet_string(list, OSSL_PKEY_PARAM_PUB_KEY, point.data(), point.size())
           != 1
      || (scalar && OSSL_PARAM_BLD_push_BN(list, OSSL_PKEY_PARAM_PRIV_KEY, scalar) != 1))
    return nullptr;
  const openssl_object<OSSL_PARAM, OSSL_PARAM_free> parameters{OSSL_PARAM_BLD_to_param(list)};
  const key_context_object context{EVP_PKEY_CTX_new_from_name(nullptr, "EC", nullptr)};
  EVP_PKEY* key = nullptr;
  if (parameters && context && EVP_PKEY_fromdata_init(context.get()) == 1
      && EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_KEYPAIR, parameters.get()) == 1)
    return key_object{key};
  ERR_clear_error();
  return nullptr;
}

/// Empty for a null key.
std::string p256_point_of(const key_object& key) {
  std::string point(p256_point_bytes, '\0');
  size_t size = 0;
  const bool is_done
    = key
      && EVP_PKEY_get_octet_string_param(key.get(), OSSL_PKEY_PARAM_ENCODED_PUBLIC_KEY,
                                         output_bytes(point), point.size(), &size)
           == 1;
  return is_done && size == point.size() ? point : std::string{};
}

key_object vapid_key_pair(const signing_key& key) {
  // Twice as many bytes as the scalar has, so that reducing them leaves no bias.
  const auto seed = key.sign("touchline vapid 1", "1") + key.sign("touchline vapid 1", "2");
  const openssl_object<BIGNUM, BN_clear_free> scalar{
    BN_bin2bn(input_bytes(seed), input_size(seed), nullptr)};
  const openssl_object<BN_CTX, BN_CTX_free> context{BN_CTX_new()};
  const openssl_object<EC_GROUP, EC_GROUP_free> curve{
    EC_GROUP_new_by_curve_name(NID_X9_62_prime256v1)};
  if (!scalar || !context || !curve)
    return nullptr;
  BN_set_flags(scalar.get(), BN_FLG_CONSTTIME);
  const openssl_object<EC_POINT, EC_POINT_free> product{EC_POINT_new(curve.get())};
  std::string point(p256_point_bytes, '\0');
  const bool is_done
    = product
      && BN_nnmod(scalar.get(), scalar.get(), EC_GROUP_get0_order(curve.get()), context.get()) == 1
      && EC_POINT_mul(curve.get(), product.get(), scalar.get(), nullptr, nullptr, context.get())
           == 1
      && EC_POINT_point2oct(curve.get(), product.get(), POINT_CONVERSION_UNCOMPRESSED,
                            output_bytes(point), point.size(), context.get())
           == point.size();
  return is_done ? p256_key(point, scalar.get()) : nullptr;
}

/// Empty on failure.
std::string ecdh_secret(const key_object& own, const key_object& peer) {
  if (!own || !peer)
    return {};
  const key_context_object context{EVP_PKEY_CTX_new(own.get(), nullptr)};
  std::string secret(p256_scalar_bytes, '\0');
  auto size = secret.size();
  const bool is_done = context && EVP_PKEY_derive_init(context.get()) == 1
                       && EVP_PKEY_derive_set_peer(context.get(), peer.get()) == 1
                       && EVP_PKEY_derive(context.get(), output_bytes(secret), &size) == 1;
  return is_done ? secret : std::string{};
}

/// Empty on failure, and for an empty `input`.
std::string hkdf_sha256(std::string_view salt, std::string_view input, std::string_view info,
                        size_t size) {
  const key_context_object owner{EVP_PKEY_CTX_new_id(EVP_PKEY_HKDF, nullptr)};
  auto* context = owner.get();
  std::string out(size, '\0');
  const bool is_done
    = !input.empty() && context && EVP_PKEY_derive_init(context) == 1
      && EVP_PKEY_CTX_set_hkdf_md(context, EVP_sha256()) == 1
      && EVP_PKEY_CTX_set1_hkdf_salt(context, input_bytes(salt), input_size(salt)) == 1
      && EVP_PKEY_CTX_set1_hkdf_key(context, input_bytes(input), input_size(input)) == 1
      && EVP_PKEY_CTX_add1_hkdf_info(context, input_bytes(info), input_size(info)) == 1
      && EVP_PKEY_derive(context, output_bytes(out), &size) == 1;
  return is_done ? out : std::string{};
}

/// The only record of a message (RFC 8188), with its tag. Empty on failure.
std::string encrypt_push_record(std::string_view salt, std::string_view material,
                                std::string_view content) {
  using namespace std::string_view_literals;
  constexpr size_t cipher_key_bytes = 16;
  constexpr size_t cipher_nonce_bytes = 12;
  constexpr int cipher_tag_bytes = 16;
  constexpr char last_record = 2;
  const auto key = hkdf_sha256(salt, material, "Content-Encoding: aes128gcm\0"sv, cipher_key_bytes);
  const auto nonce = hkdf_sha256(salt, material, "Content-Encoding: nonce\0"sv, cipher_nonce_bytes);
  const openssl_object<EVP_CIPHER_CTX, EVP_CIPHER_CTX_free> owner{EVP_CIPHER_CTX_new()};
  auto* cipher = owner.get();
  const auto plain = std::string{content} + last_record;
  std::string out(plain.size() + cipher_tag_bytes, '\0');
  auto* tag = output_bytes(out) + plain.size();
  int size = 0;
  const bool is_done
    = cipher && !key.empty() && !nonce.empty()
      && EVP_EncryptInit_ex(cipher, EVP_aes_128_gcm(), nullptr, input_bytes(key),
                            input_bytes(nonce))
           == 1
      && EVP_EncryptUpdate(cipher, output_bytes(out), &size, input_bytes(plain), input_size(plain))
           == 1
      && EVP_EncryptFinal_ex(cipher, tag, &size) == 1
      && EVP_CIPHER_CTX_ctrl(cipher, EVP_CTRL_GCM_GET_TAG, cipher_tag_bytes, tag) == 1;
  return is_done ? out : std::string{};
}

/// A JSON Web Signature has the two numbers side by side, instead of in DER. Empty on failure.
std::string sign_es256(const key_object& key, std::string_view text) {
  const openssl_object<EVP_MD_CTX, EVP_MD_CTX_free> context{EVP_MD_CTX_new()};
  if (!key || !context)
    return {};
  auto size = static_cast<size_t>(EVP_PKEY_get_size(key.get()));
  std::string der(size, '\0');
  if (EVP_DigestSignInit(context.get(), nullptr, EVP_sha256(), nullptr, key.get()) != 1
      || EVP_DigestSign(context.get(), output_bytes(der), &size, input_bytes(text), text.size())
           != 1)
    return {};
  const auto* start = input_bytes(der);
  const openssl_object<ECDSA_SIG, ECDSA_SIG_free> parsed{
    d2i_ECDSA_SIG(nullptr, &start, static_cast<long>(size))};
  if (!parsed)
    return {};
  std::string out(2 * p256_scalar_bytes, '\0');
  BN_bn2binpad(ECDSA_SIG_get0_r(parsed.get()), output_bytes(out), p256_scalar_bytes);
  BN_bn2binpad(ECDSA_SIG_get0_s(parsed.get()), output_bytes(out) + p256_scalar_bytes,
               p256_scalar_bytes);
  return out;
}

} // namespace

bool is_push_public_key(std::string_view point) {
  return point.size() == p256_point_bytes && point.front() == POINT_CONVERSION_UNCOMPRESSED
         && p256_key(point) != nullptr;
}

std::optional<std::string> encrypt_push(std::string_view content, const std::string& receiver_key,
                                        std::string_view secret) {
  using namespace std::string_literals;
  constexpr size_t push_salt_bytes = 16;
  const key_object sender{EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256")};
  const auto sender_key = p256_point_of(sender);
  std::string salt(push_salt_bytes, '\0');
  if (content.size() > max_push_content_bytes || sender_key.empty()
      || RAND_bytes(output_bytes(salt), input_size(salt)) != 1)
    return std::nullopt;
  const auto material
    = hkdf_sha256(secret, ecdh_secret(sender, p256_key(receiver_key)),
                  "WebPush: info\0"s + receiver_key + sender_key, p256_scalar_bytes);
  const auto record = encrypt_push_record(salt, material, content);
  if (record.empty())
    return std::nullopt;
  const auto record_size_4096 = "\0\0\x10\0"s;
  return salt + record_size_4096 + static_cast<char>(sender_key.size()) + sender_key + record;
}

std::string vapid_public_key(const signing_key& key) {
  return to_base64(p256_point_of(vapid_key_pair(key)));
}

std::optional<std::string> vapid_authorization(const signing_key& key, std::string_view claims) {
  const auto pair = vapid_key_pair(key);
  const auto token = to_base64(R"({"typ":"JWT","alg":"ES256"})") + '.' + to_base64(claims);
  const auto signature = sign_es256(pair, token);
  if (signature.empty())
    return std::nullopt;
  return "vapid t=" + token + '.' + to_base64(signature) + ", k=" + to_base64(p256_point_of(pair));
}

} // namespace touchline::nodes
