#include "actors/league/match_desk/desk_undo.hpp"

#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/match_desk.hpp"
#include "actors/league/undo_refusal.hpp"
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
  counts.set_suspensions(static_cast<uint32_t>(desk.suspensions_size()));
  counts.set_registrations(static_cast<uint32_t>(desk.registrations_size()));
  counts.set_closures(static_cast<uint32_t>(desk.closed_size()));
  counts.set_waiting(static_cast<uint32_t>(desk.waiting_size()));
}

} // namespace

void refuse_during_undo(const MatchDeskState& desk, const header& head,
                        decision<MatchDeskEvent>& made) {
  if (!desk.undoing() || made.events.empty() || (!head.from_outside() && made.late_answers.empty()))
    return;
  // Only the answer to these ends the wait, and a desk that has any makes the undo fail.
  if (!head.from_outside() && !desk.waiting().empty())
    return;
  const auto why = season_being_undone();
  decision<MatchDeskEvent> refused;
  if (head.from_outside())
    refused.refuse_with(why.code, why.text);
  for (const auto& x : made.late_answers)
    refused.refuse_later(x.command, why.code, why.text);
  made = std::move(refused);
}

void clear_desk(MatchDeskState& desk) {
  MatchDeskState empty;
  empty.set_league(desk.league());
  empty.set_season(desk.season());
  // Commands that wait are refused when the season answers.
  empty.set_asked(!desk.waiting().empty());
  *empty.mutable_waiting() = desk.waiting();
  // The league's people are the same in every season, and it sends only changes from now on.
  if (desk.has_people())
    *empty.mutable_people() = desk.people();
  desk = std::move(empty);
}

decided<MatchDeskEvent> match_desk::decide(const state& now, const DeskUndoStep& message,
                                           const header&) {
  decision<event> result;
  PyramidReport report;
  report.set_pyramid(message.pyramid());
  if (message.step() == UNDO_REMOVE) {
    result.events.emplace_back().set_cleared(true);
    return std::move(result.send(std::move(report)));
  }
  if (message.step() != UNDO_INSPECT)
    result.events.emplace_back().set_undoing(message.step() == UNDO_HOLD);
  if (message.step() == UNDO_RELEASE)
    return result;
  *report.mutable_contents() = message.contents();
  count_desk_contents(now, *report.mutable_contents()->mutable_counts());
  return std::move(result.send(std::move(report)));
}

} // namespace touchline::actors
