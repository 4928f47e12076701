// Hands letters to a mail server: SMTP through libcurl.
#pragma once

#include "messages/league/administration/mail.hpp"
#include "server/shared/email/letter.hpp"
#include "server/shared/email/smtp_reply.hpp"
#include "server/shared/settings/mail_settings.hpp"

#include <functional>
#include <memory>
#include <string>

namespace touchline::mail {

/// What became of a letter that was handed over.
struct handover {
  /// DELIVERED when the server has taken it; BOUNCED when it will never take this one; else
  /// PUT_OFF, also when its answer was lost.
  MailOutcome outcome = PUT_OFF;
  /// What the server or the network said, without the address of the letter.
  std::string reason;
  /// Meaningless when the email was delivered.
  smtp_fault fault = smtp_fault::email;
  /// The server's certificate was rejected, so nothing was sent.
  bool has_bad_certificate = false;
};

/// One connection, kept while letters follow one another. Belongs to one thread.
class smtp_connection {
public:
  /// `is_over` says when what is under way has to end. The password is read now.
  smtp_connection(const server::mail_settings& settings, std::function<bool()> is_over);
  smtp_connection(const smtp_connection&) = delete;
  smtp_connection& operator=(const smtp_connection&) = delete;
  ~smtp_connection();

  /// Checks the dates of the server's certificate against this time instead of the machine's clock.
  /// Call it before the first `send`.
  void verify_certificate_at(int64_t time_ms);

  handover send(const letter& x);

private:
  class conversation;

  std::unique_ptr<conversation> with_;
};

} // namespace touchline::mail
