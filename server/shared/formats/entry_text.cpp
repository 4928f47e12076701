#include "server/shared/formats/entry_text.hpp"

namespace touchline::server {

namespace {

phrase with_detail(const phrase& what, const phrase& detail) {
  return detail.empty()
           ? what
           : phrase("money.with-detail", "{what}: {detail}", {{"what", what}, {"detail", detail}});
}

phrase offence_against(FineCause::Offence offence, const phrase_parameter& opponents) {
  if (offence == FineCause::WALKOVER)
    return phrase("money.walkover", "Walkover conceded to {opponents}", {opponents});
  if (offence == FineCause::LATE_RESULT)
    return phrase("money.late-result", "Late result against {opponents}", {opponents});
  return phrase("money.cards", "Cards against {opponents}", {opponents});
}

} // namespace

const MoneyEntry& original_entry(const MoneyEntry& entry, const Treasury& records) {
  const auto number = entry.reverses() == 0 ? entry.entry() : entry.reverses();
  return records.entries(static_cast<int>(number) - 1);
}

phrase money_kind_text(MoneyEntry::Kind kind) {
  switch (kind) {
    case MoneyEntry::FEE:
      return phrase("money.fee", "Fee");
    case MoneyEntry::FINE:
      return phrase("money.fine", "Fine");
    case MoneyEntry::PAYMENT:
      return phrase("money.payment", "Payment");
    case MoneyEntry::REFUND:
      return phrase("money.refund", "Refund");
    case MoneyEntry::WRITE_OFF:
      return phrase("money.write-off", "Write-off");
    case MoneyEntry::EARLIER_FINES:
      return phrase("money.earlier-fines", "Fines brought forward");
    default:
      return phrase("money.carried", "Balance moved between leagues");
  }
}

phrase offence_text(const FineCause& cause, const actors::club_accounts& accounts) {
  auto what = offence_against(cause.offence(), {"opponents", accounts.name_of(cause.other_team())});
  if (cause.date().empty())
    return what;
  return phrase("money.with-date", "{what}, {date, date}",
                {{"what", what}, {"date", cause.date()}});
}

phrase money_entry_text(const MoneyEntry& entry, const Treasury& records,
                        const actors::club_accounts& accounts) {
  if (const auto number = static_cast<int>(entry.reinstates()); number != 0)
    return phrase("money.reinstatement", "Reinstatement of {document}",
                  {{"document", records.entries(number - 1).document()}});
  if (entry.partial())
    return phrase("money.partial-reversal", "Partial reversal of {document}",
                  {{"document", original_entry(entry, records).document()}});
  if (entry.reverses() != 0)
    return with_detail(phrase("money.reversal", "Reversal of {document}",
                              {{"document", original_entry(entry, records).document()}}),
                       entry.title());
  if (const auto* invoice = actors::find_entry(records, entry.applies_to());
      invoice && actors::is_credit_note(entry))
    return with_detail(phrase("money.credit-note", "Credit note for {document}",
                              {{"document", invoice->document()}}),
                       entry.title());
  if (entry.kind() == MoneyEntry::FEE)
    return entry.title();
  const bool is_reduction = entry.kind() == MoneyEntry::FINE && actors::entry_amount(entry) < 0;
  return with_detail(
    is_reduction ? phrase("money.fine-reduced", "Fine reduced") : money_kind_text(entry.kind()),
    entry.has_cause() ? offence_text(entry.cause(), accounts) : phrase{entry.title()});
}

} // namespace touchline::server
