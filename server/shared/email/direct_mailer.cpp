#include "server/shared/email/direct_mailer.hpp"

#include "server/shared/email/header_text.hpp"
#include "server/shared/email/smtp_connection.hpp"
#include "server/shared/formats/email_language.hpp"
#include "touchline/effect.hpp"

namespace touchline::mail {

tl::expected<void, refusal> direct_mailer::send(letter email,
                                                const std::string& language_tag) const {
  if (email.from_address.empty()) {
    email.league = email.from_name = settings.name;
    email.from_address = settings.from;
  }
  email.id += settings.from.substr(settings.from.rfind('@'));
  email.date = date_text(host.time().now_ms, {});
  email.language = language_tag;
  email.translation_note = language_tagged(language_tag).translation_note();
  const auto sent = smtp_connection{settings, [this] { return stop.stop_requested(); }}.send(email);
  if (sent.outcome == DELIVERED) {
    metrics.delivered->inc();
    return {};
  }
  if (sent.outcome == BOUNCED) {
    metrics.refused->inc();
    return refuse(CONFLICT, sent.reason);
  }
  metrics.put_off->inc();
  return try_again(sent.reason);
}

} // namespace touchline::mail
