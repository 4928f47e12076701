// Builds one decision of the treasury: numbers its entries, and keeps the teams' ledgers in step.
#pragma once

#include "actors/league/treasury/treasury.pb.h"
#include "messages/league/money/ledger_links.hpp"
#include "touchline/entity.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <utility>

namespace touchline::actors {

/// Applies an event to the treasury's state.
void apply_treasury_event(TreasuryState& state, const TreasuryEvent& event);

/// Adds a team's share to an entry.
void add_part(MoneyEntry& entry, const std::string& team, int64_t amount);

/// An entry for one team.
MoneyEntry entry_for(MoneyEntry::Kind kind, const std::string& team, const Money& amount);

/// Its answers include the changes made so far.
class bookkeeper {
public:
  /// `head` must outlive it.
  bookkeeper(TreasuryState state, const header& head);

  const Treasury& records() const { return state_.records(); }
  const header& head() const { return head_; }
  const std::string& time_zone() const { return state_.time_zone(); }
  std::string today() const;

  /// What a team owes.
  int64_t balance(const std::string& team, const std::string& currency) const;

  /// The entries that this decision has added.
  const MoneyEntries& entered() const { return entered_; }

  void record(TreasuryEvent event);

  /// A team's record. A new team gets a reference that is made from `name`.
  TreasuryTeam enrol(const std::string& team, const std::string& name);
  void save(TreasuryTeam team);

  /// Enrols a league's teams, and asks them for their earlier fines.
  void enrol_all(const LeagueTeamList& directory);

  /// Adds an entry, with today's date and the usual due date unless it has its own.
  void enter(MoneyEntry entry);

  /// If a charge was written off, that is reduced too, so that the club does not gain credit.
  void reverse(const MoneyEntry& entry, const std::string& reason);
  void propose(const TeamFine& fine);

  /// The team has booked this fine already, so only the difference from the entries is posted.
  void note_booked_fine(const std::string& team, const Money& amount);

  /// Tells a team's new league how to recognise its payments on bank statements.
  void forward_bank_details(const TreasuryTeam& team);

  /// TOO_LARGE if the new entries do not fit.
  decided<TreasuryEvent> finish();

private:
  struct posting {
    int64_t amount = 0;
    std::string document;
  };

  void add_to_balances(const MoneyEntry& entry);
  void enter_opposite(const MoneyEntry& entry, const std::string& reason);
  void release_write_offs(uint32_t after_entry, const std::string& currency,
                          const MoneyEntry::Part& charged);
  void forward_carried_balances();
  bool is_full() const;

  TreasuryState state_;
  const header& head_;
  decision<TreasuryEvent> result_;
  MoneyEntries entered_;
  /// Indices into the state's teams.
  std::map<std::string, int> teams_;
  /// By team and currency.
  std::map<std::pair<std::string, std::string>, int64_t> balances_;
  /// By team, ledger kind and currency.
  std::map<std::tuple<std::string, std::string, std::string>, posting> postings_;
};

} // namespace touchline::actors
