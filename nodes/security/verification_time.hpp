// Verifying certificates when the machine's clock cannot be trusted.
#pragma once

#include <openssl/ssl.h>

#include <ctime>

namespace touchline::nodes {

/// Makes an `SSL_CTX`, as libcurl passes it, check certificates' dates against `time`.
inline void verify_certificates_at(void* tls_context, std::time_t time) {
  X509_VERIFY_PARAM_set_time(SSL_CTX_get0_param(static_cast<SSL_CTX*>(tls_context)), time);
}

} // namespace touchline::nodes
