#include "server/money/bank_records.hpp"

#include <algorithm>
#include <iterator>
#include <map>

namespace touchline::server {

std::vector<recorded_payment> recorded_payments(const league_money& money,
                                                const actors::club_accounts& accounts) {
  const auto account_of = [&accounts](const std::string& team) {
    const auto* account = accounts.find(team);
    return account == nullptr ? std::string{} : account->team();
  };
  std::vector<recorded_payment> out;
  for (const auto& team : money.records.teams())
    for (const auto& line : team.former_bank_lines())
      out.push_back({.bank_line = line, .team = account_of(team.team())});
  for (const auto& closed : money.records.closed_bank_lines())
    for (const auto& line : closed.bank_lines())
      out.push_back({.bank_line = line, .team = account_of(closed.team())});
  std::map<uint32_t, const MoneyEntry*> reversals;
  for (const auto& entry : money.records.entries())
    if (entry.reverses() != 0)
      reversals[entry.entry()] = &entry;
  for (const auto& entry : money.records.entries()) {
    if (entry.kind() != MoneyEntry::PAYMENT || entry.reverses() != 0 || entry.parts().empty())
      continue;
    auto& payment
      = out.emplace_back(entry.bank_line(), account_of(entry.parts(0).team()), entry.document(),
                         entry.date(), entry.currency(), -actors::entry_amount(entry));
    if (const auto at = reversals.find(entry.reversed_by()); at != reversals.end()) {
      payment.reversal = at->second->document();
      payment.reversal_date = at->second->date();
    }
  }
  return out;
}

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

} // namespace touchline::server
