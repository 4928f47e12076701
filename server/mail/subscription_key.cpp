#include "server/mail/subscription_key.hpp"

#include "touchline/signing.hpp"

#include <charconv>

namespace touchline::mail {

namespace {

constexpr std::string_view purpose = "touchline mail 1";
constexpr size_t signature_bytes = 16;

std::string signed_text(const subscription& x) {
  return x.account + ':' + std::to_string(static_cast<int>(x.kind));
}

} // namespace

std::string subscription_key(const signing_key& key, const subscription& what) {
  auto content = signed_text(what);
  return to_base64(content) + '.'
         + to_base64(key.sign(purpose, content).substr(0, signature_bytes));
}

std::optional<subscription> read_subscription(const signing_key& key, std::string_view text) {
  const auto point = text.find('.');
  if (point == std::string_view::npos)
    return std::nullopt;
  const auto content = from_base64(text.substr(0, point));
  const auto signature = from_base64(text.substr(point + 1));
  if (!content || !signature || !key.verify(purpose, *content, *signature, signature_bytes))
    return std::nullopt;
  const auto colon = content->rfind(':');
  int kind = 0;
  std::from_chars(content->data() + colon + 1, content->data() + content->size(), kind);
  return MailKind_IsValid(kind)
           ? std::optional{subscription{content->substr(0, colon), static_cast<MailKind>(kind)}}
           : std::nullopt;
}

phrase words_of(MailKind kind) {
  switch (kind) {
    case MOVED_MATCHES:
      return phrase("email.kind-fixture-changes", "emails about fixture changes");
    case MISSING_RESULTS:
      return phrase("email.kind-missing-results", "reminders about missing results");
    case WEEKLY_SHEET:
      return phrase("email.kind-weekly", "the weekly summary");
    case APPOINTMENTS:
      return phrase("email.kind-appointments", "emails about referee appointments");
    case CHANGE_REQUESTS:
      return phrase("email.kind-requests", "emails about requests to rearrange");
    case UNCONFIRMED_REPORTS:
      return phrase("email.kind-unconfirmed", "emails about scores to confirm");
    case DISPUTED_REPORTS:
      return phrase("email.kind-disputed", "emails about disputed scores");
    case OFFERS:
      return phrase("email.kind-offers", "emails about transfer offers");
    case SUSPENSIONS:
      return phrase("email.kind-suspensions", "emails about suspensions");
    case ADMIN_TASKS:
      return phrase("email.kind-tasks", "emails about referees and registrations");
    case PAYMENT_REMINDERS:
      return phrase("email.kind-payments", "payment reminders");
    case NOTICES:
      return phrase("email.kind-notices", "the league's notices");
    default:
      return phrase("email.kind-other", "emails from the league");
  }
}

} // namespace touchline::mail
