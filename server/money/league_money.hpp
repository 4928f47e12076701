// The reports on a league's club accounts, as pure functions of what was read from its entities.
#pragma once

#include "actors/league/treasury/club_accounts.hpp"
#include "touchline/phrase.hpp"

#include <optional>
#include <string>

namespace touchline::server {

/// A league's accounts in one currency, on one day.
struct league_money {
  Treasury records;
  LeagueTeamList directory;
  std::string currency;
  std::string today;
};

/// A range of dates, including both. An empty date is no bound.
struct money_period {
  std::string from;
  std::string to;

  bool has_ended_before(const std::string& date) const { return !to.empty() && to < date; }
};

/// Overdue clubs come first, longest overdue first, and then the others by what they owe.
ClubBalances list_balances(const league_money& money);

/// Nothing for an unknown team. Only the treasurer sees all of a document that was issued to
/// another club.
std::optional<ClubStatement> club_statement(const league_money& money, const StatementGet& request,
                                            bool is_for_treasurer);

MoneySummary summarise_money(const league_money& money, const money_period& period);

} // namespace touchline::server
