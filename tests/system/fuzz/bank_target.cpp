// Bank statements, with and without the user's answers, and the matching of their payments.
#include "league/bank/bank_matching.hpp"
#include "league/bank/bank_statement.hpp"
#include "tests/system/fuzz/fuzz_target.hpp"

#include <array>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::fuzz {

void take(std::string_view input) {
  const auto how = take_choice(input);
  const std::array orders{"", "dmy", "mdy", "ymd"};
  const auto statement = league::read_bank_statement(input, {.currency = "EUR",
                                                             .decimals = how < 128 ? 2 : 0,
                                                             .today = "2026-10-20",
                                                             .date_order = orders.at(how % 4U),
                                                             .date_column = how / 4 % 4,
                                                             .amount_column = how / 16 % 8});
  if (!statement) {
    must(!statement.error().text.empty(), "a refusal gives a reason");
    return;
  }
  std::set<std::string> identities;
  for (const auto& x : statement->lines) {
    must(x.line > 0 && x.date.size() == 10 && x.amount != 0, "a transaction is complete");
    must(x.text.size() <= league::max_bank_text_bytes, "a text is within its limit");
    must(identities.insert(x.identity).second, "identities differ");
    must(x.former_identity.starts_with(x.date), "a transaction has a former identity");
  }
  const std::vector<league::bank_payer> payers{
    {{"ASH107"}, {"INV-0012"}, {"Ash Rovers FC"}, {12'000}},
    {{"108"}, {""}, {"Ash Royals", ""}, {700}}};
  for (const auto& x : league::match_bank_lines(statement->lines, payers))
    must(x.payer < payers.size(), "a match names a payer");
}

std::vector<std::string> seeds() {
  return {
    chosen(0, "Date,Memo,Debit,Credit,Balance\n14/09/2026,Ash, ASH107,,120.00,\"2,120.00\"\n"
              "15/09/2026,Pitch,20.00,,2100 CR\nTotal,,20,120,\n"),
    chosen(0, "Konto;1\nBuchungstag;Name;Umsatz;S/H;W\344hrung;Status\n"
              "14.09.26;Ash "
              "Rovers;1.200;H;EUR;\n15.09.26;Stadt;3,50;S;EUR;\n16.09.26;Bay;1,-;H;CHF;offen\n"),
    chosen(1, "04/09/26,inv 12,,5,15\n05/09/26,Pitch,3,,12\n06/09/26,Ash,,7,19\n"),
    chosen(0, "Date\tAmount (EUR)\tFee\tNotes\n46279\t(1'200.50)\t1\tx\n15 Sep 2026\t+7\t\t108\n"),
    chosen(0, "\"Date\",\"Remitter\",\"Memo\",\"Amount\",\"Balance\"\n"
              "\"2026-10-13\",\"UAB \"Ash\"\",\"\"AHS107\", fee\",\"120.00\",\"45320.00\"\n"),
    chosen(0, "Date,Details,Amount,Balance\n13 Oct,Fee,-50.00,45200.00\n14 Oct,Ash,120,45320.00\n"),
    chosen(0, "Date,Memo,Amount\n2026-10-01,Stanje,900\n2026-10-13,Ash Rovers Ash Royals,120\n"
              "2026-10-14,Hall,-30\n2026-10-31,Promet,-30\n2026-10-31,Promet,120\n"
              "2026-10-31,Stanje,990\n"),
    chosen(0, ":20:START\n:25:1/1\n:61:2610131013C120,00NTRF\n"),
    chosen(0, "<html><table><tr><th>Date<th>Amount<tr><td>2026-09-14<td>-5</table></html>")};
}

} // namespace touchline::fuzz
