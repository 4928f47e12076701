#include "actors/league/match_desk/desk_commands.hpp"

#include "actors/league/match_desk/desk_links.hpp"
#include "actors/league/match_desk/match_desk.hpp"
#include "messages/runtime/codec.hpp"

#include <algorithm>
#include <iterator>

namespace touchline::actors {

namespace {

using event = MatchDeskEvent;
using state = MatchDeskState;

header header_of(const WaitingCommand& x, uint32_t revision) {
  header result;
  result.revision = revision;
  result.id = x.id();
  result.correlation = x.flow().correlation();
  result.time_ms = x.flow().time_ms();
  result.deadline_ms = x.flow().deadline_ms();
  result.traceparent = x.flow().traceparent();
  result.by = to_origin(x.flow().by());
  return result;
}

template <class Message>
decided<event> decide_as(const state& now, const WaitingCommand& x, uint32_t revision) {
  Message message;
  if (!message.ParseFromString(x.body()))
    return refuse(DAMAGED, "The stored command \"" + x.id() + "\" cannot be decoded.");
  return match_desk::decide(now, message, header_of(x, revision));
}

template <class... Messages>
decided<event> decide_any(message_list<Messages...>, const state& now, const WaitingCommand& x,
                          uint32_t revision) {
  decided<event> result
    = refuse(UNSUPPORTED, "This version of Touchline does not support the command.");
  (void)((x.number()
            == number_of<Messages> && (result = decide_as<Messages>(now, x, revision), true))
         || ...);
  return result;
}

} // namespace

void ask_for_season(const state& now, const std::string& league, const std::string& season,
                    decision<event>& result) {
  if (now.asked())
    return;
  DeskFollow question;
  question.set_league(league);
  question.set_season(season);
  result.send(std::move(question));
  event fact;
  fact.set_asked(true);
  result.record(std::move(fact));
}

WaitingCommand waiting_command(uint32_t number, const google::protobuf::Message& body,
                               const header& head) {
  WaitingCommand result;
  result.set_id(head.id);
  result.set_number(number);
  result.set_body(stable_bytes(body));
  *result.mutable_flow() = flow_after(head);
  return result;
}

decided<event> wait_for_season(const state& now, const std::string& league,
                               const std::string& season, const WaitingCommand& command) {
  if (now.waiting_size() >= max_waiting_commands)
    return refuse(OVERLOADED, phrase("report.busy",
                                     "Too many requests are waiting for the {season} season of "
                                     "{division, division} to load. Try again in a few seconds.",
                                     {{"season", season}, {"division", league}}));
  decision<event> result;
  ask_for_season(now, league, season, result);
  event fact;
  *fact.mutable_waits() = command;
  result.record(std::move(fact));
  return std::move(result.defer());
}

decided<event> wait_for_whole_season(const state& now, const WaitingCommand& command) {
  auto result = wait_for_season(now, now.league(), now.season(), command);
  DeskFollow question;
  question.set_league(now.league());
  question.set_season(now.season());
  if (result)
    result->send(std::move(question));
  return result;
}

bool awaits_division_settings(const state& now) {
  // A desk that does not know its rounds is from an earlier release, and so is not new.
  if (!now.has_rounds() || now.tie_rules().empty() || now.settings_awaited())
    return false;
  return !own_cup(now) || std::ranges::any_of(now.link().divisions(), [&now](const auto& key) {
    return std::ranges::count(now.shared(), key, &SharedRecord::league) == 0;
  });
}

int64_t settings_deadline_ms(const state& now) {
  return now.waiting().empty() || !awaits_division_settings(now)
           ? 0
           : now.waiting(0).flow().time_ms() + max_settings_wait_ms;
}

void end_wait_for_settings(const state& before, const header& head, bool is_overdue,
                           decision<event>& result) {
  if (settings_deadline_ms(before) == 0)
    return;
  auto next = before;
  for (const auto& fact : result.events)
    match_desk::apply(next, fact);
  if (!is_overdue && awaits_division_settings(next))
    return;
  result.events.emplace_back().set_settings_awaited(true);
  match_desk::apply(next, result.events.back());
  answer_waiting(before, std::move(next), head.revision, result);
}

void answer_waiting(const state& before, state now, uint32_t revision, decision<event>& result) {
  for (auto& x : before.waiting()) {
    auto made = decide_any(match_desk::commands{}, now, x, revision);
    if (!made) {
      result.refuse_later(x.id(), made.error().code, made.error().text);
      continue;
    }
    for (auto& fact : made->events) {
      match_desk::apply(now, fact);
      result.record(std::move(fact));
    }
    const auto first = result.messages.size();
    std::ranges::move(made->messages, std::back_inserter(result.messages));
    result.continue_flow(x.flow(), first);
    if (!made->deferred)
      result.late_answers.push_back({x.id(), {OK, {}}, std::move(made->reply)});
  }
}

} // namespace touchline::actors
