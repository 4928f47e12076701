// The emails to applicants. The first contains nothing that the applicant typed but the address.
#pragma once

#include "messages/league/entries/entry_applications.hpp"
#include "server/shared/email/direct_mailer.hpp"

#include <string_view>

namespace touchline::mail {

/// The code in an applicant's link is "PYRAMID/ID", sealed for this purpose.
inline constexpr std::string_view entry_code_purpose = "touchline entry";

/// The effect entry.mail.
tl::expected<void, refusal> send_entry_email(const direct_mailer& mailer, const EntryMail& request);

} // namespace touchline::mail
