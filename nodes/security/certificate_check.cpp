#include "nodes/security/certificate_check.hpp"

#include "messages/runtime/text.hpp"
#include "nodes/security/certificate_chain.hpp"
#include "nodes/security/readable_file.hpp"
#include "text/counted.hpp"

#include <array>
#include <ctime>

#include <openssl/err.h>
#include <sys/stat.h>
#include <unistd.h>

namespace touchline::nodes {

namespace {

using where = certificate_finding::file;

/// Root may let a service read a key through its group, as Kubernetes does with a Secret.
bool is_exposed_key(const struct stat& about) {
  const mode_t allowed = about.st_uid == 0 && ::geteuid() != 0 ? S_IRGRP : 0;
  return (about.st_mode & (S_IRWXG | S_IRWXO) & ~allowed) != 0;
}

class certificate_checker {
public:
  certificate_checker(const certificate_files& files, std::string member, std::string cluster,
                      std::string host)
    : files_{files},
      member_{std::move(member)},
      cluster_{std::move(cluster)},
      host_{std::move(host)} {}

  std::vector<certificate_finding> check() {
    auto authority = there(where::ca, files_.ca) ? read_certificate(files_.ca) : nullptr;
    if (!authority)
      find(where::ca, files_.ca.string() + " is not a PEM certificate");
    auto certificate = there(where::certificate, files_.certificate)
                         ? read_certificate(files_.certificate)
                         : nullptr;
    if (!certificate)
      find(where::certificate, files_.certificate.string() + " is not a PEM certificate");
    check_key_file(certificate.get());
    if (certificate) {
      check_subject(*certificate);
      check_end(*certificate);
    }
    if (certificate && authority)
      check_signature();
    ERR_clear_error();
    return std::move(found_);
  }

private:
  /// Only the first finding about a file that is no file or not the right one is kept.
  void find(where file, const std::string& what, bool warning = false) {
    if (missing_[static_cast<size_t>(file)])
      return;
    found_.push_back({file, what + '.', warning});
  }

  bool there(where file, const std::filesystem::path& path) {
    const auto why = why_unreadable(path);
    if (!why)
      return true;
    find(file, *why);
    missing_[static_cast<size_t>(file)] = true;
    return false;
  }

  void check_key_file(const X509* certificate) {
    if (!there(where::key, files_.key))
      return;
    struct stat about {};
    if (::stat(files_.key.c_str(), &about) == 0 && is_exposed_key(about))
      find(where::key, files_.key.string()
                         + " can be read or written by other users; restrict it with chmod 600");
    auto key = read_private_key(files_.key);
    if (!key)
      find(where::key, files_.key.string() + " is not a PEM private key without a passphrase");
    else if (certificate && X509_check_private_key(certificate, key.get()) != 1)
      find(where::key, files_.key.string() + " is not the key for " + files_.certificate.string());
  }

  void check_subject(const X509& certificate) {
    if (is_certificate_of(certificate, member_, cluster_, host_))
      return;
    auto is_of = files_.certificate.string() + " was issued for ";
    if (auto name = subject_field(certificate, NID_commonName); name != member_)
      find(where::certificate, is_of + '"' + excerpt(name) + "\", not for \"" + member_ + '"');
    if (auto name = subject_field(certificate, NID_organizationName); name != cluster_)
      find(where::certificate,
           is_of + "the cluster \"" + excerpt(name) + "\", not for \"" + cluster_ + '"');
  }

  void check_end(const X509& certificate) {
    int days = 0;
    int seconds = 0;
    if (ASN1_TIME_diff(&days, &seconds, nullptr, X509_get0_notAfter(&certificate)) == 1 && days >= 0
        && seconds >= 0 && days < expiry_warning_days)
      find(where::certificate,
           files_.certificate.string() + " expires in "
             + counted(static_cast<uint64_t>(days), "day"),
           true);
  }

  void check_signature() {
    bio_object in{BIO_new_file(files_.certificate.c_str(), "r")};
    auto why = refused_by(files_.ca, read_chain(in.get()));
    if (!why)
      find(where::ca, files_.ca.string() + " cannot be used as a certificate authority");
    else if (!why->empty())
      find(where::certificate, files_.certificate.string()
                                 + " cannot be verified against the certificate authority "
                                 + files_.ca.string() + ": " + *why);
  }

  const certificate_files& files_;
  std::string member_;
  std::string cluster_;
  std::string host_;
  std::array<bool, 3> missing_{};
  std::vector<certificate_finding> found_;
};

} // namespace

std::optional<int64_t> certificate_end_ms(const std::filesystem::path& file) {
  std::error_code failed;
  auto certificate = std::filesystem::exists(file, failed) ? read_certificate(file) : nullptr;
  std::tm end{};
  auto readable = certificate && ASN1_TIME_to_tm(X509_get0_notAfter(certificate.get()), &end) == 1;
  ERR_clear_error();
  constexpr int64_t second_ms = 1'000;
  return readable ? std::optional{int64_t{::timegm(&end)} * second_ms} : std::nullopt;
}

std::vector<certificate_finding> check_certificate(const certificate_files& files,
                                                   const std::string& member,
                                                   const std::string& cluster,
                                                   const std::string& host) {
  return certificate_checker{files, member, cluster, host}.check();
}

} // namespace touchline::nodes
