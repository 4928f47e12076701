// An error as an HTTP client gets it: application/problem+json (RFC 9457).
#pragma once

#include "touchline/message.hpp"

#include <cstdint>
#include <string>

namespace touchline {

/// A refusal with the details that only HTTP has.
struct http_problem {
  /// 0 for the usual status of the code.
  unsigned status = 0;
  ErrorCode code = INVALID_ARGUMENT;
  /// One sentence that a person can act on.
  phrase detail;
  /// The field, parameter or header that is wrong; empty for none.
  std::string field = {};
  /// For the header Retry-After, in milliseconds; 0 for the default.
  int64_t retry_after_ms = 0;
};

/// A problem with the usual status of its code.
http_problem problem_of(const refusal& why);
http_problem problem_of(ErrorCode code, phrase detail, std::string field = {});

/// The status that touchline/errors.proto gives a code.
unsigned http_status(ErrorCode code);

/// The gateway's own texts for UNAVAILABLE and OVERLOADED, which its pages translate.
phrase records_unavailable();
phrase server_busy();

} // namespace touchline
