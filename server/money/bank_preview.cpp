#include "server/money/bank_preview.hpp"

#include "actors/league/calendar.hpp"
#include "league/bank/bank_matching.hpp"
#include "league/files/formats/currency.hpp"
#include "server/imports/import_plan.hpp"
#include "server/money/entry_text.hpp"

#include <algorithm>
#include <chrono>
#include <map>

namespace touchline::nodes {

namespace {

/// In the order of `accounts.all()`.
std::vector<league::bank_payer> payers_of(const league_money& money,
                                          const actors::club_accounts& accounts) {
  std::map<std::string, std::string> references;
  for (const auto& team : money.records.teams())
    references[team.team()] = team.reference();
  std::vector<league::bank_payer> out;
  for (const auto& statement : accounts.statements(money.currency, money.today)) {
    auto& payer = out.emplace_back();
    payer.names.push_back(statement.club().name());
    payer.amounts.push_back(statement.club().balance());
    for (const auto& team : statement.club().teams()) {
      payer.names.push_back(team.name());
      if (const auto at = references.find(team.team()); at != references.end())
        payer.references.push_back(at->second);
    }
    for (const auto& line : statement.lines()) {
      if (!line.entry().due().empty())
        payer.invoices.push_back(line.entry().document());
      if (line.unpaid() > 0)
        payer.amounts.push_back(line.unpaid());
    }
  }
  return out;
}

BankMatches::Outcome outcome_of_basis(league::bank_match::basis by) {
  using enum league::bank_match::basis;
  if (by == reference)
    return BankMatches::BY_REFERENCE;
  if (by == name)
    return BankMatches::BY_NAME;
  return by == amount ? BankMatches::BY_AMOUNT : BankMatches::UNMATCHED;
}

std::string date_plus_days(const std::string& date, int days) {
  const auto day = actors::parse_date(date);
  return day ? actors::to_text(
           std::chrono::year_month_day{std::chrono::sys_days{*day} + std::chrono::days{days}})
             : date;
}

/// Payments by amount and date.
using payment_index = std::multimap<std::pair<int64_t, std::string>, const MoneyEntry*>;

/// Marks the lines that an earlier statement had, and returns the other recorded payments.
payment_index mark_recorded_lines(const league_money& money, const actors::club_accounts& accounts,
                                  BankMatches& matches) {
  std::map<std::string, BankMatches::Line*> lines;
  for (auto& line : *matches.mutable_lines())
    lines[line.bank_line()] = &line;
  payment_index others;
  for (const auto& entry : money.records.entries()) {
    if (entry.kind() != MoneyEntry::PAYMENT || entry.reverses() != 0 || entry.reversed_by() != 0)
      continue;
    if (const auto at = lines.find(entry.bank_line()); at != lines.end()) {
      at->second->set_outcome(BankMatches::RECORDED);
      at->second->set_document(entry.document());
      at->second->set_team(accounts.find(entry.parts(0).team())->team());
    } else if (entry.currency() == money.currency) {
      others.emplace(std::pair{-actors::entry_amount(entry), entry.date()}, &entry);
    }
  }
  return others;
}

/// Finds payments that were recorded by hand, or from a statement with other columns. Each explains
/// one line at most, and lines with a known payer choose first.
void mark_similar_lines(payment_index recorded, const actors::club_accounts& accounts,
                        BankMatches& matches) {
  // A statement's booking and value dates can differ by a long weekend.
  constexpr int bank_date_days = 4;
  for (const bool has_payer : {true, false})
    for (auto& line : *matches.mutable_lines()) {
      const bool is_named
        = line.outcome() == BankMatches::BY_REFERENCE || line.outcome() == BankMatches::BY_NAME;
      if (!line.document().empty() || is_named != has_payer)
        continue;
      const auto shifted = [&line](int days) {
        return std::pair{line.amount().minor_units(), date_plus_days(line.date(), days)};
      };
      const auto first = shifted(-bank_date_days);
      const auto last = shifted(bank_date_days);
      const auto end = recorded.upper_bound(shifted(similar_payment_days));
      const auto at = std::find_if(
        recorded.lower_bound(shifted(-similar_payment_days)), end, [&](auto& x) {
          return (x.second->bank_line().empty() || (x.first >= first && x.first <= last))
                 && (!is_named || accounts.find(x.second->parts(0).team())->team() == line.team());
        });
      if (at == end)
        continue;
      line.set_outcome(BankMatches::POSSIBLY_RECORDED);
      line.set_document(at->second->document());
      recorded.erase(at);
    }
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
  if (const auto paid_out = std::erase_if(read->lines, [](const auto& x) { return x.amount < 0; }))
    read->notes.push_back(phrase(
      "money.paid-out",
      "{count, plural, one {# outgoing payment is} other {# outgoing payments are}} not listed.",
      {{"count", paid_out}}));
  BankMatches out;
  for (const auto& note : read->notes)
    set_translatable_text(*out.add_notes(), note);

  const actors::club_accounts accounts{money.records, money.directory};
  const auto matches = league::match_bank_lines(read->lines, payers_of(money, accounts));
  for (size_t i = 0; i < matches.size(); ++i) {
    const auto& x = read->lines[i];
    auto& line = *out.add_lines();
    line.set_line(static_cast<uint32_t>(x.line));
    line.set_date(x.date);
    line.mutable_amount()->set_currency(money.currency);
    line.mutable_amount()->set_minor_units(x.amount);
    line.set_text(x.text);
    line.set_bank_line(digest_of(x.identity));
    line.set_outcome(outcome_of_basis(matches[i].by));
    if (line.outcome() != BankMatches::UNMATCHED)
      line.set_team(accounts.all()[matches[i].payer].team());
  }
  mark_similar_lines(mark_recorded_lines(money, accounts, out), accounts, out);
  return out;
}

} // namespace touchline::nodes
