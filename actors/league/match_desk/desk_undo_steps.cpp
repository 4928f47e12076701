// A match desk's answers to the steps of rollover.undo.
#include "actors/league/match_desk/carried/carried_suspensions.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/match_desk.hpp"
#include "messages/league/competitions/divisions.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

void count_desk_contents(const MatchDeskState& desk, SeasonContents::Counts& counts) {
  const auto matches = [&desk](auto holds) {
    return static_cast<uint32_t>(std::ranges::count_if(desk.matches(), holds));
  };
  // A result that the desk has settled may have reached the season after it counted its own.
  counts.set_reports(matches([](const DeskMatch& x) {
    return is_in_question(x) || x.settling() || x.fixture().has_score();
  }));
  counts.set_appointments(
    matches([](const DeskMatch& x) { return !x.appointment().account().empty(); }));
  counts.set_line_ups(matches([](const DeskMatch& x) {
    return x.has_sheet() || !x.home_players().empty() || !x.away_players().empty();
  }));
  counts.set_suspensions(static_cast<uint32_t>(imposed_and_carried(desk).size()));
  counts.set_registrations(static_cast<uint32_t>(desk.registrations_size()));
  counts.set_closures(static_cast<uint32_t>(desk.closed_size()));
  counts.set_waiting(static_cast<uint32_t>(desk.waiting_size()));
}

} // namespace

decided<MatchDeskEvent> match_desk::decide(const state& now, const DeskUndoStep& message,
                                           const header&) {
  decision<event> result;
  PyramidReport report;
  if (message.step() == UNDO_REMOVE) {
    result.events.emplace_back().set_cleared(true);
    return std::move(result.answer_with(report));
  }
  if (message.step() != UNDO_INSPECT)
    result.events.emplace_back().set_undoing(message.step() == UNDO_HOLD);
  if (message.step() == UNDO_RELEASE)
    return result;
  *report.mutable_contents() = message.contents();
  count_desk_contents(now, *report.mutable_contents()->mutable_counts());
  return std::move(result.answer_with(report));
}

} // namespace touchline::actors
