// The treasurer's corrections: credit notes, reversals and document numbers.
#include "actors/league/treasury/club_accounts.hpp"
#include "actors/league/treasury/money_checks.hpp"
#include "actors/league/treasury/named_entries.hpp"
#include "actors/league/treasury/treasury.hpp"
#include "actors/league/treasury/treasury_limits.hpp"
#include "actors/league/treasury/write_offs.hpp"
#include "league/files/formats/currency.hpp"

#include <algorithm>
#include <optional>
#include <vector>

namespace touchline::actors {

namespace {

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

std::optional<refusal> reverse_named_entry(uint32_t number, const std::string& reason,
                                           bookkeeper& books) {
  const auto* entry = find_entry(books.records(), number);
  if (!entry)
    return missing_entry(number, books);
  if (entry->reversed_by() != 0)
    return already_reversed(*entry);
  if (entry->reverses() != 0 || entry->kind() == MoneyEntry::CARRIED
      || entry->kind() == MoneyEntry::CREDIT_MOVED)
    return refusal{CONFLICT,
                   phrase("money.not-reversible",
                          "{document} cannot be reversed. Record a new charge or payment instead.",
                          {{"document", entry->document()}})};
  if (auto wrong = check_entry_note(reason))
    return refusal{INVALID_ARGUMENT, *wrong};
  reverse_entry(*entry, reason, books);
  books.report_reversal(*entry, true);
  return std::nullopt;
}

} // namespace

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
  if (auto refused = reverse_named_entry(message.entry(), message.reason(), books))
    return tl::unexpected{*refused};
  return books.finish_with_entries();
}

decided<TreasuryEvent> treasury::decide(const state& present, const MoneyUndo& message,
                                        const header& head) {
  if (auto wrong = check_money_undo(message))
    return refuse(INVALID_ARGUMENT, *wrong);
  std::vector<uint32_t> numbers{message.entries().begin(), message.entries().end()};
  for (const auto& x : present.records().entries())
    if (message.batch() != 0 && x.batch() == message.batch())
      numbers.push_back(x.entry());
  bookkeeper books{present, head};
  if (numbers.empty())
    return tl::unexpected{missing_entry(message.batch(), books)};
  for (const auto number : numbers)
    if (books.entry(number).reversed_by() == 0)
      if (auto refused = reverse_named_entry(number, message.reason(), books))
        return tl::unexpected{*refused};
  if (books.entered().entries().empty())
    return tl::unexpected{already_reversed(books.entry(numbers.front()))};
  return books.finish_with_entries();
}

decided<TreasuryEvent> treasury::decide(const state& present, const MoneyRenumber& message,
                                        const header&) {
  const auto issued = present.has_issued() ? present.issued() : last_numbers_of(present);
  auto next = next_numbers_of(present);
  next.MergeFrom(message.next_numbers());
  if (next.invoice() <= issued.invoice() || next.receipt() <= issued.receipt()
      || next.adjustment() <= issued.adjustment()
      || std::max({next.invoice(), next.receipt(), next.adjustment()}) > max_document_number)
    return refuse(
      CONFLICT,
      phrase("money.number-used",
             "The next numbers must be at least {invoice} for invoices, "
             "{receipt} for receipts and {adjustment} for adjustments, and at most {most}.",
             {{"invoice", issued.invoice() + 1},
              {"receipt", issued.receipt() + 1},
              {"adjustment", issued.adjustment() + 1},
              {"most", max_document_number}}));
  decision<event> result;
  auto& last = *result.events.emplace_back().mutable_renumbered();
  last.set_invoice(next.invoice() - 1);
  last.set_receipt(next.receipt() - 1);
  last.set_adjustment(next.adjustment() - 1);
  return std::move(result.answer_with(next));
}

} // namespace touchline::actors
