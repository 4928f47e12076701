// Works out the clubs' accounts. Entries belong to teams, so an account is whatever its club's
// present teams have, and nothing is rebooked when a team changes club (ADR 116).
#pragma once

#include "messages/league/money/money_reports.pb.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace touchline::actors {

/// The kind under which a team's ledger has an entry. Empty if the team books it on its own.
std::string ledger_kind_of(MoneyEntry::Kind kind);

/// The sum of an entry's parts.
int64_t entry_amount(const MoneyEntry& entry);

/// Whether an entry is in force: it is not a reversal, and has not been reversed.
bool is_in_force(const MoneyEntry& entry);

/// Whether an entry is the invoice for a fee or fine, even if it has been reversed.
bool is_invoice(const MoneyEntry& entry);

/// Whether an entry is a payment, even if it has been reversed.
bool is_receipt(const MoneyEntry& entry);

/// Whether an entry reduces a charge, even if it has been reversed.
bool is_credit_note(const MoneyEntry& entry);

/// A team's share of an entry, or 0.
int64_t team_share(const MoneyEntry& entry, const std::string& team);

/// Null if there is no such entry, or it has left the treasury with a closed year.
const MoneyEntry* find_entry(const Treasury& records, uint32_t number);

/// The last date of the latest closed financial year. Empty if none is closed.
std::string closed_until(const Treasury& records);

/// Payments and write-offs settle charges in this order.
std::tuple<bool, std::string_view, std::string_view, uint32_t> settlement_order(
  const MoneyEntry& charge);

/// The settings with their defaults, and without payment details that an erasure has removed.
MoneySettings money_settings_of(const Treasury& records);

/// The league's currency, followed by any others that it has used.
std::vector<std::string> currencies_of(const Treasury& records);

/// The key of an account's club. Empty for a team without a club.
std::string club_key_of(const ClubBalance& account);

/// Groups a league's teams into accounts. The arguments must outlive it.
class club_accounts {
public:
  club_accounts(const Treasury& records, const LeagueTeamList& directory);

  /// The accounts without their amounts.
  const std::vector<ClubBalance>& all() const { return accounts_; }

  /// Null for an unknown team.
  const ClubBalance* find(const std::string& team) const;

  /// A team's name, or its key if it is unknown.
  const std::string& name_of(const std::string& team) const;

  /// The statement of each account in one currency, in the order of `all`. The lines have no text,
  /// and include the entries of closed years that the treasury still has.
  std::vector<ClubStatement> statements(const std::string& currency,
                                        const std::string& today) const;

  /// The same for one account of `all`, with how to pay.
  ClubStatement statement(const ClubBalance& account, const std::string& currency,
                          const std::string& today) const;

private:
  /// Only the account `only` gets lines, unless that is null.
  std::vector<ClubStatement> collect(const std::string& currency, const std::string& today,
                                     const ClubBalance* only) const;

  const Treasury& records_;
  std::vector<ClubBalance> accounts_;
  std::map<std::string, const DirectoryTeam*> teams_;
  /// Indices into `accounts_`, by team.
  std::map<std::string, size_t> positions_;
};

} // namespace touchline::actors
