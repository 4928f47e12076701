#include "actors/league/live_scores/live_scores.hpp"

#include "touchline/time.hpp"

#include <algorithm>

namespace touchline::actors {

decided<LiveScoresEvent> live_scores::decide(const state& present, const LivePublish& message,
                                             const header&) {
  decision<event> result;
  if (!message.match().entries().empty()
      || std::ranges::count(present.matches(), message.match().number(), &LiveScore::number) > 0)
    *result.events.emplace_back().mutable_published() = message.match();
  return result;
}

decided<LiveScoresEvent> live_scores::decide(const state& present, const LiveList&,
                                             const header& head) {
  LiveScores reply;
  for (const auto& x : present.matches())
    if (!is_due_or_misdated(x.until_ms(), head.time_ms, live_score_lifetime_ms))
      *reply.add_matches() = x;
  return decision<event>{}.answer_with(reply);
}

decided<LiveScoresEvent> live_scores::decide(const state& present, const deadline_passed& message,
                                             const header&) {
  decision<event> result;
  for (const auto& x : present.matches())
    if (x.until_ms() <= message.deadline_ms)
      result.events.emplace_back().mutable_published()->set_number(x.number());
  return result;
}

void live_scores::apply(state& present, const event& change) {
  auto& all = *present.mutable_matches();
  const auto& match = change.published();
  if (const auto at = std::ranges::find(all, match.number(), &LiveScore::number); at != all.end())
    all.erase(at);
  if (!match.entries().empty())
    *all.Add() = match;
}

int64_t live_scores::deadline_ms(const state& present) {
  const auto first = std::ranges::min_element(present.matches(), {}, &LiveScore::until_ms);
  return first == present.matches().end() ? 0 : first->until_ms();
}

} // namespace touchline::actors
