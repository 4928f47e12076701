#include "server/mail/item_sections.hpp"

#include <sstream>

namespace touchline::mail {

namespace {

optional_section notice_section(league_news& news, const MailItem& item) {
  if (!news.has_notice(item.league(), item.number()))
    return std::nullopt;
  email_section out{item.title()};
  std::istringstream text{item.text()};
  for (std::string line; std::getline(text, line);)
    if (line.find_first_not_of(" \t\r") != std::string::npos)
      out.paragraphs.emplace_back(line);
  out.link = {phrase("email.view-notices", "View notices"), "/notices/" + item.league()};
  return out;
}

} // namespace

optional_section section_about(league_news& news, const MailItem& item) {
  switch (item.topic()) {
    case MailItem::APPOINTMENT_CHANGED:
      return appointment_section(news, item);
    case MailItem::APPOINTMENT_DECLINED:
      return declined_section(news, item);
    case MailItem::REFEREE_NOTE:
      return note_section(news, item);
    case MailItem::REGISTRATIONS_PENDING:
      return registrations_section(news, item);
    case MailItem::REQUEST_OPEN:
      return open_request_section(news, item);
    case MailItem::REQUEST_ANSWERED:
      return answered_request_section(news, item);
    case MailItem::SCORE_UNCONFIRMED:
    case MailItem::SCORE_REMINDER:
      return unconfirmed_section(news, item);
    case MailItem::SCORE_DISPUTED:
      return disputed_section(news, item);
    case MailItem::SCORE_DECIDED:
      return decided_section(news, item);
    case MailItem::TRANSFER_OFFER:
      return offer_section(news, item);
    case MailItem::SUSPENSION:
      return suspension_section(news, item);
    case MailItem::SUSPENDED_SIGNING:
      return suspended_signing_section(news, item);
    case MailItem::RESULT_REMINDER:
      return missing_result_section(news, item);
    case MailItem::NOTICE:
      return notice_section(news, item);
    case MailItem::ERASURES_DUE:
      return retention_section(news, item);
    case MailItem::WEBHOOK_PAUSED:
      return webhook_section(news, item);
    case MailItem::PAYMENT_DUE:
      return payment_section(news, item);
    default:
      return std::nullopt;
  }
}

} // namespace touchline::mail
