// Checks a league's club accounts against its teams' ledgers.
#pragma once

#include "messages/league/clubs/teams.pb.h"
#include "messages/league/money/treasury.pb.h"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace touchline::server {

/// Whether only the treasury books this kind of ledger entry.
bool is_account_kind(const std::string& kind);

/// Reports a reversal that is not its entry's opposite, and a ledger
/// that differs from its team's entries, unless `is_in_transit` is true for the team.
void audit_treasury(const Treasury& records, const std::map<std::string, TeamDetails>& teams,
                    const std::function<bool(const std::string&)>& is_in_transit,
                    std::vector<std::string>& problems);

} // namespace touchline::server
