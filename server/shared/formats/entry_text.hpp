// How statements, emails and spreadsheets describe the entries of a club's account.
#pragma once

#include "actors/league/treasury/club_accounts.hpp"
#include "touchline/phrase.hpp"

namespace touchline::server {

/// The charge or payment that a reversal or credit note goes back to; otherwise the entry itself.
const MoneyEntry& original_entry(const MoneyEntry& entry, const Treasury& records);

/// "Fee", "Payment" and so on.
phrase money_kind_text(MoneyEntry::Kind kind);

/// "Late result against Ash, 2027-01-09".
phrase offence_text(const FineCause& cause, const actors::club_accounts& accounts);

phrase money_entry_text(const MoneyEntry& entry, const Treasury& records,
                        const actors::club_accounts& accounts);

/// Sets the fields `text` and `phrase` of a reply.
template <class Reply>
void set_translatable_text(Reply& reply, const phrase& text) {
  reply.set_text(text.text());
  reply.set_phrase(text.json());
}

} // namespace touchline::server
