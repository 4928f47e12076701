#include "actors/league/match_desk/desk_undo.hpp"

#include "actors/league/undo_refusal.hpp"

#include <utility>

namespace touchline::actors {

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

} // namespace touchline::actors
