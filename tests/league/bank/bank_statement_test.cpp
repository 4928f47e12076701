// Bank statements give the right transactions, a question or a refusal. All names are invented.
#define BOOST_TEST_DYN_LINK
#include "league/bank/bank_statement.hpp"
#include "league/files/formats/workbook.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <vector>

using namespace touchline::league;

namespace {

const std::string in_and_out = "09-14 12000, 09-15 -123450";
const std::string plain_headings = "Date,Description,Amount\n";

// The dates and amounts, or the problem's code and line, with "?" if it is a question.
std::string transactions(const std::string& bytes, bank_options options = {}) {
  options.today = "2026-10-20";
  const auto statement = read_bank_statement(bytes, options);
  if (!statement) {
    const auto& problem = statement.error();
    const auto line = problem.text.json().find("\"line\":");
    return problem.text.code()
           + (line == std::string::npos
                ? ""
                : ' ' + std::to_string(std::stoi(problem.text.json().substr(line + 7))))
           + (problem.asks == bank_problem::question::none ? "" : "?");
  }
  std::string out;
  for (const auto& x : statement->lines)
    out += (out.empty() ? "" : ", ") + x.date.substr(x.date.starts_with("2026") ? 5 : 0) + ' '
           + std::to_string(x.amount);
  return out;
}

std::string one_amount(const std::string& cell, int decimals = 2) {
  return transactions(plain_headings + "14/09/2026,Ash,\"" + cell + "\"\n", {.decimals = decimals});
}

std::set<std::string> identities(const std::string& bytes) {
  std::set<std::string> out;
  const auto statement = read_bank_statement(bytes, {}).value();
  for (const auto& x : statement.lines)
    out.insert(x.identity);
  return out;
}

// Every sample has a receipt from Ash with the reference ASH107, and one payment.
void check_layout(const char* bank, const std::string& bytes) {
  BOOST_TEST_CONTEXT(bank) {
    BOOST_TEST(transactions(bytes) == in_and_out);
    if (const auto statement = read_bank_statement(bytes, {.today = "2026-10-20"})) {
      BOOST_TEST(statement->lines.at(0).text.find("Ash") != std::string::npos);
      BOOST_TEST(statement->lines.at(0).text.find("ASH107") != std::string::npos);
      BOOST_TEST(statement->lines.at(0).text.find("League") == std::string::npos);
      for (const auto& note : statement->notes)
        BOOST_TEST(note.code() != "bank.balance-gaps");
    }
  }
}

} // namespace

