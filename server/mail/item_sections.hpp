// What emails say about each topic of a MailItem. Each function reads the present state, and
// returns nothing if the reason for the email has gone. The mail manager has already checked that
// the account is the item's recipient.
#pragma once

#include "server/mail/email_section.hpp"

namespace touchline::mail {

/// In referee_sections.cpp.
optional_section appointment_section(league_news& news, const MailItem& item);
optional_section declined_section(league_news& news, const MailItem& item);
optional_section note_section(league_news& news, const MailItem& item);

/// In request_sections.cpp.
optional_section open_request_section(league_news& news, const MailItem& item);
optional_section answered_request_section(league_news& news, const MailItem& item);

/// In score_sections.cpp.
optional_section unconfirmed_section(league_news& news, const MailItem& item);
optional_section disputed_section(league_news& news, const MailItem& item);
optional_section decided_section(league_news& news, const MailItem& item);
optional_section missing_result_section(league_news& news, const MailItem& item);

/// In player_sections.cpp.
optional_section registrations_section(league_news& news, const MailItem& item);
optional_section offer_section(league_news& news, const MailItem& item);
optional_section suspension_section(league_news& news, const MailItem& item);
optional_section suspended_signing_section(league_news& news, const MailItem& item);

/// In retention_section.cpp.
optional_section retention_section(league_news& news, const MailItem& item);

/// In webhook_section.cpp.
optional_section webhook_section(league_news& news, const MailItem& item);

/// In payment_section.cpp.
optional_section payment_section(league_news& news, const MailItem& item);

/// The section for any item.
optional_section section_about(league_news& news, const MailItem& item);

} // namespace touchline::mail
