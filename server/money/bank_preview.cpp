#include "server/money/bank_preview.hpp"

#include "actors/league/calendar.hpp"
#include "league/bank/bank_matching.hpp"
#include "league/files/formats/currency.hpp"
#include "server/shared/formats/digest.hpp"
#include "server/shared/formats/entry_text.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <map>

namespace touchline::server {

namespace {

/// In the order of `accounts.all()`. The first amount is the balance.
std::vector<league::bank_payer> payers_of(const league_money& money,
                                          const actors::club_accounts& accounts) {
  std::map<std::string, std::vector<std::string>> references;
  for (const auto& team : money.records.teams()) {
    references[team.team()].assign(team.former_references().begin(),
                                   team.former_references().end());
    references[team.team()].push_back(team.reference());
  }
  std::vector<league::bank_payer> out;
  for (const auto& statement : accounts.statements(money.currency, money.today)) {
    auto& payer = out.emplace_back();
    payer.names.push_back(statement.club().name());
    payer.amounts.push_back(statement.club().balance());
    for (const auto& team : statement.club().teams()) {
      payer.names.push_back(team.name());
      std::ranges::copy(references[team.team()], std::back_inserter(payer.references));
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

bool names_payer(const BankMatches::Line& line) {
  return line.outcome() == BankMatches::BY_REFERENCE || line.outcome() == BankMatches::BY_NAME;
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
  for (const auto& team : money.records.teams())
    for (const auto& known : team.former_bank_lines())
      if (const auto at = lines.find(known); at != lines.end()) {
        at->second->set_outcome(BankMatches::RECORDED);
        at->second->set_team(accounts.find(team.team())->team());
      }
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
      const bool is_named = names_payer(line);
      if (line.outcome() == BankMatches::RECORDED || !line.document().empty()
          || is_named != has_payer)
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
    line.set_bank_line(digest_of(x.identity));
    line.set_outcome(outcome_of_basis(matches[i].by));
    if (line.outcome() != BankMatches::UNMATCHED)
      line.set_team(accounts.all()[matches[i].payer].team());
  }
  mark_similar_lines(mark_recorded_lines(money, accounts, out), accounts, out);
  mark_doubtful_lines(read->lines, matches, payers, out);
  return out;
}

} // namespace touchline::server
