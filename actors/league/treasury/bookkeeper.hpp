// Builds one decision of the treasury: numbers its entries, and keeps the teams' ledgers in step.
#pragma once

#include "actors/league/treasury/treasury_state.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "touchline/entity.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace touchline::actors {

/// Adds a team's share to an entry.
void add_part(MoneyEntry& entry, const std::string& team, int64_t amount);

/// An entry for one team.
MoneyEntry entry_for(MoneyEntry::Kind kind, const std::string& team, const Money& amount);

/// The invoice for a fine, or the credit for a refund.
MoneyEntry entry_of_fine(const TeamFine& fine);

/// The invoice that a proposal becomes if it is approved.
MoneyEntry entry_of_proposal(const ProposedFine& proposal);

/// Its answers include the changes made so far.
class bookkeeper {
public:
  /// `head` must outlive it.
  bookkeeper(TreasuryState state, const header& head);

  const TreasuryState& state() const { return state_; }
  const Treasury& records() const { return state_.records(); }
  const auto& withdrawn() const { return state_.withdrawn(); }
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

  /// The entry with this number, which must exist. Adding entries does not invalidate it.
  const MoneyEntry& entry(uint32_t number) const;

  /// The entries after `first` that `is_wanted` accepts. Adding entries does not invalidate them.
  std::vector<const MoneyEntry*> entries_after(
    const MoneyEntry& first, const std::function<bool(const MoneyEntry&)>& is_wanted) const;

  /// Adds an entry, with today's date and the usual due date unless it has its own. A date in
  /// a closed year becomes the first open one. Returns the entry's number.
  uint32_t enter(MoneyEntry entry);

  /// The entry that would reverse `entry` today.
  MoneyEntry opposite_of(const MoneyEntry& entry) const;

  /// Reverses the reversal of a charge, and whatever followed from that reversal.
  void reinstate(const MoneyEntry& charge);

  /// Reverses the entries that followed from a reversal or credit note.
  void reverse_followers(const MoneyEntry& cause);

  /// Gives a proposal its number, and adds it.
  void propose(ProposedFine proposal);

  /// Tells a manual fine's team whether its invoice is reversed. Does nothing for other entries.
  void report_reversal(const MoneyEntry& fine, bool is_reversed);

  /// If the team has moved to another league, the balance that follows it names this fine.
  void set_carry_source(uint32_t entry, const std::string& due);

  /// The team has booked this fine already, so only the difference from the entries is posted.
  void note_booked_fine(const std::string& team, const Money& amount);

  /// Tells a team's new league how to recognise its payments on bank statements.
  void forward_bank_details(const TreasuryTeam& team);

  /// Asks for the names on new documents that have none yet. TOO_LARGE if the entries do not fit.
  decided<TreasuryEvent> finish();

  /// The same, with the new entries as the reply.
  decided<TreasuryEvent> finish_with_entries();

private:
  struct posting {
    int64_t amount = 0;
    std::string document;
  };

  void add_to_balances(const MoneyEntry& entry);
  void forward_carried_balances();
  void forward_unpaid_charges(const std::string& team, MoneyCarry carry);
  bool is_full() const;

  TreasuryState state_;
  const header& head_;
  decision<TreasuryEvent> result_;
  MoneyEntries entered_;
  /// Only `source_entry` and `due`.
  MoneyCarry carry_source_;
  /// Indices into the state's teams.
  std::map<std::string, int> teams_;
  /// By team and currency.
  std::map<std::pair<std::string, std::string>, int64_t> balances_;
  /// By team, ledger kind and currency.
  std::map<std::tuple<std::string, std::string, std::string>, posting> postings_;
};

} // namespace touchline::actors
