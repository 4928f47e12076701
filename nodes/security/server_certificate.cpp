#include "nodes/security/server_certificate.hpp"

#include "nodes/security/openssl_objects.hpp"
#include "nodes/security/readable_file.hpp"

#include <openssl/err.h>

namespace touchline::nodes {

std::vector<certificate_finding> check_server_certificate(const std::filesystem::path& certificate,
                                                          const std::filesystem::path& key) {
  using file = certificate_finding::file;
  std::vector<certificate_finding> found;
  const auto shown = read_certificate(certificate);
  if (auto why = why_unreadable(certificate))
    found.push_back({file::certificate, *why + '.'});
  else if (!shown)
    found.push_back({file::certificate, certificate.string() + " is not a PEM certificate."});
  else if (X509_cmp_current_time(X509_get0_notAfter(shown.get())) < 0)
    found.push_back({file::certificate, certificate.string() + " has expired.", true});

  const auto secret = read_private_key(key);
  if (auto why = why_unreadable(key))
    found.push_back({file::key, *why + '.'});
  else if (!secret)
    found.push_back({file::key, key.string() + " is not a PEM private key without a passphrase."});
  else if (shown && X509_check_private_key(shown.get(), secret.get()) != 1)
    found.push_back(
      {file::key, key.string() + " is not the key for " + certificate.string() + '.'});
  ERR_clear_error();
  return found;
}

} // namespace touchline::nodes
