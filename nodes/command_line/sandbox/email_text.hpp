// Makes an email of the simulated mail server readable.
#pragma once

#include <string>
#include <string_view>

namespace touchline::sandbox {

/// Without control characters, except for the line ends of the text.
struct readable_email {
  std::string to;
  std::string subject;
  /// The first part, which is the plain text if there are alternatives.
  std::string text;
};

/// Decodes Base64 words in the subject, and quoted-printable text.
readable_email read_email(std::string_view bytes);

} // namespace touchline::sandbox
