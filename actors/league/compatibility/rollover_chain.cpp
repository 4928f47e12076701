#include "actors/league/compatibility/rollover_chain.hpp"

#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/pyramid/rollover_input.hpp"
#include "actors/league/pyramid/rollover_messages.hpp"
#include "messages/league/pyramid.hpp"

#include <string>
#include <utility>

namespace touchline::actors {

namespace {

SeasonFollowed chain_answer(const SeasonFollow& message) {
  SeasonFollowed result;
  result.set_league(message.request().league());
  result.set_season(message.request().season());
  result.set_command(message.command());
  return result;
}

decided<FixtureManagerEvent> refuse_chain(const SeasonFollow& message, const refusal& why) {
  auto reply = chain_answer(message);
  reply.set_code(static_cast<uint32_t>(why.code));
  reply.set_text(why.text);
  reply.set_phrase(why.text.json());
  return decision<FixtureManagerEvent>{}.send(std::move(reply));
}

/// Sends the messages that start the next seasons, and returns the answer to season.next.
tl::expected<SeasonFollowed, refusal> roll_over_in_chain(const SeasonFollow& chain,
                                                         const header& head,
                                                         decision<FixtureManagerEvent>& result) {
  const auto& request = chain.request();
  League league;
  league.set_pyramid(std::string{pyramid_of(request.league())});
  LeagueFacts facts;
  for (const auto& summary : chain.above()) {
    auto& outcome = *facts.add_outcomes();
    *outcome.mutable_summary() = summary;
    outcome.set_season(request.season());
    outcome.set_complete(true);
  }
  const auto input = input_for_next(league, facts, request);
  const auto plan = input.and_then(plan_rollover);
  if (!plan)
    return tl::unexpected{plan.error()};
  if (auto blocked = check_plan(*plan))
    return tl::unexpected{*blocked};
  auto lists = fixture_lists(*input, *plan, confirmation_of(request), head);
  if (!lists)
    return tl::unexpected{lists.error()};
  for (const auto& move : registration_moves(*input, *plan))
    send_move(move, request.season(), {}, result);
  for (auto& list : *lists)
    result.send(std::move(list));
  auto answer = chain_answer(chain);
  *answer.mutable_changes() = rollover_summary(*plan);
  answer.set_next_season(plan->next_season());
  return answer;
}

/// Adds a season's outcome to the chain. Returns false when no lower division is left to ask.
bool extend_chain(const FixtureManagerState& now, SeasonFollow& chain) {
  *chain.add_above() = division_outcome(now, now.league(), now.season()).summary();
  const auto next = chain.above_size() - 1;
  if (next >= chain.request().lower_size())
    return false;
  chain.set_league(chain.request().lower(next));
  return true;
}

} // namespace

decided<FixtureManagerEvent> start_rollover_chain(const FixtureManagerState& now,
                                                  const SeasonNext& message, const header& head) {
  decision<FixtureManagerEvent> result;
  SeasonFollow chain;
  chain.set_season(now.season());
  chain.set_command(head.id);
  *chain.mutable_request() = message;
  if (extend_chain(now, chain))
    return std::move(result.send(std::move(chain)).defer());
  const auto answer = roll_over_in_chain(chain, head, result);
  if (!answer)
    return tl::unexpected{answer.error()};
  record_next_season(now, answer->next_season(), result);
  return std::move(result.answer_with(answer->changes()));
}

decided<FixtureManagerEvent> fixture_manager::decide(const state& now, const SeasonFollow& message,
                                                     const header& head) {
  if (auto wrong = check_season_can_follow(now, message.league(), message.season()))
    return refuse_chain(message, *wrong);
  decision<event> result;
  auto chain = message;
  if (extend_chain(now, chain))
    return std::move(result.send(std::move(chain)));
  auto answer = roll_over_in_chain(chain, head, result);
  if (!answer)
    return refuse_chain(message, answer.error());
  record_next_season(now, answer->next_season(), result);
  return std::move(result.send(std::move(*answer)));
}

} // namespace touchline::actors
