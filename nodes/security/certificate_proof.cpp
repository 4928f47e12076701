#include "nodes/security/certificate_proof.hpp"

#include "messages/runtime/text.hpp"
#include "nodes/security/account_roles.hpp"
#include "nodes/security/certificate_chain.hpp"

#include <openssl/err.h>

namespace touchline::nodes {

namespace {

using digest_object = openssl_object<EVP_MD_CTX, EVP_MD_CTX_free>;

/// What is signed is never mistaken for anything else that the key signs.
std::string signed_text(std::string_view challenge) {
  return "touchline login 1\n" + std::string{challenge};
}

const unsigned char* bytes_of(std::string_view x) {
  return reinterpret_cast<const unsigned char*>(x.data());
}

tl::unexpected<refusal> unproven(std::string why) {
  ERR_clear_error();
  return tl::unexpected<refusal>{{UNAUTHENTICATED, std::move(why)}};
}

certificate_chain parse_chain(std::string_view pem) {
  bio_object in{BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size()))};
  return read_chain(in.get());
}

} // namespace

tl::expected<std::string, refusal> sign_challenge(const std::filesystem::path& key,
                                                  std::string_view challenge) {
  auto secret = read_private_key(key);
  digest_object context{EVP_MD_CTX_new()};
  auto text = signed_text(challenge);
  size_t size = 0;
  if (!secret || !context
      || EVP_DigestSignInit(context.get(), nullptr, EVP_sha256(), nullptr, secret.get()) != 1
      || EVP_DigestSign(context.get(), nullptr, &size, bytes_of(text), text.size()) != 1) {
    ERR_clear_error();
    return tl::unexpected<refusal>{
      {INVALID_ARGUMENT,
       key.string() + " is not a PEM private key that can sign without a passphrase."}};
  }
  std::string out(size, '\0');
  auto done = EVP_DigestSign(context.get(), reinterpret_cast<unsigned char*>(out.data()), &size,
                             bytes_of(text), text.size());
  if (done != 1)
    return unproven("The challenge cannot be signed with " + key.string() + ".");
  out.resize(size);
  return out;
}

tl::expected<certificate_holder, refusal> check_proof(
  const std::filesystem::path& authority, const std::string& cluster, std::string_view certificate,
  std::string_view challenge, std::string_view signature, const std::string& shared_host) {
  if (authority.empty())
    return unproven(
      "This cluster does not use TLS, so it cannot accept certificates. Sign in with an account.");
  if (certificate.size() > max_certificate_bytes || signature.size() > max_signature_bytes)
    return unproven("The certificate or its signature is too large.");
  auto chain = parse_chain(certificate);
  auto& parsed = chain.first;
  if (!parsed)
    return unproven("The client certificate is not a PEM certificate.");
  auto why = refused_by(authority, chain, X509_PURPOSE_SSL_CLIENT)
               .value_or("the node's CA certificate cannot be read");
  if (!why.empty())
    return unproven(
      "The certificate cannot be verified against the cluster's certificate authority: " + why
      + ".");
  auto name = subject_field(*parsed, NID_commonName);
  const auto names_cluster = subject_field(*parsed, NID_organizationName) == cluster;
  if (!names_cluster && !is_certificate_of(*parsed, {}, cluster, shared_host))
    return unproven("The certificate of " + excerpt(name) + " belongs to another cluster.");
  digest_object context{EVP_MD_CTX_new()};
  auto text = signed_text(challenge);
  if (!context
      || EVP_DigestVerifyInit(context.get(), nullptr, EVP_sha256(), nullptr,
                              X509_get0_pubkey(parsed.get()))
           != 1
      || EVP_DigestVerify(context.get(), bytes_of(signature), signature.size(), bytes_of(text),
                          text.size())
           != 1)
    return unproven("The challenge was not signed with the key that matches the certificate of "
                    + excerpt(name) + ".");
  if (!names_cluster)
    return certificate_holder{"holder-of-the-node-certificate", OPERATOR};
  return certificate_holder{name, role_named(subject_field(*parsed, NID_organizationalUnitName))};
}

} // namespace touchline::nodes
