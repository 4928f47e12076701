// What a league's clubs owe and have paid. Address: treasury/PYRAMID.
#pragma once

#include "actors/league/treasury/treasury.pb.h"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/money/corrections.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "messages/league/money/treasury.hpp"
#include "touchline/entity.hpp"

#include <string_view>

namespace touchline::actors {

/// The context "treasury". It numbers all entries, and posts each team's share to its ledger.
struct treasury {
  static constexpr std::string_view kind = "treasury";
  using state = TreasuryState;
  using event = TreasuryEvent;
  using messages
    = message_list<ChargeCreate, PaymentRecord, MoneyRemind, MoneyOpen, MoneyReverse,
                   MoneyConfigure, FineDecide, TreasuryGet, LedgerReport, MoneyCarry, MoneyMerge,
                   ChargeReduce, MoneyUndo, MoneyRenumber, MoneyClose, MoneyStatusGet>;
  using calls = message_list<PyramidDescribe, TeamDirectoryGet, ClubDirectoryGet, MailDemand>;

  /// These wait until the league's teams and clubs have been read.
  static decided<event> decide(const state&, const ChargeCreate&, const header&);
  static decided<event> decide(const state&, const PaymentRecord&, const header&);
  static decided<event> decide(const state&, const MoneyRemind&, const header&);
  static decided<event> decide(const state&, const MoneyOpen&, const header&);
  static decided<event> decide(const state&, const MoneyClose&, const header&);
  static decided<event> decide(const state&, const replied<PyramidDescribe>&, const header&);
  static decided<event> decide(const state&, const replied<TeamDirectoryGet>&, const header&);
  static decided<event> decide(const state&, const replied<ClubDirectoryGet>&, const header&);

  /// The daily check for scheduled reminders.
  static decided<event> decide(const state&, const timer_fired&, const header&);
  static decided<event> decide(const state&, const replied<MailDemand>&, const header&);

  /// Enters a credit note. The reply has it first.
  static decided<event> decide(const state&, const ChargeReduce&, const header&);

  /// Refuses a reversal, a reversed entry and a carried balance.
  static decided<event> decide(const state&, const MoneyReverse&, const header&);
  static decided<event> decide(const state&, const MoneyUndo&, const header&);

  static decided<event> decide(const state&, const MoneyRenumber&, const header&);
  static decided<event> decide(const state&, const MoneyConfigure&, const header&);
  static decided<event> decide(const state&, const TreasuryGet&, const header&);
  static decided<event> decide(const state&, const MoneyStatusGet&, const header&);

  /// Issues, proposes, withdraws or reinstates a fine.
  static decided<event> decide(const state&, const LedgerReport&, const header&);
  static decided<event> decide(const state&, const FineDecide&, const header&);

  static decided<event> decide(const state&, const MoneyCarry&, const header&);
  static decided<event> decide(const state&, const MoneyMerge&, const header&);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
