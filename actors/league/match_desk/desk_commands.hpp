// Commands that come before a desk knows its season. The first one makes it ask the fixture
// manager, whose answer comes a moment later. Commands that need a team's age check wait for it in
// the same way.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "messages/runtime/message_type.hpp"
#include "touchline/entity.hpp"

#include <string>

namespace touchline::actors {

/// Asks for the season, unless that was done.
void ask_for_season(const MatchDeskState& now, const std::string& league, const std::string& season,
                    decision<MatchDeskEvent>& result);

/// Keeps a command, to be decided when the season is known. `number` is that of its message.
decided<MatchDeskEvent> wait_for_season(const MatchDeskState& now, const std::string& league,
                                        const std::string& season, const WaitingCommand& command);

/// Keeps a command, and asks for all of a season that the desk already follows.
decided<MatchDeskEvent> wait_for_whole_season(const MatchDeskState& now,
                                              const WaitingCommand& command);

WaitingCommand waiting_command(uint32_t number, const google::protobuf::Message& body,
                               const header& head);

template <class Message>
decided<MatchDeskEvent> wait_for_season(const MatchDeskState& now, const Message& message,
                                        const header& head) {
  return wait_for_season(now, message.league(), message.season(),
                         waiting_command(number_of<Message>, message, head));
}

/// Whether the desk is a new cup's that has not heard from all its divisions. It must not refuse a
/// command because of a setting until it has, because it follows their settings.
bool awaits_division_settings(const MatchDeskState& now);

/// When the commands that wait for those settings are decided without them. 0 if there are none.
int64_t settings_deadline_ms(const MatchDeskState& now);

/// Decides those commands if the events in `result` have brought the settings, or if `is_overdue`.
void end_wait_for_settings(const MatchDeskState& before, const header& head, bool is_overdue,
                           decision<MatchDeskEvent>& result);

/// Decides the commands that have waited, one after the other, and answers those that need not wait
/// again. `revision` is the one that the cluster uses.
void answer_waiting(const MatchDeskState& before, MatchDeskState now, uint32_t revision,
                    decision<MatchDeskEvent>& result);

} // namespace touchline::actors
