// A mail server's reply, and whose problem it reports.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace touchline::mail {

/// Bytes of a reply that are kept.
inline constexpr size_t max_smtp_reply_bytes = 1'000;

/// What a failed attempt is blamed on.
enum class smtp_fault {
  /// This email or its recipient.
  email,
  /// The server, the login, the sender or a quota: no other email would be accepted either.
  server,
  /// A permanent rejection whose code does not tell. Servers report a rejected sender at RCPT, with
  /// the same codes as a rejected recipient.
  unclear,
  /// The connection ended or timed out while the email was being sent.
  connection
};

/// The last reply of a server, put together from its lines.
class smtp_reply {
public:
  /// A line that follows the last line of a reply begins the next reply.
  void add_line(std::string_view line);

  /// Such as 550; 0 without a reply.
  int code() const;

  /// All lines as one, with the codes only once. Valid UTF-8, at most `max_smtp_reply_bytes`.
  std::string text() const;

  /// For a negative reply to RCPT or DATA. Uses the codes (RFC 5321, RFC 3463), never the wording.
  smtp_fault fault(bool after_data) const;

private:
  std::string text_;
  bool continues_ = false;
};

} // namespace touchline::mail
