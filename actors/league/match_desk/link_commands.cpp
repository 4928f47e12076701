// The messages that link a match desk to the other desks of its season, and of the previous one.
#include "actors/league/match_desk/desk_commands.hpp"
#include "actors/league/match_desk/desk_links.hpp"
#include "actors/league/match_desk/match_desk.hpp"
#include "actors/league/match_desk/next_season.hpp"

#include <algorithm>

namespace touchline::actors {

decided<MatchDeskEvent> match_desk::decide(const state& now, const DeskLink& message,
                                           const header& head) {
  decision<event> result;
  // Settings and suspensions can arrive before their season exists. The desk shares them only once
  // it knows the season, and is linked again when that has been created.
  if (has_links(message)
      && (now.has_rules() || !now.suspensions().empty() || !now.carried().empty()
          || !now.shared().empty()))
    ask_for_season(now, message.league(), message.season(), result);
  if (has_links(message) ? now.link().SerializeAsString() == message.SerializeAsString()
                         : !now.has_link())
    return result;
  event linked;
  *linked.mutable_linked() = message;
  if (!message.next_season().empty() && message.next_season() != now.link().next_season())
    carry_over_cup(now, message.next_season(), head, result);
  end_wait_for_settings(now, head, false, result.record(std::move(linked)));
  return result;
}

decided<MatchDeskEvent> match_desk::decide(const state& now, const DeskShare& message,
                                           const header& head) {
  decision<event> result;
  // The sender needs this competition's matches, even if nobody has used this desk yet.
  if (message.record().has_rules())
    ask_for_season(now, message.league(), message.season(), result);
  event shared;
  *shared.mutable_shared() = message;
  end_wait_for_settings(now, head, false, result.record(std::move(shared)));
  return result;
}

decided<MatchDeskEvent> match_desk::decide(const state& now, const DeskCarry& message,
                                           const header&) {
  decision<event> result;
  const auto is_empty = message.suspensions().empty() && message.copied().empty();
  // The undo of a rollover has cleared the desk by the time that its suspensions are withdrawn.
  if (is_empty
      && !std::ranges::contains(now.carried(), message.from_league(), &DeskCarry::from_league))
    return result;
  // Only a desk that follows its season can pass the suspensions on.
  if (!is_empty)
    ask_for_season(now, message.league(), message.season(), result);
  *result.events.emplace_back().mutable_carried() = message;
  return result;
}

decided<MatchDeskEvent> match_desk::decide(const state&, const DeskPeople& message, const header&) {
  event linked;
  *linked.mutable_people_linked() = message;
  return decision<event>{}.record(std::move(linked));
}

} // namespace touchline::actors
