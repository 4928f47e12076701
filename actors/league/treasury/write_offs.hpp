// Links write-offs to the charges that they write off.
#pragma once

#include "actors/league/treasury/bookkeeper.hpp"
#include "messages/league/money/money_reports.pb.h"

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace touchline::actors {

/// Each team's charges. It reads each entry once, however many write-offs a command has.
class charge_index {
public:
  /// `books` must outlive it.
  explicit charge_index(const bookkeeper& books) : books_{books} {}

  /// Divides each team's share of a new write-off among its unpaid charges, by due date.
  void name_charges(MoneyEntry& write_off);

  /// Divides a new write-off again, among the teams of a club whose charges are due first.
  void divide_by_due_date(MoneyEntry& write_off, const ClubBalance& account);

private:
  struct open_charge {
    std::string team;
    uint32_t entry = 0;
    int64_t amount = 0;
  };

  void read_new_entries();
  void sort_by_due_date(std::vector<open_charge>& charges) const;
  std::vector<open_charge> unpaid_charges(const std::string& team, const std::string& currency);

  const bookkeeper& books_;
  int read_ = 0;
  /// By team and currency, then by entry number: the amount that has not been written off.
  std::map<std::pair<std::string, std::string>, std::map<uint32_t, int64_t>> amounts_;
};

/// How much of a team's share of a charge an entry settles by naming it. Negative for a reversal.
int64_t named_amount(const MoneyEntry& entry, uint32_t charge, const std::string& team);

/// Makes a part settle `amount` of a charge.
void name_charge(MoneyEntry::Part& part, uint32_t charge, int64_t amount);

/// Reverses the write-offs of a charge, as far as the entry `cause` has reduced each team's share.
void release_write_offs(const MoneyEntry& charge, std::map<std::string, int64_t> reductions,
                        uint32_t cause, bookkeeper& books);

/// Reverses an entry that is in force. A charge takes its credit notes, any credit that was moved
/// for it, and its part of any write-offs with it.
void reverse_entry(const MoneyEntry& entry, const std::string& reason, bookkeeper& books);

} // namespace touchline::actors
