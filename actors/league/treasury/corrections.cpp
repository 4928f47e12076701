#include "actors/league/treasury/corrections.hpp"

#include "actors/league/treasury/club_accounts.hpp"
#include "actors/league/treasury/money_checks.hpp"
#include "actors/league/treasury/treasury.hpp"
#include "actors/league/treasury/write_offs.hpp"
#include "league/files/formats/currency.hpp"

namespace touchline::actors {

namespace {

refusal already_reversed(const MoneyEntry& entry) {
  return {CONFLICT, phrase("money.already-reversed", "{document} has already been reversed.",
                           {{"document", entry.document()}})};
}

tl::expected<int64_t, refusal> reduction_of(const ChargeReduce& request, const MoneyEntry& invoice,
                                            const bookkeeper& books) {
  const phrase_parameter document{"document", invoice.document()};
  if (team_share(invoice, request.team()) == 0)
    return refuse(NOT_FOUND,
                  phrase("money.not-on-invoice",
                         "{document} does not charge this team. Choose one of the teams on it.",
                         {document}));
  const auto left = share_after_credit_notes(invoice, request.team(), books);
  if (left == 0)
    return refuse(CONFLICT, phrase("money.fully-credited",
                                   "This team's share of {document} has already been reduced to 0.",
                                   {document}));
  if (!request.has_amount())
    return left;
  if (request.amount().currency() != invoice.currency() || request.amount().minor_units() > left)
    return refuse(
      CONFLICT, phrase("money.reduction-too-large",
                       "You can reduce this team's share of {document} by at most {amount}.",
                       {document, {"amount", league::currency_phrase(left, invoice.currency())}}));
  return request.amount().minor_units();
}

} // namespace

tl::expected<const MoneyEntry*, refusal> named_entry(uint32_t number, const bookkeeper& books) {
  if (const auto* entry = find_entry(books.records(), number))
    return entry;
  return refuse(NOT_FOUND, phrase("money.unknown-entry", "The accounts have no entry {number}.",
                                  {{"number", number}}));
}

tl::expected<const MoneyEntry*, refusal> named_invoice(uint32_t number, const bookkeeper& books) {
  auto entry = named_entry(number, books);
  if (entry && !is_invoice(**entry))
    return refuse(CONFLICT,
                  phrase("money.not-an-invoice", "{document} is not an invoice for a fee or fine.",
                         {{"document", (*entry)->document()}}));
  if (entry && !is_in_force(**entry))
    return tl::unexpected{already_reversed(**entry)};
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

decided<TreasuryEvent> treasury::decide(const state& present, const ChargeReduce& message,
                                        const header& head) {
  if (auto wrong = check_reduction(message))
    return refuse(INVALID_ARGUMENT, *wrong);
  bookkeeper books{present, head};
  const auto named = named_invoice(message.entry(), books);
  if (!named)
    return tl::unexpected{named.error()};
  const auto& invoice = **named;
  const auto amount = reduction_of(message, invoice, books);
  if (!amount)
    return tl::unexpected{amount.error()};
  MoneyEntry note;
  note.set_kind(invoice.kind());
  note.set_currency(invoice.currency());
  note.set_date(std::max(books.today(), invoice.date()));
  note.set_title(message.reason());
  note.set_applies_to(invoice.entry());
  add_part(note, message.team(), -*amount);
  name_charge(*note.mutable_parts(0), invoice.entry(), *amount);
  const auto number = books.enter(std::move(note));
  release_write_offs(invoice, {{message.team(), *amount}}, number, books);
  return books.finish_with_entries();
}

decided<TreasuryEvent> treasury::decide(const state& present, const MoneyReverse& message,
                                        const header& head) {
  bookkeeper books{present, head};
  const auto named = named_entry(message.entry(), books);
  if (!named)
    return tl::unexpected{named.error()};
  const auto& entry = **named;
  if (entry.reversed_by() != 0)
    return tl::unexpected{already_reversed(entry)};
  if (entry.reverses() != 0 || entry.kind() == MoneyEntry::CARRIED
      || entry.kind() == MoneyEntry::CREDIT_MOVED)
    return refuse(CONFLICT,
                  phrase("money.not-reversible",
                         "{document} cannot be reversed. Record a new charge or payment instead.",
                         {{"document", entry.document()}}));
  if (auto wrong = check_entry_note(message.reason()))
    return refuse(INVALID_ARGUMENT, *wrong);
  reverse_entry(entry, message.reason(), books);
  books.report_reversal(entry, true);
  return books.finish_with_entries();
}

} // namespace touchline::actors