BOOST_AUTO_TEST_CASE(british_and_irish_layouts) {
  check_layout("Barclays", R"(Number,Date,Account,Amount,Subcategory,Memo
,14/09/2026,20-11-22 10000001,120.00,DIRECTDEP,Ash, Town   ASH107 BGC
,15/09/2026,20-11-22 10000001,-1234.50,PAYMENT,Pitch)");
  check_layout(
    "Lloyds",
    R"(Transaction Date,Sort Code,Transaction Description,Debit Amount,Credit Amount,Balance,
14/09/2026,'30-11-22,Ash ASH107,,120.00,2120.00
15/09/2026,'30-11-22,Pitch,1234.50,,885.50)");
  check_layout("NatWest", R"(
Date, Type, Description, Value, Balance, Account Name, Account Number

14 Sep 2026,BAC,"'Ash , ASH107",120.00,2120.00,"'League","'600000-10000001",
15 Sep 2026,D/D,"'Pitch",-1234.50,885.50,"'League","'600000-10000001",)");
  check_layout("HSBC", "14/09/2026,Ash ASH107 CR,120.00\n15/09/2026,Pitch DD,\"-1,234.50\"\n");
  check_layout("Nationwide", "Account Name:,League\nAccount Balance:,\243885.50\n\n"
                             "Date,Transaction type,Description,Paid out,Paid in,Balance\n"
                             "14 Sep 2026,Bank credit,Ash ASH107,,\243120.00,\2432120.00\n"
                             "15 Sep 2026,Payment to,Pitch,\2431234.50,,\243885.50\n");
  check_layout("Santander", R"(Date;Type;Merchant/Description;Debit/Credit;Balance;
14/09/2026;PAYMENTS;Ash ASH107;+£120.00;+£2120.00;
15/09/2026;DD;Pitch;-£1234.50;+£885.50;
Arranged overdraft limit;20/09/2026;+£0.00;)");
  check_layout(
    "Monzo", R"(Transaction ID,Date,Name,Amount,Currency,Local amount,Local currency,Notes and #tags
tx_1,14/09/2026,Ash,120.00,GBP,120.00,GBP,ASH107
tx_2,15/09/2026,Pitch,-1234.50,GBP,-1400.00,EUR,)");
  check_layout("Starling", R"(Date,Counter Party,Reference,Type,Amount (GBP),Balance (GBP)
,Opening Balance,,,,2000.00
14/09/2026,Ash,ASH107,FASTER PAYMENT,120.00,2120.00
15/09/2026,Pitch,Balance,FASTER PAYMENT,-1234.50,885.50)");
  check_layout("Revolut",
               R"(Type,Started Date,Completed Date,Description,Amount,Fee,Currency,State,Balance
TOPUP,2026-09-13 23:10:00,2026-09-14 08:00:00,Ash ASH107,120,0,GBP,COMPLETED,2120
TRANSFER,2026-09-15 10:00:00,2026-09-15 10:00:01,Pitch,-1234.5,0.5,GBP,COMPLETED,885
TOPUP,2026-09-16 10:00:00,,Bay,50,0,GBP,REVERTED,)");
  check_layout("PayPal", R"(Date,Name,Status,Currency,Gross,Fee,Net,Balance,Subject,Balance Impact
14/09/2026,Ash,Completed,GBP,120.00,-2.00,118.00,"2,118.00",ASH107,Credit
15/09/2026,Pitch,Completed,GBP,"-1,234.50",0.00,"-1,234.50",883.50,,Debit
15/09/2026,Bay,Paid,GBP,50.00,0.00,50.00,883.50,,Memo)");
  check_layout(
    "AIB",
    R"(Posted Transactions Date, Description1, Description2, Debit Amount, Credit Amount,Balance
14/09/26,Ash,ASH107,,120.00,
14/09/26,Interest rate,,0.00,,2120.00
15/09/26,Pitch,,"1,234.50",,885.50)");
}

BOOST_AUTO_TEST_CASE(layouts_of_other_countries) {
  check_layout(
    "Sparkasse",
    R"(Buchungstag;Verwendungszweck;Beguenstigter/Zahlungspflichtiger;Betrag;Waehrung;Info
16.09.26;BAY108;Bay;50,00;EUR;Umsatz vorgemerkt
14.09.26;ASH107;Ash;120,00;EUR;Umsatz gebucht
15.09.26;Miete;Stadt;-1234,50;EUR;Umsatz gebucht)");
  check_layout("Volksbank", R"(BLZ:;10000000;;Datum:;20.09.2026
Buchungstag;Valuta;Empfänger/Zahlungspflichtiger;Vorgang/Verwendungszweck;Währung;Umsatz;" "
14.09.2026;13.09.2026;Ash;"GUTSCHRIFT
ASH107";EUR;120,00;H
15.09.2026;15.09.2026;Stadt;Miete;EUR;1.234,50;S
01.09.2026;;;Anfangssaldo;EUR;2.000,00;H)");
  check_layout("DKB", R"(Kontostand vom 20.09.2026:;885,50 €
Buchungsdatum;Status;Zahlungspflichtige*r;Verwendungszweck;Umsatztyp;Betrag (€)
14.09.26;Gebucht;Ash;ASH107;Eingang;120
15.09.26;Gebucht;Liga;Miete;Ausgang;-1.234,5)");
  check_layout("Soll and Haben", R"(Buchungstag;Wert;Verwendungszweck;Soll;Haben;Währung
14.09.2026;14.09.2026;Ash ASH107;;120,00;EUR
15.09.2026;15.09.2026;Miete;-1.234,50;;EUR
Kontostand;20.09.2026;;;885,50;EUR)");
  check_layout("ING", R"(Datum,Naam / Omschrijving,Af Bij,Bedrag (EUR),Mededelingen
20260914,Ash,Bij,"120,00",ASH107
20260915,Veld,Af,"1234,50",)");
  check_layout("French", R"(Date;Libellé;Débit euros;Crédit euros;
14/09/2026;VIR Ash ASH107;;120,00;
15/09/2026;Terrain;1 234,50;;)");
  check_layout("Spanish", R"(Fecha valor;Fecha;Concepto;Importe;Saldo
13/09/2026;14/09/2026;Ash ASH107;120,00 EUR;2.120,00 EUR
13/09/2026;15/09/2026;Campo;-1.234,50 EUR;885,50 EUR)");
  check_layout("Swiss", R"(Buchungsdatum;Avisierungstext;Gutschrift in CHF;Lastschrift in CHF;Valuta
14.09.2026;Ash ASH107;120.00;;14.09.2026
15.09.2026;Miete;;-1’234.50;15.09.2026)");
  check_layout("Swedish", R"(Bokföringsdag;Belopp;Avsändare;Rubrik;Valuta
Reserverat;50,00;Bay;;SEK
2026/09/14;120,00;Ash;ASH107;SEK
2026/09/15;−1 234,50;;Plan;SEK)");
  check_layout("American", R"x(Date,Description,Amount,Running Bal.
09/01/2026,Beginning balance as of 09/01/2026,"2,000.00","2,000.00"
09/14/2026,Ash ASH107,$120.00,"2,120.00"
09/15/2026,Field,"($1,234.50)",885.50)x");
  check_layout("More commas than semicolons",
               "14.09.26;Ash, a, b, ASH107;120,00\n15.09.26;a, b, c, d;-1234,50\n");
  check_layout(
    "Saved as one column",
    "\"Date,Memo,Amount\"\n\"14/09/2026,Ash ASH107,120\"\n\"15/09/2026,Pitch,-1234.5\"\n");
  check_layout("Day numbers",
               plain_headings + "46279,Ash ASH107,120\n46280,Pitch,-1234.5\n,,-1114.5\n");
  const std::vector<sheet_column> columns{{"Date", cell_kind::day}, {"Memo"}, {"Amount"}};
  const std::vector<std::vector<std::string>> rows{{"2026-09-14", "Ash ASH107", "120"},
                                                   {"2026-09-15", "Pitch", "-1234.5"}};
  check_layout("XLSX", write_workbook("Statement", columns, rows));
}

BOOST_AUTO_TEST_CASE(amounts_are_exact_or_refused) {
  for (const auto* cell :
       {"-1,200.50", "1.200,50-", "(1200.5)", "£1,200.50 DR", "1 200,50 S", "-1200.4999999999"})
    BOOST_TEST(one_amount(cell) == "09-14 -120050", cell);
  BOOST_TEST(one_amount("120,-") == "09-14 12000");
  BOOST_TEST(one_amount(".50") == "09-14 50");
  BOOST_TEST(one_amount("1,200", 0) == "09-14 1200");
  BOOST_TEST(one_amount("1.200") == "bank.ambiguous-amount 2");
  const auto first = plain_headings + "14/09/2026,Ash,\"0,50\"\n15/09/2026,Bay,";
  BOOST_TEST(transactions(first + "1.200") == "09-14 50, 09-15 120000");
  BOOST_TEST(transactions(first + "\"1,200\"") == "bank.ambiguous-amount 3");
  for (const auto* cell : {"12. Mai", "1.2E+3", "####", "1.2.3", "-5 CR", "2k", "12O", "1.2345",
                           "99999999999999999999"})
    BOOST_TEST(transactions(first + cell) == "bank.invalid-amount 3", cell);
}

BOOST_AUTO_TEST_CASE(an_ambiguous_date_order_is_asked_for) {
  const auto file = plain_headings + "05/09/26,Ash,1\n";
  BOOST_TEST(transactions(file) == "bank.ambiguous-date 2?");
  BOOST_TEST(transactions(file, {.date_order = "mdy"}) == "05-09 100");
  BOOST_TEST(transactions(file + "13/09/26,Bay,2") == "09-05 100, 09-13 200");
  BOOST_TEST(transactions(file + "12/09/26,Bay,2") == "09-05 100, 09-12 200");
  BOOST_TEST(transactions(file + "13/09/26,Bay,2", {.date_order = "mdy"}) == "bank.mixed-dates 3?");
  BOOST_TEST(transactions(file + "13/09/26,Bay,2\n09/14/26,Cob,3") == "bank.mixed-dates 4");
  BOOST_TEST(transactions(file + "31/02/26,Bay,2") == "bank.invalid-date 3?");
  BOOST_TEST(transactions(file + ",Bay,2") == "bank.missing-date 3");
  BOOST_TEST(transactions(plain_headings + "2026-05-09,Ash,1\n13/09/2026,Bay,2")
             == "bank.mixed-dates 2");
}

BOOST_AUTO_TEST_CASE(unknown_columns_need_a_balance_or_an_answer) {
  const std::string file = "14/09/2026,Ash,,120.00\n15/09/2026,Pitch,30.00,\n";
  BOOST_TEST(transactions(file) == "bank.choose-columns?");
  BOOST_TEST(read_bank_statement(file, {}).error().columns.at(2) == "30.00");
  BOOST_TEST(transactions(file, {.date_column = 1, .amount_column = 4}) == "09-14 12000");
  BOOST_TEST(transactions(file, {.amount_column = 9}) == "bank.choose-columns?");
  BOOST_TEST(transactions(file, {.amount_column = 2}) == "bank.invalid-amount 1?");
  BOOST_TEST(transactions("14/09/2026,Ash,,5,15\n15/09/2026,Pitch,3,,12\n16/09/2026,Bay,,7,19")
             == "09-14 500, 09-15 -300, 09-16 700");
}

BOOST_AUTO_TEST_CASE(money_out_is_not_taken_for_money_in) {
  BOOST_TEST(transactions("Date,Type,Amount\n14/09/2026,FPI,5\n15/09/2026,DD,3")
             == "bank.unclear-direction 3");
  BOOST_TEST(transactions("Date,Amount\n14/09/2026,5 CR\n15/09/2026,3")
             == "bank.unclear-direction 3");
  BOOST_TEST(transactions("Date,Amount,Dr/Cr\n14/09/2026,5,Cr\n15/09/2026,3,")
             == "bank.unclear-direction 3");
  BOOST_TEST(transactions("Date,Debit,Credit\n14/09/2026,5,3") == "bank.unclear-direction 2");
  BOOST_TEST(transactions("Date,Amount,Balance\n14/09/2026,5,15\n15/09/2026,5,10")
             == "bank.balance-contradicts 3");
  BOOST_TEST(transactions("Date,Debit,Credit,Balance\n14/09/2026,5,,10\n15/09/2026,-5,,15")
             == "09-14 -500, 09-15 500");
  BOOST_TEST(transactions("Date,Merchant,Amount\n14/09/2026,Shop,5") == "bank.unclear-direction 2");
  BOOST_TEST(transactions("Date,Card type,Amount\n14/09/2026,debit,5")
             == "bank.unclear-direction 2");
  BOOST_TEST(transactions("Date,Card Member,Amount\n14/09/2026,A Lee,5") == "bank.credit-card");
}

BOOST_AUTO_TEST_CASE(damaged_rows_are_repaired_or_named) {
  const auto file = plain_headings + "14/09/2026,Ash,120.00\n";
  BOOST_TEST(transactions(file + "15/09/2026,Pitch, north,-1234.50") == in_and_out);
  for (const auto* row : {"15/09/2026,Bay,1,200.00", "15/09/2026,Bay,12,50", "15/09/2026,5.00",
                          "15/09/2026;Bay;5,00", "Date,Amount,Balance"})
    BOOST_TEST(transactions(file + row + "\n16/09/2026,Cob,1") == "bank.misaligned-row 3", row);
  BOOST_TEST(transactions(file + "15/09/2026,\"Bay,5\n16/09/2026,Cob\",6") == "bank.open-quote 3");
  BOOST_TEST(transactions("13/09/2026,Bay,5\n" + file) == "bank.above-headings 1");
  BOOST_TEST(transactions(file + file) == "bank.joined-statements 4");
  BOOST_TEST(transactions(plain_headings) == "bank.no-transactions");
}

BOOST_AUTO_TEST_CASE(rows_that_are_left_out_or_missing_are_noted) {
  const std::string file
    = "Date,Amount,Currency,Balance\n14/09/2026,-5,GBP,5\n15/09/2026,3,EUR,3\n16/09/2026,1,GBP,9";
  const auto statement = read_bank_statement(file, {.currency = "GBP"}).value();
  BOOST_TEST(statement.lines.size() == 2U);
  BOOST_TEST(statement.notes.at(0).text()
             == "Transactions in other currencies were left out: line 3.");
  BOOST_TEST(statement.notes.at(1).code() == "bank.balance-gaps");
  BOOST_TEST(
    transactions("Date,Debit,Debit currency,Credit,Credit currency\n"
                 "14/09/2026,5,USD,,\n15/09/2026,,,6,USD\n16/09/2026,,,7,CHF\nColumn total,5,,13,",
                 {.currency = "CHF"})
    == "09-16 700");
  BOOST_TEST(transactions(file, {.currency = "CHF"}) == "bank.wrong-currency");
}

BOOST_AUTO_TEST_CASE(identities_survive_overlaps_and_spreadsheets) {
  const auto first = identities("Date,Name,Reference,Amount,Notes\n"
                                "14/09/2026,Mühle  FC,007,120.00,\n"
                                "14/09/2026,Mühle  FC,007,120.00,\n"
                                "14/09/2026,\"Lee, A\",1234567890123456,120.00,\n");
  const auto second = identities("Date;Reference;Name;Amount;Notes\r\n"
                                 "14.09.2026;;Cob;120;\r\n"
                                 "14.09.2026;1,23457E+15;Lee, A;120;thanked\r\n"
                                 "14.09.2026;7;M\374hle FC;120;\r\n"
                                 "14.09.2026;7;M?hle FC;120;\r\n");
  BOOST_TEST(first.size() == 3U);
  BOOST_TEST(second.size() == 4U);
  BOOST_TEST(std::ranges::includes(second, first));
  // Ledgers store hashes of identities, so their form must not change.
  BOOST_TEST(first.contains("2026-09-14|12000|mhlefc|2"));
}

BOOST_AUTO_TEST_CASE(statements_have_a_limit) {
  auto file = plain_headings;
  for (std::size_t i = 0; i < max_bank_lines; ++i)
    file += "14/09/2026,Ash,1\n";
  BOOST_TEST(identities(file).size() == max_bank_lines);
  BOOST_TEST(transactions(file + "14/09/2026,Ash,1\n") == "bank.too-large");
}
