#include "actors/league/treasury/team_charges.hpp"

#include "actors/league/treasury/club_accounts.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace touchline::actors {

namespace {

/// By the number of the invoice's entry and the team.
using share_amounts = std::map<std::pair<uint32_t, std::string>, int64_t>;

share_amounts credited_shares(const Treasury& records) {
  share_amounts out;
  for (const auto& x : records.entries())
    if (is_credit_note(x) && is_in_force(x))
      out[{x.applies_to(), x.parts(0).team()}] -= entry_amount(x);
  return out;
}

/// What each team would have to pay if it had no club.
share_amounts own_unpaid_shares(const Treasury& records, const std::string& currency) {
  share_amounts out;
  const club_accounts teams{records, LeagueTeamList::default_instance()};
  for (const auto& statement : teams.statements(currency, {}))
    for (const auto& line : statement.lines())
      if (line.unpaid() > 0)
        out[{line.entry().entry(), statement.club().team()}] = line.unpaid();
  return out;
}

/// The unpaid amount goes first to the teams that have not paid their own share.
void add_team_charges(const ClubStatement::Line& line, share_amounts& credited,
                      share_amounts& own_unpaid,
                      std::map<std::string, std::vector<team_charge>>& out) {
  const auto& invoice = line.entry();
  std::vector<team_charge*> shares;
  auto rest = line.unpaid();
  for (const auto& part : invoice.parts()) {
    const std::pair key{invoice.entry(), part.team()};
    const auto amount = part.amount() - credited[key];
    if (amount <= 0)
      continue;
    const auto unpaid = std::min({rest, amount, own_unpaid[key]});
    rest -= unpaid;
    shares.push_back(&out[part.team()].emplace_back(
      team_charge{invoice.entry(), invoice.kind(), invoice.document(), invoice.title(),
                  invoice.date(), invoice.currency(), amount, unpaid}));
  }
  for (auto* share : shares) {
    const auto more = std::min(rest, share->amount - share->unpaid);
    share->unpaid += more;
    rest -= more;
  }
}

} // namespace

std::map<std::string, std::vector<team_charge>> charges_by_team(const Treasury& records,
                                                                const LeagueTeamList& directory) {
  std::map<std::string, std::vector<team_charge>> out;
  auto credited = credited_shares(records);
  const club_accounts accounts{records, directory};
  for (const auto& currency : currencies_of(records)) {
    auto own_unpaid = own_unpaid_shares(records, currency);
    for (const auto& statement : accounts.statements(currency, {}))
      for (const auto& line : statement.lines())
        if (is_invoice(line.entry()) && is_in_force(line.entry()))
          add_team_charges(line, credited, own_unpaid, out);
  }
  for (auto& [team, charges] : out)
    std::ranges::sort(charges, {}, [](const team_charge& x) { return std::tie(x.date, x.entry); });
  return out;
}

std::vector<team_charge> charges_of_team(const TreasuryState& state,
                                         const LeagueTeamList& directory, const std::string& team) {
  return std::move(charges_by_team(state.records(), directory)[team]);
}

} // namespace touchline::actors
