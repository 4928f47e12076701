// The fees and fines that each team has, and how much of them is unpaid, for previews and lists.
#pragma once

#include "actors/league/treasury/treasury.pb.h"
#include "messages/league/money/ledger_links.pb.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace touchline::actors {

/// One team's share of a fee or fine that is in force. Amounts are in minor units.
struct team_charge {
  /// The number of the invoice's entry, as charge.reduce takes it.
  uint32_t entry = 0;
  MoneyEntry::Kind kind = MoneyEntry::FEE;
  std::string document;
  /// Empty for a fine under the tariff.
  std::string title;
  std::string date;
  std::string currency;
  /// The team's share after credit notes. Always more than 0.
  int64_t amount = 0;
  /// The team's part of what its club's statement shows as unpaid.
  int64_t unpaid = 0;
};

/// The charges of every team that has any, oldest first. It reads the entries twice for each
/// currency. Paid charges disappear some time after their financial year is closed.
std::map<std::string, std::vector<team_charge>> charges_by_team(const Treasury& records,
                                                                const LeagueTeamList& directory);

/// The same for one team, at the same cost.
std::vector<team_charge> charges_of_team(const TreasuryState& state,
                                         const LeagueTeamList& directory, const std::string& team);

} // namespace touchline::actors
