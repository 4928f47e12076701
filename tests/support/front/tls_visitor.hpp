// A connection with TLS to a port of loopback, which trusts everybody.
#pragma once

#include "nodes/security/certificates.hpp"
#include "nodes/security/openssl_objects.hpp"
#include "tests/support/front/http_client.hpp"

#include <openssl/ssl.h>

#include <cstdint>
#include <filesystem>
#include <memory>
#include <stdexcept>
#include <string>

namespace touchline::testing {

class tls_visitor {
public:
  explicit tls_visitor(uint16_t port)
    : context_{SSL_CTX_new(TLS_client_method()), SSL_CTX_free},
      connection_{BIO_new_ssl_connect(context_.get()), BIO_free_all} {
    BIO_set_conn_hostname(connection_.get(), ("127.0.0.1:" + std::to_string(port)).c_str());
    if (BIO_do_connect(connection_.get()) != 1)
      throw std::runtime_error{"nobody speaks TLS on the port"};
  }

  /// In the certificate that it is shown.
  std::string shown_name() const {
    SSL* ssl = nullptr;
    BIO_get_ssl(connection_.get(), &ssl);
    nodes::certificate_object certificate{SSL_get1_peer_certificate(ssl)};
    return certificate ? nodes::subject_field(*certificate, NID_commonName) : std::string{};
  }

  /// The head of the answer, and what came with it.
  std::string ask(const std::string& path) const {
    auto request = request_bytes("GET", path);
    BIO_write(connection_.get(), request.data(), static_cast<int>(request.size()));
    std::string answer;
    char piece[2'048]{};
    while (answer.find("\r\n\r\n") == std::string::npos) {
      auto bytes = BIO_read(connection_.get(), piece, sizeof piece);
      if (bytes <= 0)
        break;
      answer.append(piece, static_cast<size_t>(bytes));
    }
    return answer;
  }

private:
  std::unique_ptr<SSL_CTX, void (*)(SSL_CTX*)> context_;
  std::unique_ptr<BIO, void (*)(BIO*)> connection_;
};

/// The files of a server, `server.pem` and `server.key`, which can be replaced.
class replaced_certificate {
public:
  explicit replaced_certificate(std::filesystem::path folder) : folder_{std::move(folder)} {
    nodes::certificate_request wanted;
    wanted.folder = folder_;
    wanted.clients = {"old", "new"};
    if (!nodes::make_certificates(wanted))
      throw std::runtime_error{"there are no certificates"};
  }

  std::filesystem::path certificate() const { return folder_ / "server.pem"; }
  std::filesystem::path key() const { return folder_ / "server.key"; }

  /// "old" or "new"; the certificate calls it "client-old".
  void use(const std::string& name) const {
    namespace fs = std::filesystem;
    for (auto* ending : {".pem", ".key"})
      fs::copy_file(folder_ / ("client-" + name + ending),
                    folder_ / (std::string{"server"} + ending),
                    fs::copy_options::overwrite_existing);
  }

private:
  std::filesystem::path folder_;
};

} // namespace touchline::testing
