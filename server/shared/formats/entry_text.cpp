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

phrase offence_on_date(const FineCause& cause, const std::string& opponents) {
  auto what = offence_against(cause.offence(), {"opponents", opponents});
  if (cause.date().empty())
    return what;
  return phrase("money.with-date", "{what}, {date, date}",
                {{"what", what}, {"date", cause.date()}});
}

phrase_parameter document_of_entry(uint32_t number, const Treasury& records) {
  const auto* entry = actors::find_entry(records, number);
  return {"document", entry ? entry->document() : std::string{}};
}

} // namespace

const MoneyEntry& original_entry(const MoneyEntry& entry, const Treasury& records) {
  for (const auto* x = &entry;;) {
    const auto* earlier
      = actors::find_entry(records, x->reverses() != 0 ? x->reverses() : x->applies_to());
    if (!earlier || earlier->entry() >= x->entry())
      return *x;
    x = earlier;
  }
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
    case MoneyEntry::CREDIT_MOVED:
      return phrase("money.credit-moved", "Credit moved between teams");
    default:
      return phrase("money.carried", "Balance moved between leagues");
  }
}

phrase offence_text(const FineCause& cause, const actors::club_accounts& accounts) {
  return offence_on_date(cause, accounts.name_of(cause.other_team()));
}

phrase money_entry_text(const MoneyEntry& entry, const Treasury& records,
                        const actors::club_accounts& accounts) {
  if (entry.kind() == MoneyEntry::CREDIT_MOVED)
    return money_kind_text(entry.kind());
  if (entry.reinstates() != 0)
    return phrase("money.reinstatement", "Reinstatement of {document}",
                  {document_of_entry(entry.reinstates(), records)});
  if (entry.partial())
    return phrase("money.partial-reversal", "Partial reversal of {document}",
                  {document_of_entry(entry.reverses(), records)});
  if (entry.reverses() != 0)
    return with_detail(phrase("money.reversal", "Reversal of {document}",
                              {document_of_entry(entry.reverses(), records)}),
                       entry.title());
  if (actors::is_credit_note(entry))
    return with_detail(phrase("money.credit-note", "Credit note for {document}",
                              {document_of_entry(entry.applies_to(), records)}),
                       entry.title());
  if (entry.kind() == MoneyEntry::FEE)
    return entry.title();
  const bool is_reduction = entry.kind() == MoneyEntry::FINE && actors::entry_amount(entry) < 0;
  const auto& opponents = entry.has_heading() ? entry.heading().opponents()
                                              : accounts.name_of(entry.cause().other_team());
  return with_detail(
    is_reduction ? phrase("money.fine-reduced", "Fine reduced") : money_kind_text(entry.kind()),
    entry.has_cause() ? offence_on_date(entry.cause(), opponents) : phrase{entry.title()});
}

} // namespace touchline::server
