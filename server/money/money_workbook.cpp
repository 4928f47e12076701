#include "server/money/money_workbook.hpp"

#include "league/files/formats/currency.hpp"
#include "league/files/formats/workbook.hpp"
#include "server/shared/formats/entry_text.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

std::vector<league::sheet_column> money_columns(const std::string& currency,
                                                const translation& language) {
  using enum league::cell_kind;
  constexpr int narrow = 14;
  constexpr int wide = 36;
  return {
    {language.text_of(phrase("money.column-date", "Date")), day, narrow},
    {language.text_of(phrase("money.column-number", "Number")), text, narrow},
    {language.text_of(phrase("money.column-club", "Club")), text, wide},
    {language.text_of(phrase("money.column-team", "Team")), text, wide},
    {language.text_of(phrase("money.column-type", "Type")), text, narrow},
    {language.text_of(phrase("money.column-description", "Description")), text, wide},
    {language.text_of(phrase("money.column-due", "Due")), day, narrow},
    {language.text_of(phrase("money.column-amount", "Amount {currency}", {{"currency", currency}})),
     money, narrow}};
}

} // namespace

std::string money_workbook(const league_money& money, const money_period& period,
                           const translation& language) {
  const actors::club_accounts accounts{money.records, money.directory};
  std::vector<std::vector<std::string>> rows;
  const auto opening = language.text_of(phrase("money.opening-balance", "Opening balance"));
  const auto summary = summarise_money(money, period);
  for (const auto& club : summary.clubs())
    if (club.opening() != 0)
      rows.push_back({period.from, "", club.name(), "", opening, "", "",
                      league::decimal_amount(club.opening(), money.currency)});
  for (const auto& entry : money.records.entries()) {
    if (entry.currency() != money.currency || entry.date() < period.from
        || period.has_ended_before(entry.date()))
      continue;
    for (const auto& part : entry.parts())
      rows.push_back({entry.date(), entry.document(), accounts.find(part.team())->name(),
                      accounts.name_of(part.team()),
                      language.text_of(money_kind_text(entry.kind())),
                      language.text_of(money_entry_text(entry, money.records, accounts)),
                      entry.due(), league::decimal_amount(part.amount(), money.currency)});
  }
  std::ranges::stable_sort(rows, [](const auto& a, const auto& b) { return a[0] < b[0]; });
  return league::write_workbook(language.text_of(phrase("money.sheet", "Club accounts")),
                                money_columns(money.currency, language), rows);
}

} // namespace touchline::server
