#include "actors/league/treasury/named_entries.hpp"

#include "actors/league/treasury/club_accounts.hpp"

namespace touchline::actors {

refusal already_reversed(const MoneyEntry& entry) {
  return {CONFLICT, phrase("money.already-reversed", "{document} has already been reversed.",
                           {{"document", entry.document()}})};
}

refusal missing_entry(uint32_t number, const bookkeeper& books) {
  if (number > 0 && number <= last_entry_of(books.state()) && !find_entry(books.records(), number))
    return {CONFLICT, phrase("money.closed-entry",
                             "This entry belongs to a closed financial year. Record a new charge, "
                             "payment or refund instead.")};
  return {NOT_FOUND, phrase("money.unknown-entry", "The accounts have no entry {number}.",
                            {{"number", number}})};
}

tl::expected<const MoneyEntry*, refusal> named_invoice(uint32_t number, const bookkeeper& books) {
  const auto* entry = find_entry(books.records(), number);
  if (!entry)
    return tl::unexpected{missing_entry(number, books)};
  if (!is_invoice(*entry))
    return refuse(CONFLICT,
                  phrase("money.not-an-invoice", "{document} is not an invoice for a fee or fine.",
                         {{"document", entry->document()}}));
  if (!is_in_force(*entry))
    return tl::unexpected{already_reversed(*entry)};
  return entry;
}

int64_t share_after_credit_notes(const MoneyEntry& invoice, const std::string& team,
                                 const bookkeeper& books) {
  const auto reduces = [&invoice](const MoneyEntry& x) {
    return x.applies_to() == invoice.entry() && is_credit_note(x) && is_in_force(x);
  };
  auto share = team_share(invoice, team);
  for (const auto* note : books.entries_after(invoice, reduces))
    share += team_share(*note, team);
  return share;
}

} // namespace touchline::actors
