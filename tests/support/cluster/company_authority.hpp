// Certificates as companies have them: a root, an authority that it has signed, and names that are
// none of Touchline's.
#pragma once

#include "nodes/security/certificate_chain.hpp"
#include "tests/support/process.hpp"

#include <boost/test/unit_test.hpp>

#include <sys/stat.h>

#include <string>
#include <utility>
#include <vector>

namespace touchline::testing {

struct company_authority : work_folder {
  company_authority() {
    write("root", {&root_});
    write("issuing", {&issuing_});
  }

  std::string root() const { return *this / "root.pem"; }
  std::string issuing() const { return *this / "issuing.pem"; }

  /// Makes NAME.pem, with the issuing authority behind the certificate, and NAME.key. `names` as
  /// OpenSSL writes them: "IP:127.0.0.1,DNS:league.example.org".
  void issue(const std::string& name, const std::string& names) {
    auto made = make(name + ".example.org", &issuing_,
                     {{NID_basic_constraints, "critical,CA:FALSE"},
                      {NID_ext_key_usage, "serverAuth,clientAuth"},
                      {NID_subject_alt_name, names}});
    write(name, {&made, &issuing_});
  }

private:
  struct issued {
    nodes::certificate_object certificate;
    nodes::key_object key;
  };

  static issued make(const std::string& name, const issued* by,
                     const std::vector<std::pair<int, std::string>>& extensions) {
    constexpr long day_seconds = 86'400;
    static long serial = 0;
    issued out{nodes::certificate_object{X509_new()}, nodes::key_object{EVP_EC_gen("P-256")}};
    auto* x = out.certificate.get();
    const auto& issuer = by ? *by : out;
    X509_set_version(x, 2);
    ASN1_INTEGER_set(X509_get_serialNumber(x), ++serial);
    for (auto& [field, value] : {std::pair{"O", std::string{"Example Ltd"}}, std::pair{"CN", name}})
      X509_NAME_add_entry_by_txt(X509_get_subject_name(x), field, MBSTRING_UTF8,
                                 reinterpret_cast<const unsigned char*>(value.c_str()), -1, -1, 0);
    X509_set_issuer_name(x, X509_get_subject_name(issuer.certificate.get()));
    X509_gmtime_adj(X509_getm_notBefore(x), -day_seconds);
    X509_gmtime_adj(X509_getm_notAfter(x), 90 * day_seconds);
    X509_set_pubkey(x, out.key.get());
    X509V3_CTX context;
    X509V3_set_ctx(&context, issuer.certificate.get(), x, nullptr, nullptr, 0);
    for (auto& [id, value] : extensions) {
      nodes::extension_object made{X509V3_EXT_nconf_nid(nullptr, &context, id, value.c_str())};
      BOOST_TEST_REQUIRE(X509_add_ext(x, made.get(), -1) == 1);
    }
    BOOST_TEST_REQUIRE(X509_sign(x, issuer.key.get(), EVP_sha256()) > 0);
    return out;
  }

  void write(const std::string& name, const std::vector<const issued*>& chain) const {
    nodes::bio_object certificates{BIO_new_file((*this / (name + ".pem")).c_str(), "w")};
    for (const auto* x : chain)
      BOOST_TEST_REQUIRE(PEM_write_bio_X509(certificates.get(), x->certificate.get()) == 1);
    auto file = *this / (name + ".key");
    nodes::bio_object key{BIO_new_file(file.c_str(), "w")};
    BOOST_TEST_REQUIRE(PEM_write_bio_PrivateKey(key.get(), chain.front()->key.get(), nullptr,
                                                nullptr, 0, nullptr, nullptr)
                       == 1);
    ::chmod(file.c_str(), S_IRUSR | S_IWUSR);
  }

  static std::vector<std::pair<int, std::string>> signs() {
    return {{NID_basic_constraints, "critical,CA:TRUE"}, {NID_key_usage, "critical,keyCertSign"}};
  }

  issued root_ = make("Example root", nullptr, signs());
  issued issuing_ = make("Example issuing", &root_, signs());
};

} // namespace touchline::testing
