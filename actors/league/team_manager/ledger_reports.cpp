#include "actors/league/team_manager/ledger_reports.hpp"

#include "messages/league/money/ledger_links.hpp"

#include <algorithm>

namespace touchline::actors {

void report_to_treasury(const TeamState& state, const TeamFine* fine, const header& head,
                        decision<TeamEvent>& result) {
  if (!head.allows(4))
    return;
  const auto key = head.key();
  LedgerReport report;
  report.set_pyramid(key.substr(0, key.find('/')));
  report.set_team(key.substr(key.find('/') + 1));
  report.set_name(state.details().name());
  const auto leaves = std::ranges::find_if(result.events, &TeamEvent::has_carried);
  const auto& carried = leaves == result.events.end() ? state.carried() : leaves->carried();
  report.set_to_league(carried.to_league());
  report.set_to_team(carried.to_team());
  if (fine)
    *report.mutable_fine() = *fine;
  if (!state.fines_reported()) {
    for (const auto& total : state.details().totals())
      if (const auto owed = -total.amount().minor_units(); total.kind() == "fine" && owed != 0)
        (*report.add_earlier_fines() = total.amount()).set_minor_units(owed);
    result.events.emplace_back().set_fines_reported(true);
  }
  result.send(std::move(report));
}

} // namespace touchline::actors
