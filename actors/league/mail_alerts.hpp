// How a context tells the mail manager that somebody should get an email.
#pragma once

#include "messages/league/administration/mail.hpp"
#include "touchline/entity.hpp"

#include <cstdint>
#include <string>
#include <utility>

namespace touchline::actors {

/// Collects the emails that one decision about a competition causes.
class mail_alerts {
public:
  mail_alerts(std::string league, std::string season);

  /// Each adds an item about the match with this number, and returns it for further details.
  MailItem& to_team(const std::string& team, MailItem::Topic topic, uint32_t number = 0);
  MailItem& to_account(const std::string& account, MailItem::Topic topic, uint32_t number);
  MailItem& to_administrators(MailItem::Topic topic, uint32_t number = 0);

  /// Sends nothing if there are no items, or while an upgrade is unfinished.
  template <class Event>
  void send(const header& head, decision<Event>& result) {
    if (!alert_.items().empty() && head.allows(3))
      result.send(std::move(alert_));
  }

private:
  MailItem& add(MailItem::Topic topic, uint32_t number);

  std::string league_;
  std::string season_;
  MailAlert alert_;
};

} // namespace touchline::actors
