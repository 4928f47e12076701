#include "server/money/bank_preview.hpp"

#include "league/bank/bank_matching.hpp"
#include "league/files/formats/currency.hpp"
#include "server/money/bank_records.hpp"
#include "server/money/recorded_lines.hpp"
#include "server/shared/formats/entry_text.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

BankMatches::Outcome outcome_of_basis(league::bank_match::basis by) {
  using enum league::bank_match::basis;
  if (by == reference)
    return BankMatches::BY_REFERENCE;
  if (by == name)
    return BankMatches::BY_NAME;
  if (by == spelling)
    return BankMatches::BY_SPELLING;
  return by == amount ? BankMatches::BY_AMOUNT : BankMatches::UNMATCHED;
}

money_period period_of(const league::bank_statement& statement) {
  if (statement.lines.empty())
    return {};
  const auto [first, last] = std::ranges::minmax(statement.lines, {}, &league::bank_line::date);
  return {first.date, last.date};
}

/// A line that equals all other money received may be their total, unless it names a club.
void doubt_total(BankMatches::Line& line, BankMatches& out) {
  if (names_payer(line) || !line.teams().empty())
    return;
  line.set_outcome(BankMatches::UNMATCHED);
  line.clear_team();
  set_translatable_text(*out.add_notes(),
                        phrase("money.possible-total",
                               "Line {line} equals the sum of the other payments. Do not record it "
                               "if it is a total.",
                               {{"line", line.line()}}));
}

/// Withdraws the matches that would put a club in credit, or that another club's name contradicts.
void mark_doubtful_lines(const std::vector<league::bank_line>& read,
                         const std::vector<league::bank_match>& matches,
                         std::vector<league::bank_payer> payers, BankMatches& out) {
  for (auto& payer : payers) {
    payer.references.clear();
    payer.invoices.clear();
  }
  const auto by_name = league::match_bank_lines(read, payers);
  for (size_t i = 0; i < read.size(); ++i) {
    auto& line = *out.mutable_lines(static_cast<int>(i));
    if (!names_payer(line))
      continue;
    auto& owed = payers[matches[i].payer].amounts.front();
    if (by_name[i].by == league::bank_match::basis::name && by_name[i].payer != matches[i].payer)
      line.set_outcome(BankMatches::OTHER_NAME);
    else if (read[i].amount > owed)
      line.set_outcome(BankMatches::MORE_THAN_OWED);
    else
      owed -= read[i].amount;
  }
}

/// Replaces the money paid out with notes. A line that names a club may be a bounced payment.
void remove_outgoing_lines(const std::vector<league::bank_payer>& payers,
                           league::bank_statement& statement) {
  const auto matches = league::match_bank_lines(statement.lines, payers);
  std::vector<std::string> named;
  for (size_t i = 0; i < matches.size(); ++i)
    if (statement.lines[i].amount < 0 && matches[i].by != league::bank_match::basis::none)
      if (const auto& name = payers[matches[i].payer].names.front();
          std::ranges::count(named, name) == 0)
        named.push_back(name);
  if (const auto count = std::erase_if(statement.lines, [](const auto& x) { return x.amount < 0; }))
    statement.notes.push_back(phrase(
      "money.paid-out",
      "{count, plural, one {# outgoing payment is} other {# outgoing payments are}} not listed.",
      {{"count", count}}));
  if (!named.empty())
    statement.notes.push_back(phrase("money.paid-to-clubs",
                                     "Money went out to {clubs, list}. If it was a refund or a "
                                     "bounced payment, correct the club's statement.",
                                     {{"clubs", named}}));
}

tl::expected<BankMatches, phrase> question_of(const league::bank_problem& problem) {
  using enum league::bank_problem::question;
  if (problem.asks == none)
    return tl::unexpected{problem.text};
  BankMatches out;
  out.set_question(problem.asks == date_order ? BankMatches::DATE_ORDER : BankMatches::COLUMNS);
  set_translatable_text(*out.add_notes(), problem.text);
  out.mutable_columns()->Add(problem.columns.begin(), problem.columns.end());
  return out;
}

} // namespace

tl::expected<BankMatches, phrase> preview_bank_statement(const BankPreview& request,
                                                         const league_money& money) {
  const auto column = [](uint32_t x) { return static_cast<int>(std::min<uint32_t>(x, INT32_MAX)); };
  auto read = league::read_bank_statement(request.file(),
                                          {.currency = money.currency,
                                           .decimals = league::currency_decimals(money.currency),
                                           .today = money.today,
                                           .date_order = request.date_order(),
                                           .date_column = column(request.date_column()),
                                           .amount_column = column(request.amount_column())});
  if (!read)
    return question_of(read.error());
  const actors::club_accounts accounts{money.records, money.directory};
  const auto payers = payers_of(money, accounts);
  const auto period = period_of(*read);
  remove_outgoing_lines(payers, *read);
  BankMatches out;
  for (const auto& note : read->notes)
    set_translatable_text(*out.add_notes(), note);

  const auto matches = league::match_bank_lines(read->lines, payers);
  for (size_t i = 0; i < matches.size(); ++i) {
    const auto& x = read->lines[i];
    auto& line = *out.add_lines();
    line.set_line(static_cast<uint32_t>(x.line));
    line.set_date(x.date);
    line.mutable_amount()->set_currency(money.currency);
    line.mutable_amount()->set_minor_units(x.amount);
    line.set_text(x.text);
    line.set_outcome(outcome_of_basis(matches[i].by));
    if (line.outcome() != BankMatches::UNMATCHED)
      line.set_team(accounts.all()[matches[i].payer].team());
    for (const auto payer : matches[i].several)
      line.add_teams(accounts.all()[payer].team());
    if (x.line == read->possible_total)
      doubt_total(line, out);
  }
  mark_recorded_lines(*read, period, recorded_payments(money, accounts), out);
  mark_doubtful_lines(read->lines, matches, payers, out);
  return out;
}

} // namespace touchline::server
