#include "actors/league/treasury/money_checks.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/local_date.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/team_manager/squad_rules.hpp"
#include "actors/league/treasury/treasury_limits.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <string_view>

namespace touchline::actors {

namespace {

std::optional<phrase> check_entry_amount(const Money& amount) {
  if (amount.minor_units() <= 0)
    return phrase("money.amount-missing", "Enter an amount greater than 0.");
  static constexpr field_name what{"money.amount", "The amount"};
  return check_amount(what, amount, max_entry_amount);
}

/// A date field stores the year 26 if only two digits are typed.
bool is_account_date(const std::string& date) {
  return parse_date(date) && date >= "1900";
}

std::optional<phrase> check_entry_date(const std::string& date, const header& head) {
  if (date.empty())
    return std::nullopt;
  if (!is_account_date(date))
    return not_a_date(date);
  if (date > latest_day(head.latest_ms(), {}))
    return phrase("money.future-date",
                  "{date, date} is in the future. Enter today's date or an earlier one.",
                  {{"date", date}});
  return std::nullopt;
}

std::optional<phrase> check_payment(const PaymentRecord::Item& x, const header& head) {
  if (x.kind() != MoneyEntry::KIND_UNSPECIFIED && x.kind() != MoneyEntry::PAYMENT
      && x.kind() != MoneyEntry::REFUND && x.kind() != MoneyEntry::WRITE_OFF)
    return phrase("money.wrong-kind", "Choose a payment, a refund or a write-off.");
  if (x.entry() != 0 && x.kind() != MoneyEntry::KIND_UNSPECIFIED && x.kind() != MoneyEntry::PAYMENT)
    return phrase("money.invoice-without-payment", "Only a payment can be put against an invoice.");
  if (auto wrong = check_entry_amount(x.amount()))
    return wrong;
  if (auto wrong = check_entry_date(x.date(), head))
    return wrong;
  if (auto wrong = x.bank_line().empty() ? std::nullopt : check_key("bank_line", x.bank_line()))
    return wrong;
  return check_entry_note(x.title());
}

bool is_https_link(std::string_view link) {
  constexpr std::string_view scheme = "https://";
  return link.starts_with(scheme) && link.size() > scheme.size()
         && std::ranges::none_of(link, [](unsigned char c) { return c <= ' '; });
}

} // namespace

std::optional<phrase> check_charge(const ChargeCreate& charge, const header& head) {
  if (charge.all_teams() != charge.teams().empty())
    return phrase("money.teams-missing", "Choose either all teams or a list of teams to charge.");
  if (auto wrong = check_entry_amount(charge.amount()))
    return wrong;
  if (auto wrong = check_entry_date(charge.date(), head))
    return wrong;
  if (!charge.due().empty() && !is_account_date(charge.due()))
    return not_a_date(charge.due());
  static constexpr field_name what{"money.description", "The description"};
  return check_name(what, charge.title());
}

std::optional<phrase> check_payments(const PaymentRecord& record, const header& head) {
  if (record.payments().empty() || record.payments_size() > max_recorded_payments)
    return phrase("money.payment-count", "Record between 1 and {most} payments at a time.",
                  {{"most", max_recorded_payments}});
  for (int i = 0; i < record.payments_size(); ++i)
    if (auto wrong = check_payment(record.payments(i), head))
      return record.payments_size() == 1 ? *wrong
                                         : phrase("money.in-payment", "Payment {number}: {problem}",
                                                  {{"number", i + 1}, {"problem", *wrong}});
  return std::nullopt;
}

std::optional<phrase> check_reduction(const ChargeReduce& request) {
  if (auto wrong = request.has_amount() ? check_entry_amount(request.amount()) : std::nullopt)
    return wrong;
  return check_entry_note(request.reason());
}

std::optional<phrase> check_money_undo(const MoneyUndo& request) {
  if (request.entries().empty() == (request.batch() == 0)
      || request.entries_size() > max_recorded_payments)
    return phrase("money.undo-count", "Give either a batch, or between 1 and {most} entries.",
                  {{"most", max_recorded_payments}});
  return check_entry_note(request.reason());
}

std::optional<phrase> check_closing(const MoneyClose& request, const header& head) {
  return request.date().empty() ? not_a_date(request.date())
                                : check_entry_date(request.date(), head);
}

std::optional<phrase> check_money_settings(const MoneySettings& settings) {
  for (const auto* text : {&settings.bank_details(), &settings.payment_link()})
    if (count_code_points(*text).value_or(SIZE_MAX) > max_payment_details)
      return phrase(
        "money.details-too-long",
        "The bank details and the payment link can each have at most {most} characters.",
        {{"most", max_payment_details}});
  for (const auto* text : {&settings.address(), &settings.tax_note()})
    if (count_code_points(*text).value_or(SIZE_MAX) > max_payment_details)
      return phrase("money.letterhead-too-long",
                    "The address and the tax note can each have at most {most} characters.",
                    {{"most", max_payment_details}});
  if (!settings.payment_link().empty() && !is_https_link(settings.payment_link()))
    return phrase("money.invalid-link",
                  "The payment link must start with https:// and contain no spaces.");
  if (std::max(settings.payment_days(), settings.reminder_days()) > max_payment_days)
    return phrase("money.too-many-days",
                  "The time to pay and the time between reminders can be at most {most} days.",
                  {{"most", max_payment_days}});
  return settings.has_currency() ? check_currency(settings.currency()) : std::nullopt;
}

std::optional<phrase> check_entry_note(const std::string& note) {
  static constexpr field_name what{"money.note", "The note"};
  return note.empty() ? std::nullopt : check_name(what, note);
}

phrase no_club_account(const std::string& team) {
  return phrase("money.unknown-team", "The league has no team with the key \"{team}\".",
                {{"team", excerpt(team)}});
}

} // namespace touchline::actors
